using ActorCluster.Persistence;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>A node that batches are exchanged with, which may be this one.</summary>
/// <param name="actor">Its inbox.</param>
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

    /// <summary>The number of the last batch to it.</summary>
    public long Sent { get; set; }

    /// <summary>The number of the last batch from it.</summary>
    public long Received { get; set; }
}
