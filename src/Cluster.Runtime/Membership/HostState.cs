namespace ActorCluster.Membership;

/// <summary>Whether a node can serve.</summary>
internal enum HostState
{
    /// <summary>It has not joined yet, or its incarnation has ended.</summary>
    NotServing,

    /// <summary>It serves.</summary>
    Serving,

    /// <summary>The database is unavailable: writes are rejected, and pages come from memory, marked as stale.</summary>
    StoreUnavailable,
}

/// <summary>A member as clients are told of it.</summary>
/// <param name="Name">Node name.</param>
/// <param name="Url">Where clients reach it; empty if they do not.</param>
/// <param name="Description">A text for operators.</param>
internal sealed record ChatNode(string Name, string Url, string Description = "")
{
    /// <summary>
    /// The prefix of the capability by which a node without a configured URL announces where it listens. Older releases
    /// ignore it.
    /// </summary>
    public const string ListensAt = "actorcluster:listens-at=";

    /// <summary>Where its web server listens, if no URL is configured. It may be an address behind a proxy.</summary>
    public string ListenUrl { get; init; } = "";
}
