namespace ActorCluster.Placement;

/// <summary>The participants of a conference with relays who use one media server.</summary>
/// <param name="IncarnationId">Of the server's node.</param>
/// <param name="Node">The node's name.</param>
/// <param name="Zone">The node's zone.</param>
/// <param name="People">How many they are.</param>
/// <param name="Units">What they and the relays cost the server.</param>
/// <param name="Traffic">By other zone, in Mbit/s: the relays from there, and the connections of the participants who are there.</param>
internal sealed record MediaPart(
    long IncarnationId,
    string Node,
    string Zone,
    int People,
    double Units,
    IReadOnlyDictionary<string, double> Traffic
)
{
    /// <summary>The streams that the server receives from other servers, by its last report.</summary>
    public int Relays { get; init; }
}
