namespace ActorCluster.Placement;

/// <summary>A node's periodic report on its media server.</summary>
/// <param name="IncarnationId">The reporting node's incarnation.</param>
/// <param name="Server">The server's state, which decides whether it accepts conferences.</param>
/// <param name="Conferences">
/// The current use of each conference on the server. A conference that is missing counts as empty.
/// </param>
internal sealed record MediaReport(
    long IncarnationId,
    MediaServerState Server,
    IReadOnlyDictionary<string, MediaUse> Conferences
)
{
    /// <summary>
    /// The pinned conferences, which should not move. It is empty if the node is stopping, its media server is gone, or
    /// the deadline for draining it has passed.
    /// </summary>
    public IReadOnlySet<string> PinnedConferences { get; init; } = new HashSet<string>();

    /// <summary>
    /// The number of streams that each conference receives from other servers; null if the server has no media relays.
    /// </summary>
    public IReadOnlyDictionary<string, int>? Relays { get; init; }
}
