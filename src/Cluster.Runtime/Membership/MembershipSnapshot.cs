using System.Collections.Immutable;

namespace ActorCluster.Membership;

/// <summary>All that the store says of the cluster at one moment.</summary>
/// <param name="Cluster">Id of the cluster; empty before the first.</param>
/// <param name="Settings">What all its nodes must share, as <see cref="SharedSettings"/> writes it; empty before the first.</param>
/// <param name="SecretFingerprint">By which a node knows whether its secret is the cluster's (<see cref="ClusterSecret.Fingerprints"/>).</param>
/// <param name="Incarnations">By place, then by id; those that ended lately among them.</param>
internal sealed record MembershipSnapshot(string Cluster, string Settings, string SecretFingerprint, ImmutableArray<Incarnation> Incarnations)
{
    public static readonly MembershipSnapshot Empty = new("", "", "", []);

    /// <summary>What all nodes share, and operators change while they run.</summary>
    public LiveSettings Live { get; init; } = LiveSettings.First;

    /// <summary>Members by the store's word, the oldest first.</summary>
    public IEnumerable<Incarnation> Members => Incarnations.Where(row => row.State == IncarnationState.Up);

    /// <summary>Another member takes rooms.</summary>
    public bool HasOtherRoomHost(long id) => Members.Any(row => row.Id != id && row.FreeBy is null);

    public Incarnation? Find(long id) => Incarnations.FirstOrDefault(row => row.Id == id);
}
