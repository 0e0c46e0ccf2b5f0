using System.Collections.Immutable;

namespace ActorCluster.Membership;

/// <summary>All that the store says of the cluster at one moment.</summary>
/// <param name="Cluster">Id of the cluster; empty before the first.</param>
/// <param name="Settings">What all its nodes must share, as <see cref="SharedSettings"/> writes it; empty before the first.</param>
/// <param name="SecretMark">By which a node knows whether its secret is the cluster's (<see cref="ClusterSecret.Marks"/>).</param>
/// <param name="Lives">By place, then by id; those that ended lately among them.</param>
internal sealed record Roster(string Cluster, string Settings, string SecretMark, ImmutableArray<Life> Lives)
{
    public static readonly Roster Empty = new("", "", "", []);

    /// <summary>What all nodes share, and operators change while they run.</summary>
    public LiveSettings Live { get; init; } = LiveSettings.First;

    /// <summary>Members by the store's word, the oldest first.</summary>
    public IEnumerable<Life> In => Lives.Where(l => l.State == LifeState.In);

    /// <summary>Another member takes rooms.</summary>
    public bool HasTakerBeside(long id) => In.Any(l => l.Id != id && l.FreeBy is null);

    public Life? Find(long id) => Lives.FirstOrDefault(l => l.Id == id);
}
