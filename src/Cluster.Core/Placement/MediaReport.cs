namespace ActorCluster.Placement;

/// <summary>What a node's media server does now.</summary>
/// <param name="IncarnationId">The incarnation that reports.</param>
/// <param name="Server">Whether it takes conferences.</param>
/// <param name="Conferences">All that it has, with who is there; one that is missing here is empty.</param>
internal sealed record MediaReport(
    long IncarnationId,
    MediaServerState Server,
    IReadOnlyDictionary<string, MediaUse> Conferences
)
{
    /// <summary>Conferences whose hosts want no move, while there is time to heed that.</summary>
    public IReadOnlySet<string> Staying { get; init; } = new HashSet<string>();

    /// <summary>How many streams each conference receives from other servers; null if the server has no relays.</summary>
    public IReadOnlyDictionary<string, int>? Relays { get; init; }
}
