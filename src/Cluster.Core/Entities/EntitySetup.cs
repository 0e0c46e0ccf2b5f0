using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>What the actors of all entities on a node share.</summary>
/// <param name="Journal">Has their events.</param>
/// <param name="Batches">Carries their answers and events to other nodes.</param>
/// <param name="Time">The node's clock.</param>
internal sealed record EntitySetup(EntityJournal Journal, BatchSender Batches, TimeProvider Time)
{
    /// <summary>Akka's own ways compile an expression for each actor, or look for its constructor.</summary>
    /// <remarks>The stash must not get the application's capacity: its overflow would restart the actor during its recovery.</remarks>
    public static Props PropsOf<T>(Func<T> create)
        where T : EntityActor => Props.CreateBy(new Producer<T>(create)).WithStashCapacity(2 * EntityActor.PendingMax);

    private sealed class Producer<T>(Func<T> create) : IIndirectActorProducer
        where T : ActorBase
    {
        public Type ActorType => typeof(T);

        public ActorBase Produce() => create();

        public void Release(ActorBase actor)
        {
            // It holds nothing.
        }
    }
}
