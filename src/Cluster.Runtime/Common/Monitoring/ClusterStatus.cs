using System.Collections.Immutable;
using ActorCluster.Diagnosis;

namespace ActorCluster.Hosting;

/// <summary>A node's view of itself and the cluster, for operators.</summary>
/// <param name="Node">The name of this node.</param>
/// <param name="Incarnation">
/// The number of this node's incarnation, which is one run of the node; 0 before it has joined.
/// </param>
/// <param name="Mode">
/// <c>joining</c>, <c>serving</c>, <c>frozen</c> (the database is unavailable) or <c>fenced</c> (the incarnation has
/// ended).
/// </param>
/// <param name="Store">The kind and location of the database.</param>
/// <param name="StoreFault">
/// Why the last database call failed, or else what the starting node is waiting for; null if neither applies.
/// </param>
/// <param name="View">The version of the member list, which grows when a node joins or goes down.</param>
/// <param name="Members">The running nodes and those that went down recently, ordered by incarnation number.</param>
/// <param name="Shards">How many shards of each entity type each node owns.</param>
/// <param name="Singletons">Which node runs each controller, which is work that runs on one node at a time.</param>
/// <param name="JoinBlockedBy">What this node waits for before it is up.</param>
/// <param name="LastDecisions">
/// The nodes that this incarnation has recently seen go down, with the reasons; the newest last.
/// </param>
/// <param name="LastEnd">Why this node's incarnation has ended; null if it has not.</param>
/// <param name="ActiveEntities">The number of entities in this node's memory.</param>
/// <param name="Witnesses">
/// This node's last probe of each witness in <c>Cluster:Downing:Witnesses</c>. A witness is an external address that
/// helps to resolve network partitions.
/// </param>
/// <param name="BrokenLinks">The members that this node reaches only through an intermediate node.</param>
/// <param name="Settings">The settings that the cluster shares.</param>
/// <param name="PolicyFault">
/// The first failure of the application's own split-brain resolver in this incarnation; null if there was none.
/// </param>
public sealed record ClusterStatus(
    string Node,
    long Incarnation,
    string Mode,
    string Store,
    string? StoreFault,
    long View,
    ImmutableArray<MemberStatusLine> Members,
    ImmutableArray<ShardStatusLine> Shards,
    ImmutableArray<SingletonStatus> Singletons,
    ImmutableArray<string> JoinBlockedBy,
    ImmutableArray<string> LastDecisions,
    string? LastEnd,
    int ActiveEntities,
    ImmutableArray<WitnessStatusLine> Witnesses,
    ImmutableArray<BrokenLinkLine> BrokenLinks,
    SettingsStatus Settings,
    string? PolicyFault = null
)
{
    /// <summary>
    /// The problems that this node has found with itself, the database or the settings. Violated guarantees
    /// (<see cref="Finding.IsFault"/>) come before warnings.
    /// </summary>
    public ImmutableArray<Finding> Findings { get; init; } = [];

    /// <summary>The background tasks that run on this node.</summary>
    public ImmutableArray<BackgroundTaskStatus> Tasks { get; init; } = [];
}

/// <summary>The status of one member.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Incarnation">The number of the node's incarnation, which is one run of the node.</param>
/// <param name="Status"><c>joining</c>, <c>up</c> or <c>down</c>.</param>
/// <param name="Reachable">
/// Whether the member is up and the reporting node reaches it, directly or through an intermediate node.
/// </param>
/// <param name="Link">The address at which other nodes reach the member.</param>
/// <param name="Clients">The member's URL for clients.</param>
/// <param name="DownReason">Why the member was downed; empty while it is running.</param>
public sealed record MemberStatusLine(
    string Name,
    long Incarnation,
    string Status,
    bool Reachable,
    string Link,
    string Clients,
    string DownReason
)
{
    /// <summary>
    /// The deadline by which the member should be drained (see <see cref="IDrains"/>); null if no drain is requested.
    /// </summary>
    public DateTimeOffset? EmptyBy { get; init; }
}

/// <summary>Which node holds a controller, which is work that runs on one node of the cluster at a time.</summary>
/// <param name="Name">The controller's name.</param>
/// <param name="Holder">The name of the node that holds it; empty while no node does.</param>
/// <param name="Term">The fencing token, which grows with each holder; 0 before the first.</param>
/// <param name="Succession">
/// The names of the members that may hold it now, as this node knows them, the preferred one first.
/// </param>
public sealed record SingletonStatus(string Name, string Holder, long Term, ImmutableArray<string> Succession);

/// <summary>
/// The result of this node's last probe of a witness, which is an external address that helps to resolve network
/// partitions.
/// </summary>
/// <param name="Witness">The configured address, without credentials and query.</param>
/// <param name="Seen">Whether the last probe succeeded.</param>
/// <param name="Answer">The result of the last probe, or why it failed; empty before the first.</param>
/// <param name="AgeSeconds">The time since the last probe ended; null before the first.</param>
public sealed record WitnessStatusLine(string Witness, bool Seen, string Answer, double? AgeSeconds);

/// <summary>
/// A link between two members that is broken, although other members reach both. An operator should repair the network.
/// </summary>
/// <param name="From">The name of the reporting node.</param>
/// <param name="To">The name of the member that it cannot reach directly.</param>
/// <param name="Seconds">How long the link has been relayed.</param>
/// <param name="RelayedThrough">The name of the intermediate node.</param>
public sealed record BrokenLinkLine(string From, string To, double Seconds, string? RelayedThrough);

/// <summary>The cluster's shared settings, as this node applies them.</summary>
/// <param name="Version">The version of the settings in the database.</param>
/// <param name="Differences">
/// The settings in which this node's configuration differs. The cluster's values take effect.
/// </param>
public sealed record SettingsStatus(long Version, ImmutableArray<SettingDifferenceLine> Differences);

/// <summary>A setting whose value in this node's configuration differs from its value in the cluster.</summary>
/// <param name="Key">The setting's configuration key.</param>
/// <param name="Here">This node's value, which is ignored.</param>
/// <param name="Cluster">The cluster's value, which takes effect.</param>
public sealed record SettingDifferenceLine(string Key, string Here, string Cluster);

/// <summary>The shards of one entity type on one node.</summary>
/// <param name="Type">The entity type.</param>
/// <param name="Owner">The node's name, or its address if the name is unknown.</param>
/// <param name="Count">The number of shards.</param>
public sealed record ShardStatusLine(string Type, string Owner, int Count);
