using ActorCluster.Entities;
using Akka.Actor;

namespace ActorCluster.Rooms;

/// <summary>What the actors of all rooms on a node share.</summary>
/// <param name="Journal">Has their events.</param>
/// <param name="Retention">How long their history is kept.</param>
internal sealed record RoomOwnerSetup(RoomJournal Journal, EventRetention Retention)
{
    /// <summary>For people and for time-outs.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Told whose own list of rooms has changed by what somebody else did.</summary>
    public Action<string> Notice { get; init; } = static _ => { };

    /// <summary>Carries answers and notifications to other nodes.</summary>
    public BatchSender Post { get; init; } = new();

    /// <summary>Akka's own ways compile an expression for each actor, or look for its constructor.</summary>
    public static Props PropsOf<T>(Func<T> create)
        where T : RoomActor => Props.CreateBy(new Producer<T>(create));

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
