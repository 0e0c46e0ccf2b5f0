using System.Collections.Immutable;

namespace ActorCluster.Membership;

/// <summary>The membership table and the cluster's settings at one moment.</summary>
/// <param name="Cluster">The id of the cluster; empty before the first bootstrap.</param>
/// <param name="Settings">
/// What all nodes must agree on, as <see cref="SharedSettings"/> writes it; empty before the first bootstrap.
/// </param>
/// <param name="SecretFingerprint">Identifies the cluster's secret (<see cref="ClusterSecret.Fingerprints"/>).</param>
/// <param name="Incarnations">
/// The table's rows, one for each run of a node, sorted by <see cref="Incarnation.Ordinal"/> and then by id. Those that
/// ended recently are included.
/// </param>
internal sealed record MembershipSnapshot(
    string Cluster,
    string Settings,
    string SecretFingerprint,
    ImmutableArray<Incarnation> Incarnations
)
{
    public static readonly MembershipSnapshot Empty = new("", "", "", []);

    /// <summary>The settings that operators change while the cluster runs.</summary>
    public LiveSettings Live { get; init; } = LiveSettings.First;

    /// <summary>The incarnations that are up, the oldest first.</summary>
    public IEnumerable<Incarnation> Members => Incarnations.Where(row => row.State == IncarnationState.Up);

    /// <summary>Whether any member accepts rooms, apart from the incarnation with the given id.</summary>
    public bool HasOtherRoomHost(long id) => Members.Any(row => row.Id != id && row.FreeBy is null);

    public Incarnation? Find(long id) => Incarnations.FirstOrDefault(row => row.Id == id);
}
