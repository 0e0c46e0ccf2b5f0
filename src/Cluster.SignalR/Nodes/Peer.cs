namespace ActorCluster.SignalR;

/// <summary>Another node with a backplane, as this one knows it.</summary>
/// <param name="Uid">Of its Akka.Cluster membership.</param>
/// <param name="Name">Its address.</param>
/// <param name="Link">The streams to and from it.</param>
/// <param name="Table">This node's copy of its connections.</param>
/// <param name="Send">Sends it a frame, which may be lost. It must not block.</param>
internal sealed record Peer(long Uid, string Name, Link Link, NodeTable Table, Action<Frame> Send)
{
    /// <summary>This node was ready before it knew of the peer.</summary>
    public bool IsLatecomer { get; init; }

    /// <summary>The part of the link's backlog that may be a snapshot, and does not count against the limit.</summary>
    public long SnapshotBytes { get; set; }

    /// <summary>Without a lease, the copy may lack connections.</summary>
    public bool MayHave(in Target target, TimeSpan now) =>
        !Link.HasLease(now) || Table[target.Hub].Select(target, found: null);
}
