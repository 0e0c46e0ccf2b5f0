using System.Collections.Immutable;
using ActorCluster.Diagnosis;

namespace ActorCluster.Hosting;

/// <summary>A node's view of itself and the cluster, for operators.</summary>
/// <param name="Node">Name of this node.</param>
/// <param name="Incarnation">Its incarnation, 0 before the first.</param>
/// <param name="Mode">What it may do now; <c>failsafe</c> is frozen, but reads go on by the word of all members.</param>
/// <param name="Store">The kind and location of the database.</param>
/// <param name="StoreFault">
/// Why the last reported database call failed, including what blocks it; null while the database is available.
/// </param>
/// <param name="View">Number of the member list.</param>
/// <param name="Members">Live members and those that went down lately, by incarnation.</param>
/// <param name="Shards">Per entity type: how many shards each node owns, and how many nobody.</param>
/// <param name="Singletons">Which node holds each controller.</param>
/// <param name="JoinBlockedBy">What this node waits for before it is up.</param>
/// <param name="LastDecisions">The latest decisions of this incarnation, newest last.</param>
/// <param name="LastEnd">Why the previous incarnation of this node ended; null if none has.</param>
/// <param name="ActiveEntities">Entities in memory here.</param>
/// <param name="UncommittedRows">Journal rows that wait for their commit here.</param>
/// <param name="Witnesses">What each witness of <c>Cluster:Downing:Witnesses</c> said last to this node.</param>
/// <param name="BrokenLinks">Members that are connected through others only.</param>
/// <param name="Settings">The settings that the cluster shares.</param>
/// <param name="FailingTimers">
/// Durable timers here whose last firing failed; each is fired again every minute, and the log says why it fails.
/// </param>
/// <param name="LacksAssentOf">
/// While this node cannot reach the database and <c>Cluster:Downing:Failsafe</c> is on: the members that have not confirmed that
/// they cannot reach it either.
/// </param>
/// <param name="PoolDelaySeconds">
/// How long the newest item waited for a thread of this node's pool, or waits: above 5 s for 10 s the node is sick.
/// </param>
/// <param name="PolicyFault">
/// An alarm: the first exception that the application's own policy threw in this incarnation; null if it has thrown none.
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
    int UncommittedRows,
    ImmutableArray<WitnessStatusLine> Witnesses,
    ImmutableArray<BrokenLinkLine> BrokenLinks,
    SettingsStatus Settings,
    int FailingTimers,
    ImmutableArray<string> LacksAssentOf,
    double PoolDelaySeconds,
    string? PolicyFault = null
)
{
    /// <summary>The problems that this node has found with itself, the database or the settings; faults come first.</summary>
    public ImmutableArray<Finding> Findings { get; init; } = [];

    /// <summary>The background tasks that run on this node.</summary>
    public ImmutableArray<BackgroundTaskStatus> Tasks { get; init; } = [];
}

/// <summary>One member.</summary>
/// <param name="Name">Node name.</param>
/// <param name="Incarnation">Its incarnation.</param>
/// <param name="Status">joining, up, leaving or down.</param>
/// <param name="Reachable">This node is connected to it, directly or through others; always true for itself.</param>
/// <param name="Link">Its link address.</param>
/// <param name="Clients">Its URL for clients.</param>
/// <param name="DownReason">Why the member was downed; empty while it is running.</param>
/// <param name="Sick">
/// It says that its thread pool hangs: its shards are handed off to others, unless half of the members or more are sick.
/// </param>
public sealed record MemberStatusLine(
    string Name,
    long Incarnation,
    string Status,
    bool Reachable,
    string Link,
    string Clients,
    string DownReason,
    bool Sick
)
{
    /// <summary>By when an operator wants it to have no shards (<see cref="IDrains"/>); null: nobody does.</summary>
    public DateTimeOffset? EmptyBy { get; init; }
}

/// <summary>The holder of a controller.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Holder">Name of the node that holds it; empty while nobody does.</param>
/// <param name="Term">The fencing token, which grows with each holder; 0 before the first.</param>
/// <param name="Succession">Names of the members that may hold it now, the one that would be chosen first; as this node knows them.</param>
public sealed record SingletonStatus(string Name, string Holder, long Term, ImmutableArray<string> Succession);

/// <summary>One witness, as this node sees it.</summary>
/// <param name="Witness">As configured.</param>
/// <param name="Seen">It answered lately: it counts.</param>
/// <param name="Answer">Its last answer, or why there was none; empty before the first.</param>
/// <param name="AgeSeconds">How long ago that was asked for; null before the first answer.</param>
public sealed record WitnessStatusLine(string Witness, bool Seen, string Answer, double? AgeSeconds);

/// <summary>Two members that do not reach each other although others reach both: an alarm.</summary>
/// <param name="From">Node name.</param>
/// <param name="To">Node name.</param>
/// <param name="Seconds">Since this node knows of it.</param>
/// <param name="RelayedThrough">
/// Name of the node that takes this node's frames to the other end; null where this node is neither end, or the link is not given
/// up yet.
/// </param>
public sealed record BrokenLinkLine(string From, string To, double Seconds, string? RelayedThrough);

/// <summary>The cluster's shared settings, as this node applies them.</summary>
/// <param name="Version">Their version in the database; 0 before it was read.</param>
/// <param name="Differences">Where this node's configuration says otherwise; the cluster's values count.</param>
public sealed record SettingsStatus(long Version, ImmutableArray<SettingDifferenceLine> Differences);

/// <summary>A setting that is one thing in this node's configuration and another in the cluster.</summary>
/// <param name="Key">As in the configuration.</param>
/// <param name="Here">This node's value, which does not count.</param>
/// <param name="Cluster">The value that counts.</param>
public sealed record SettingDifferenceLine(string Key, string Here, string Cluster);

/// <summary>Shards of one type at one node.</summary>
/// <param name="Type">Entity type.</param>
/// <param name="Owner">Node name, empty for shards that nobody owns at the moment.</param>
/// <param name="Count">How many.</param>
public sealed record ShardStatusLine(string Type, string Owner, int Count);
