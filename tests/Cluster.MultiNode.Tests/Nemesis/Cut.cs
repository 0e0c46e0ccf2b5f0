namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>Which of a node's traffic.</summary>
[Flags]
internal enum Traffic
{
    Links = 1,
    Store = 2,
    Clients = 4,
    All = Links | Store | Clients,
}

/// <summary>Which way, seen from the node.</summary>
[Flags]
internal enum Way
{
    In = 1,
    Out = 2,
    Both = In | Out,
}

/// <summary>Something that keeps a node's packets from arriving.</summary>
/// <param name="Of">Which traffic.</param>
/// <param name="Way">Which way.</param>
/// <param name="Reset">Refused with a reset instead of dropped in silence.</param>
/// <param name="Share">Share of the packets, 0 to 1.</param>
/// <param name="Peers">The nodes whose links are meant; null: all.</param>
internal sealed record Cut(
    Traffic Of,
    Way Way = Way.Both,
    bool Reset = false,
    double Share = 1,
    IReadOnlyList<int>? Peers = null
);
