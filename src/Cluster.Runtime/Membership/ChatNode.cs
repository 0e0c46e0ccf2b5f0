namespace ActorCluster.Membership;

/// <summary>A member of the cluster, as it is announced to clients.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Url">The URL at which clients reach the node; empty if it has none.</param>
/// <param name="Description">A text for operators.</param>
internal sealed record ChatNode(string Name, string Url, string Description = "")
{
    /// <summary>
    /// The prefix of the entry in <see cref="NodeState.Capabilities"/> that carries <see cref="ListenUrl"/> to the
    /// other nodes; the URL follows the prefix. These entries are strings in the node's row of the membership table.
    /// </summary>
    public const string ListensAt = "actorcluster:listens-at=";

    /// <summary>
    /// Where the node's web server listens, if no URL is configured. It may be an address behind a proxy.
    /// </summary>
    public string ListenUrl { get; init; } = "";
}
