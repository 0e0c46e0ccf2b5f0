using System.Collections.Immutable;
using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>What one life makes of the rows, look after look. Without clock, network or store: nodes and <see cref="CutWalk"/> run the same.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class DowningDecider(long self, NodeTimes times, DowningRules rules)
{
    /// <summary>A side that must stop does so this much later, whatever it sees by then: else the slowest node would find its rivals gone, and stay.</summary>
    private static readonly TimeSpan StopsAfter = TimeSpan.FromSeconds(2);

    private TimeSpan? _stopsAt;

    public PeerMonitor Monitor { get; } = new();

    /// <summary>Why this life must stop now; null while it need not.</summary>
    public string? StopReason { get; private set; }

    /// <summary>Takes in what was just read; returns whom this life may try to declare out.</summary>
    public ImmutableArray<(Incarnation Incarnation, ImmutableArray<DownReason> Reasons)> Decide(MembershipSnapshot snapshot, Func<Incarnation, bool> isReachable, Func<Incarnation, bool> isSuspect, TimeSpan now)
    {
        Monitor.Observe(snapshot, isReachable, now);
        var own = snapshot.Find(self)!;
        var candidates = DowningCandidates.Of(snapshot, own, Monitor, times, isSuspect, rules);
        if (DowningCandidates.MustStop(snapshot, own, Monitor, times, rules)) _stopsAt ??= now + StopsAfter;
        if (now >= _stopsAt) StopReason = $"its side of a network partition must stop, according to {rules.Resolver.Name}";
        return _stopsAt is null ? candidates : [];
    }

    /// <summary>From what the last look came to its verdict on a life, for people.</summary>
    public string Inputs(MembershipSnapshot snapshot, Incarnation incarnation, DownReason reason)
    {
        if (reason == DownReason.Crashed) return $"its lock in the database was free, so {rules.Resolver.Name} was not asked";
        var (sides, unreachableFor) = (snapshot.Members.ToLookup(row => Monitor.UnreachableFor(row) is null, row => row.Name), Monitor.UnreachableFor(incarnation) ?? TimeSpan.Zero);
        return FormattableString.Invariant($"{rules.Resolver.Name}; {incarnation.Name} not heard for {unreachableFor.TotalSeconds:0.0} s, no database heartbeat for {Monitor.SilentFor(incarnation).TotalSeconds:0.0} s; ")
            + $"witnesses seen: {rules.WitnessesSeen(unreachableFor)}; not heard: {string.Join(", ", sides[false].DefaultIfEmpty("nobody"))}; heard: {string.Join(", ", sides[true])}";
    }
}
