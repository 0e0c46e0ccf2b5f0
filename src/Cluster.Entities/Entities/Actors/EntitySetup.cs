using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>The dependencies that all entity actors on a node share.</summary>
/// <param name="Journal">Gives direct access to the journal.</param>
/// <param name="Batches">Sends replies and events to other nodes.</param>
/// <param name="Time">The node's clock.</param>
internal sealed record EntitySetup(EntityJournal Journal, BatchSender Batches, TimeProvider Time)
{
    /// <summary>
    /// Creates props from a factory. Akka's own overloads compile an expression or search for a constructor, for each
    /// actor.
    /// </summary>
    /// <remarks>
    /// The stash must not inherit the application's capacity, because an overflow would restart the actor during its
    /// recovery.
    /// </remarks>
    public static Props PropsOf<T>(Func<T> create)
        where T : EntityActor => Props.CreateBy(new Producer<T>(create)).WithStashCapacity(2 * EntityActor.PendingMax);

    private sealed class Producer<T>(Func<T> create) : IIndirectActorProducer
        where T : ActorBase
    {
        public Type ActorType => typeof(T);

        public ActorBase Produce() => create();

        public void Release(ActorBase actor)
        {
            // The producer holds no resources.
        }
    }
}
