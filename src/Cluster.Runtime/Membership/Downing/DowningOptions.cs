using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Downing;

namespace ActorCluster.Hosting;

/// <summary>
/// Which side survives a network partition. A side <i>acts</i> by downing the nodes that it cannot reach. The database
/// lets only the first side act, and the strategy determines how long each side waits before it tries.
/// </summary>
public sealed class DowningOptions
{
    /// <summary>
    /// <c>keep-majority</c>, <c>static-quorum</c>, <c>keep-oldest</c>, <c>keep-referee</c>, <c>lease-majority</c> or
    /// <c>down-all</c>. An <see cref="ISplitBrainResolver"/> among the application's services takes precedence.
    /// </summary>
    public string Strategy { get; set; } = "keep-majority";

    /// <summary>
    /// The strategies count only members with this role, which are called voters. If it is empty, or no member has it,
    /// all members vote.
    /// </summary>
    public string Role { get; set; } = "";

    /// <summary>
    /// For keep-majority: what the smaller side does. With <c>late</c>, it waits longer than the larger side, and
    /// survives only if that side has not downed it by then. With <c>stop</c>, it always stops.
    /// </summary>
    public string Minority { get; set; } = "late";

    /// <summary>For static-quorum: the number of voters that a side needs, 1 to 1,000.</summary>
    public int QuorumSize { get; set; }

    /// <summary>
    /// For keep-oldest: whether the oldest node loses if it alone is partitioned from two or more other voters.
    /// </summary>
    public bool DownIfAlone { get; set; } = true;

    /// <summary>For keep-referee: the name of the node whose side survives.</summary>
    public string Referee { get; set; } = "";

    /// <summary>For keep-referee: the number of voters that the referee's side needs, at least 1.</summary>
    public int RefereeVoters { get; set; } = 1;

    /// <summary>
    /// For keep-referee without a <see cref="Referee"/>: the addresses that a side must reach, separated by commas.
    /// Each is <c>http://host/</c>, <c>https://host/</c>, <c>tcp://host:port</c>, <c>file:///path</c> on a network
    /// share, or <c>store</c> for the database.
    /// </summary>
    public string Witnesses { get; set; } = "";

    /// <summary>How many of the witnesses a side must reach, 1 to their number.</summary>
    public int WitnessQuorum { get; set; } = 1;

    /// <summary>
    /// For keep-oldest and keep-referee: whether the losing side stops even if no other side survives. With any
    /// strategy, true also disables relaying: two nodes whose direct link is broken then do not communicate through a
    /// third node.
    /// </summary>
    public bool Strict { get; set; }

    /// <summary>
    /// The interval at which a node sends heartbeats to each other node; 100 ms to half of
    /// <see cref="HeartbeatPause"/>.
    /// </summary>
    public TimeSpan Heartbeat { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>How long heartbeat replies may be missing before a node counts as unreachable.</summary>
    public TimeSpan HeartbeatPause { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a network partition must last, once detected, before a side acts. It must be at least
    /// <see cref="HeartbeatPause"/>: a busy node may lose contact with one of two peers seconds before the other, and
    /// must not consider itself the larger side meanwhile.
    /// </summary>
    public TimeSpan StableAfter { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// How long a node may be unable to reach the database, while other nodes can still reach the database, before it
    /// is downed and its rooms move to other nodes. The minimum is twice <see cref="HeartbeatPause"/> and at least 4 s;
    /// the maximum is 10 min.
    /// </summary>
    public TimeSpan SilentAfter { get; set; } = TimeSpan.FromSeconds(8);

    internal ImmutableArray<string> WitnessList => CommaList.Split(Witnesses);
}
