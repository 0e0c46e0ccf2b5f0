using System.Collections.Immutable;
using ActorCluster.Hosting;

namespace ActorCluster.Admin;

/// <summary>What the gateway needs to know of its node, beside the rooms (<see cref="Commands.IChatHost"/>). Thread-safe; no call blocks.</summary>
internal interface IGatewayNode
{
    /// <summary>Name of this node.</summary>
    string Name { get; }

    /// <summary>Names of <c>Cluster:Hosts</c>: the order in which clients are to try the nodes.</summary>
    ImmutableArray<string> HostOrder { get; }

    /// <summary>Origins of <c>Cluster:Origins</c>.</summary>
    ImmutableArray<string> Origins { get; }

    /// <summary>Client URLs of all members, and of those that went down in the last days: a page that one of them served may connect to any other.</summary>
    ImmutableArray<string> PageUrls { get; }

    /// <summary>Values of <c>Cluster:Secret</c>: one, or two while it is rotated, the new one first.</summary>
    ImmutableArray<string> Secrets { get; }

    /// <summary><c>Cluster:Limits:Connections</c>.</summary>
    int ConnectionsMax { get; }

    /// <summary>Messages a minute that a user may send here; 0: no limit.</summary>
    int UserMessages { get; }

    /// <summary>Messages a minute that a room takes from here; 0: no limit.</summary>
    int RoomMessages { get; }

    /// <summary>Whether clients may be sent here.</summary>
    NodeReadiness Readiness { get; }

    /// <summary>It has lost the store and a member: its clients may be served by others, and never here.</summary>
    bool IsStranded { get; }

    /// <summary>It is to be emptied, and another member is left for its clients.</summary>
    bool IsDraining { get; }

    /// <summary>It takes no clients.</summary>
    bool IsBackEnd { get; }

    Affinity Affinity { get; }

    /// <summary>What <c>/cluster/status</c> shows.</summary>
    ClusterStatus Status();
}
