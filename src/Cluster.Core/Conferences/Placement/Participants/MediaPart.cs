namespace ActorCluster.Placement;

/// <summary>The share of a conference with media relays that is on one media server.</summary>
/// <param name="IncarnationId">The incarnation of the server's node.</param>
/// <param name="Node">The node's name.</param>
/// <param name="Zone">The node's zone.</param>
/// <param name="People">The number of participants on this server.</param>
/// <param name="Units">
/// The load of these participants and of the relays, in the units of <see cref="MediaUse"/>.
/// </param>
/// <param name="Traffic">
/// For each other zone, the Mbit/s of the relays from there and of the connections of participants who are there.
/// </param>
internal sealed record MediaPart(
    long IncarnationId,
    string Node,
    string Zone,
    int People,
    double Units,
    IReadOnlyDictionary<string, double> Traffic
)
{
    /// <summary>The number of streams that the server receives from other servers, as of its last report.</summary>
    public int Relays { get; init; }
}
