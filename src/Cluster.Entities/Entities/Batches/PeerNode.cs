using ActorCluster.Persistence;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>A node with which batches are exchanged. It may be this node.</summary>
/// <param name="actor">The node's inbox actor.</param>
internal sealed class PeerNode(IActorRef actor)
{
    private volatile bool _isGone;

    public IActorRef Actor => actor;

    public bool IsSelf { get; } = actor.Path.Address.HasLocalScope;

    /// <summary>Whether the node's inbox actor has terminated. No more batches are sent to such a node.</summary>
    public bool IsGone
    {
        get => _isGone;
        set => _isGone = value;
    }

    /// <summary>
    /// The items of the next batch; null if no batch is due. The lock of <see cref="BatchSender"/> guards it.
    /// </summary>
    public List<IWire>? Waiting { get; set; }

    /// <summary>The number of the last batch that was sent to the node.</summary>
    public long LastSentNumber { get; set; }

    /// <summary>The number of the last batch that was received from the node.</summary>
    public long LastReceivedNumber { get; set; }
}
