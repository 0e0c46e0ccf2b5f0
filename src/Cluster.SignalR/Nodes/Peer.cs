namespace ActorCluster.SignalR;

/// <summary>This node's view of another node that runs a backplane.</summary>
/// <param name="Uid">The peer's Akka.Cluster member uid.</param>
/// <param name="Name">The peer's address.</param>
/// <param name="Link">The streams to and from the peer.</param>
/// <param name="Table">This node's copy of the peer's connections.</param>
/// <param name="Send">Sends a frame to the peer. The frame may be lost. The callback must not block.</param>
internal sealed record Peer(long Uid, string Name, Link Link, NodeTable Table, Action<Frame> Send)
{
    /// <summary>Whether this node was already serving clients when it discovered the peer.</summary>
    public bool IsLatecomer { get; init; }

    /// <summary>
    /// The number of bytes in the link's backlog that may belong to the snapshot of this node's connections. They do
    /// not count against <see cref="ClusterBackplaneOptions.MaxNodeBacklogBytes"/>.
    /// </summary>
    public long SnapshotBytes { get; set; }

    /// <summary>
    /// Returns whether the peer may have a connection of the target. This is always true without a lease (see
    /// <see cref="SignalR.Link"/>), because <see cref="Table"/> may then be outdated.
    /// </summary>
    public bool MayHave(in Target target, TimeSpan now) =>
        !Link.HasLease(now) || Table[target.Hub].Select(target, found: null);
}
