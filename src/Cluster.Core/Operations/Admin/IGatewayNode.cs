using System.Collections.Immutable;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;

namespace ActorCluster.Admin;

/// <summary>
/// The settings and state of a node that the gateway needs besides its rooms (<see cref="Commands.IChatHost"/>).
/// Thread-safe; no call blocks.
/// </summary>
internal interface IGatewayNode
{
    /// <summary>The name of this node.</summary>
    string Name { get; }

    /// <summary>The node names in <c>Cluster:Hosts</c>, in the order in which clients should try them.</summary>
    ImmutableArray<string> HostOrder { get; }

    /// <summary>The allowed origins in <c>Cluster:Origins</c>.</summary>
    ImmutableArray<string> Origins { get; }

    /// <summary>
    /// The client URLs of all members, and of the nodes that went down in the last few days. A page that one of them
    /// served may connect to any other.
    /// </summary>
    ImmutableArray<string> PageUrls { get; }

    /// <summary>The values of <c>Cluster:Secret</c>: one, or two during a rotation, with the new one first.</summary>
    ImmutableArray<string> Secrets { get; }

    /// <summary>The maximum number of client connections, from <c>Cluster:Limits:Connections</c>.</summary>
    int ConnectionsMax { get; }

    /// <summary>The maximum number of one user's connections; 0 for no limit.</summary>
    int UserConnections { get; }

    /// <summary>The maximum number of streamed messages that one user's clients keep open; 0 for no limit.</summary>
    int UserOpenMessages { get; }

    /// <summary>The most bytes that are buffered for all WebSockets.</summary>
    long BufferedBytesMax { get; }

    /// <summary>The messages per minute that one user may send through this node; 0 for no limit.</summary>
    int UserMessages { get; }

    /// <summary>The messages per minute that one room accepts through this node; 0 for no limit.</summary>
    int RoomMessages { get; }

    /// <summary>Whether this node can serve clients, with the reason.</summary>
    NodeReadiness Readiness { get; }

    /// <summary>
    /// What health checks report. Unlike <see cref="Readiness"/>, it also waits for the application's hosted services,
    /// which may use the node while they start, and may still fail.
    /// </summary>
    NodeReadiness Health { get; }

    /// <summary>
    /// True if this node cannot reach the database, and also cannot reach at least one member. The other nodes may have
    /// downed it without its knowledge, so it sends its clients to them.
    /// </summary>
    bool IsStranded { get; }

    /// <summary>True if this node has a drain request, and another member is available for its clients.</summary>
    bool IsDraining { get; }

    /// <summary>True if this node is in back-end mode, in which it accepts no clients.</summary>
    bool IsBackEnd { get; }

    /// <summary>How the host list that a client receives is ordered.</summary>
    Affinity Affinity { get; }

    /// <summary>Returns the status that <c>/cluster/status</c> shows.</summary>
    ClusterStatus Status();
}
