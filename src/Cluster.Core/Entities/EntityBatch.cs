using ActorCluster.Persistence;
using ActorCluster.Rooms;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>Messages of many rooms that go from one node to another together. Remoting costs the same for one message as for dozens of ours.</summary>
/// <param name="Number">Counts what rooms send to that node, so that it notices a loss; 0 for mail to rooms, which is repeated until it is answered.</param>
/// <param name="Items">In their order.</param>
internal sealed record EntityBatch(long Number, IReadOnlyList<IWire> Items) : IWire, IDeadLetterSuppression
{
    /// <summary>Nodes send mail only while all members announce this.</summary>
    public const string Capability = "actorcluster:mail";
}

/// <summary>Asks through the shard region on which node a room is. The room need not be recovered to answer.</summary>
internal sealed record LocateEntity(string Room) : IEntityMessage;

/// <summary>The answer to it. Its sender takes the mail of that node.</summary>
internal sealed record EntityLocated(string Room) : IWire, IDeadLetterSuppression;

/// <summary>The room tells this node nothing more, until it subscribes again.</summary>
internal sealed record SubscriptionEnded(string Room) : IWire, IDeadLetterSuppression;

/// <summary>A node that mail is exchanged with, which may be this one.</summary>
/// <param name="actor">Takes its mail.</param>
internal sealed class PeerNode(IActorRef actor)
{
    private volatile bool _isGone;

    public IActorRef Actor => actor;

    public bool IsSelf { get; } = actor.Path.Address.HasLocalScope;

    public bool IsGone
    {
        get => _isGone;
        set => _isGone = value;
    }

    /// <summary>Under the lock of <see cref="BatchSender"/>; null while nothing waits.</summary>
    public List<IWire>? Waiting { get; set; }

    /// <summary>The number of the last mail to it.</summary>
    public long Sent { get; set; }

    /// <summary>The number of the last mail from it.</summary>
    public long Received { get; set; }
}
