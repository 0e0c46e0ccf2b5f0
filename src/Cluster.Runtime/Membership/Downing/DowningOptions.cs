using System.Collections.Immutable;
using ActorCluster.Common;

namespace ActorCluster.Hosting;

/// <summary>
/// Which side survives a network partition. A side <i>acts</i> by downing the nodes that it cannot reach. The database
/// lets only the first side act, and the strategy determines how long each side waits before it tries.
/// </summary>
/// <remarks>
/// <para>
/// A node cannot join if its settings differ from the cluster's, apart from <c>Witnesses</c> and the four times. If
/// <c>Cluster:Hosts</c> is set, a node checks <c>QuorumSize</c>, <c>RefereeVoters</c> and <c>Referee</c> against that
/// list as if it named all nodes, and does not start if they cannot be met. Nor does the last of the list start if no
/// node has the <c>Role</c>. Without the list, more nodes may still join, so these are only warnings.
/// </para>
/// <para>
/// If only some links are broken and cannot be relayed, only nodes at their ends are downed, starting with the one that
/// has lost the most links.
/// </para>
/// </remarks>
public sealed class DowningOptions
{
    /// <summary>
    /// The split-brain resolver: <c>keep-majority</c>, <c>lease-majority</c>, <c>static-quorum</c>, <c>keep-oldest</c>,
    /// <c>keep-referee</c> or <c>down-all</c>. An <c>ISplitBrainResolver</c> among the application's services takes
    /// precedence. To change the resolver or its options, stop all nodes first.
    /// </summary>
    public string Strategy { get; set; } = "keep-majority";

    /// <summary>
    /// Only the members with this role in their <c>Cluster:Node:Roles</c> vote, that is, count towards a majority or
    /// quorum. If no member has the role, all vote.
    /// </summary>
    /// <value>All members vote</value>
    public string Role { get; set; } = "";

    /// <summary>
    /// For keep-majority: what the smaller side does. With <c>late</c>, it waits longer than the larger side, and
    /// survives only if that side has not downed it by then. With <c>stop</c>, it always stops.
    /// </summary>
    public string Minority { get; set; } = "late";

    /// <summary>
    /// For <c>static-quorum</c>, which requires it: the number of voting nodes that a side needs, 1 to 1,000.
    /// </summary>
    /// <value>None</value>
    public int QuorumSize { get; set; }

    /// <summary>
    /// For keep-oldest: whether the oldest node loses if it alone is partitioned from two or more other voters.
    /// </summary>
    public bool DownIfAlone { get; set; } = true;

    /// <summary>
    /// For <c>keep-referee</c>: the name of the node whose side is preferred. That strategy requires either this
    /// setting or <c>Witnesses</c>, and rejects both together.
    /// </summary>
    /// <value>None</value>
    public string Referee { get; set; } = "";

    /// <summary>For keep-referee: the number of voters that the referee's side needs, at least 1.</summary>
    public int RefereeVoters { get; set; } = 1;

    /// <summary>
    /// For <c>keep-referee</c> without a <c>Referee</c>: the addresses that a side must reach, separated by commas.
    /// Each is <c>http://host/</c>, <c>https://host/</c>, <c>tcp://host:port</c>, <c>file:///path</c> on a network
    /// share, or <c>store</c> for the database. Link-local addresses are rejected, even if a host name resolves to one.
    /// </summary>
    /// <value>None</value>
    /// <remarks>
    /// An HTTP witness has responded if it returns a status from 200 to 499 within 5 s, with at most 64 KB of headers.
    /// The node follows no redirect and uses no proxy. A TCP witness must accept a connection within 5 s, and a file
    /// must exist on the node's machine.
    /// </remarks>
    public string Witnesses { get; set; } = "";

    /// <summary>How many of the witnesses a side must reach, 1 to their number.</summary>
    public int WitnessQuorum { get; set; } = 1;

    /// <summary>
    /// For keep-oldest and keep-referee: whether the losing side stops even if no other side survives. With any
    /// strategy, true also disables relaying: two nodes whose direct link is broken then do not communicate through a
    /// third node.
    /// </summary>
    /// <remarks>
    /// Without relaying, both ends of a broken link count the other nodes as their side, so the resolver may select
    /// both. If one of them runs <c>node-controller</c>, that end survives. This tie-break can delay the decision by
    /// 1.5 s beyond the time that <c>actorcluster explain</c> shows.
    /// </remarks>
    public bool Strict { get; set; }

    /// <summary>
    /// The interval at which a node sends heartbeats to each other node, 100 ms to half of <c>HeartbeatPause</c>.
    /// </summary>
    public TimeSpan Heartbeat { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// How long a node's heartbeats may be missed before it counts as unreachable, 0.5 s to 5 minutes.
    /// </summary>
    public TimeSpan HeartbeatPause { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a network partition must last, once detected, before a side may down another: <c>HeartbeatPause</c> to
    /// 10 minutes. If a link recovers within this time, no node is downed.
    /// </summary>
    /// <remarks>
    /// It must be at least <c>HeartbeatPause</c>, because a busy node may lose contact with one of two peers seconds
    /// before the other, and must not consider itself the larger side meanwhile.
    /// </remarks>
    public TimeSpan StableAfter { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// How long a node may be unable to reach the database, while other nodes can, before it is downed. It must be at
    /// least 4 s and twice <c>HeartbeatPause</c>, and at most 10 minutes.
    /// </summary>
    public TimeSpan SilentAfter { get; set; } = TimeSpan.FromSeconds(8);

    internal ImmutableArray<string> WitnessList => CommaList.Split(Witnesses);
}
