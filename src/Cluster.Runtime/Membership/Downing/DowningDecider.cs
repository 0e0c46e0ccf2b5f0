using System.Collections.Immutable;
using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>
/// Decides, snapshot after snapshot, which nodes to down and whether this one must stop. It uses no clock, network or
/// database, so nodes and <see cref="CutWalk"/> run the same code.
/// </summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class DowningDecider(long self, NodeTimes times, DowningRules rules)
{
    /// <summary>
    /// A side of a network partition that must stop does so after this delay, whatever it observes in the meantime. If
    /// two sides both must stop, a slow node could otherwise find the other side gone, conclude that the partition is
    /// over, and keep running.
    /// </summary>
    private static readonly TimeSpan StopsAfter = TimeSpan.FromSeconds(2);

    private TimeSpan? _stopsAt;

    public PeerMonitor Monitor { get; } = new();

    /// <summary>Why this incarnation must stop now; null while it need not.</summary>
    public string? StopReason { get; private set; }

    /// <summary>
    /// Records a snapshot that was just read, and returns the incarnations that this node may try to down.
    /// </summary>
    public ImmutableArray<(Incarnation Incarnation, ImmutableArray<DownReason> Reasons)> Decide(
        MembershipSnapshot snapshot,
        Func<Incarnation, bool> isReachable,
        Func<Incarnation, bool> isSuspect,
        TimeSpan now
    )
    {
        Monitor.Observe(snapshot, isReachable, now);
        var own = snapshot.Find(self)!;
        var candidates = DowningCandidates.Select(snapshot, own, Monitor, times, isSuspect, rules);
        if (DowningCandidates.MustStop(snapshot, own, Monitor, times, rules))
            _stopsAt ??= now + StopsAfter;
        if (now >= _stopsAt)
            StopReason = $"its side of a network partition must stop, according to {rules.Resolver.Name}";
        return _stopsAt is null ? candidates : [];
    }

    /// <summary>
    /// The observations on which the last decision about an incarnation was based, for the event log.
    /// </summary>
    public string DescribeInputs(MembershipSnapshot snapshot, Incarnation incarnation, DownReason reason)
    {
        if (reason == DownReason.Crashed)
            return $"its lock in the database was free, which proves a crash, so {rules.Resolver.Name} was not asked";
        var namesByReachability = snapshot.Members.ToLookup(
            row => Monitor.UnreachableFor(row) is null,
            row => row.Name
        );
        var unreachableFor = Monitor.UnreachableFor(incarnation) ?? TimeSpan.Zero;
        var silentFor = Monitor.SilentFor(incarnation);
        var unreachable = string.Join(", ", namesByReachability[false].DefaultIfEmpty("none"));
        var reachable = string.Join(", ", namesByReachability[true]);
        return $"{rules.Resolver.Name}; "
            + FormattableString.Invariant($"{incarnation.Name} not heard for {unreachableFor.TotalSeconds:0.0} s, ")
            + FormattableString.Invariant($"no database heartbeat for {silentFor.TotalSeconds:0.0} s; ")
            + $"witnesses seen: {rules.WitnessesSeen(unreachableFor)}; not heard: {unreachable}; heard: {reachable}";
    }
}
