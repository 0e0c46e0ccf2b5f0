namespace ActorCluster.Membership;

/// <summary>Whether a node can serve.</summary>
internal enum HostState
{
    /// <summary>It has not joined yet, or its life has ended.</summary>
    NotServing,

    /// <summary>It can.</summary>
    Serving,

    /// <summary>It can, but its store does not answer: nothing new is taken, pages come from memory, marked as stale.</summary>
    StoreUnavailable,
}

/// <summary>A member as clients are told of it.</summary>
/// <param name="Name">Node name.</param>
/// <param name="Url">Where clients reach it; empty for nowhere.</param>
/// <param name="Description">For people.</param>
internal sealed record ChatNode(string Name, string Url, string Description = "")
{
    /// <summary>Begins the capability by which a node without a configured URL says where it listens. Older releases pass over it.</summary>
    public const string ListensAt = "actorcluster:listens-at=";

    /// <summary>Where its web server listens, if no URL is configured. It may be an address behind a proxy.</summary>
    public string ListenUrl { get; init; } = "";
}
