using System.Collections.Immutable;

namespace ActorCluster.Membership;

/// <summary>This node as its services see it. Thread-safe; no call blocks.</summary>
internal interface INodeView
{
    /// <summary>Whether this node can serve.</summary>
    HostState State { get; }

    /// <summary>An error message with advice if the host has not started this node yet; otherwise null.</summary>
    string? NotStarted => null;

    /// <summary>Why the database heartbeat fails; null while it succeeds.</summary>
    string? StoreError => null;

    /// <summary>Members that are up, the oldest first.</summary>
    ImmutableArray<ChatNode> Nodes { get; }
}
