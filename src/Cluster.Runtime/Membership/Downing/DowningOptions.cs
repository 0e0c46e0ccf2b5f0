using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Downing;

namespace ActorCluster.Hosting;

/// <summary>Who goes on after a cut. The store lets only one side; the strategy says how long a side waits before it tries.</summary>
public sealed class DowningOptions
{
    /// <summary><c>keep-majority</c>, <c>static-quorum</c>, <c>keep-oldest</c>, <c>keep-referee</c>, <c>lease-majority</c> or <c>down-all</c>.
    /// An <see cref="ISplitBrainResolver"/> among the program's services comes before it.</summary>
    public string Strategy { get; set; } = "keep-majority";

    /// <summary>Only members with this role vote; empty: all do.</summary>
    public string Role { get; set; } = "";

    /// <summary>keep-majority: what the smaller side does: <c>late</c> goes on where no other side does, <c>stop</c> never.</summary>
    public string Minority { get; set; } = "late";

    /// <summary>static-quorum: voters that a side needs, 1 to 1,000.</summary>
    public int QuorumSize { get; set; }

    /// <summary>keep-oldest: the oldest gives way when it is cut off alone from two or more others.</summary>
    public bool DownIfAlone { get; set; } = true;

    /// <summary>keep-referee: name of the node whose side goes on.</summary>
    public string Referee { get; set; } = "";

    /// <summary>keep-referee: voters that the referee's side needs, at least 1.</summary>
    public int RefereeVoters { get; set; } = 1;

    /// <summary>keep-referee without a <see cref="Referee"/>: what a side must reach, separated by commas: <c>http://host/</c>, <c>https://host/</c>,
    /// <c>tcp://host:port</c>, <c>file:///path</c> on a share, <c>store</c>.</summary>
    public string Witnesses { get; set; } = "";

    /// <summary>How many of the witnesses a side must see, 1 to their number.</summary>
    public int WitnessQuorum { get; set; } = 1;

    /// <summary>keep-oldest and keep-referee: the losing side stops, even where no other goes on. With any strategy: no broken link is led through a third node.</summary>
    public bool Strict { get; set; }

    /// <summary>How often a node asks each other one whether it is there; 100 ms to half of <see cref="HeartbeatPause"/>.</summary>
    public TimeSpan Heartbeat { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>For how long answers may be missed before a node counts as not heard.</summary>
    public TimeSpan HeartbeatPause { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>How long a cut must last after that before a side acts; at least <see cref="HeartbeatPause"/>: a busy node may miss one of two
    /// seconds before the other, and must not take itself for the larger side meanwhile.</summary>
    public TimeSpan StableAfter { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>How long a node may miss the store that others have, before its rooms go on elsewhere; twice <see cref="HeartbeatPause"/>, and 4 s, to 10 min.</summary>
    public TimeSpan SilentAfter { get; set; } = TimeSpan.FromSeconds(8);

    internal ImmutableArray<string> WitnessList => CommaList.Split(Witnesses);
}
