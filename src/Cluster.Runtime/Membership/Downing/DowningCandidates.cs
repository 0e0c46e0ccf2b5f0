using System.Collections.Immutable;
using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>Whom a node may try to declare out, and why. The store has the last word.</summary>
internal static class DowningCandidates
{
    /// <summary>So many of the oldest look at once whether a suspect has ended. All of twenty would queue at the cluster's row for seconds.</summary>
    private const int FirstToCheck = 4;

    /// <summary>Links that were cut together come back one after the other: whoever is heard again is waited with for the rest.</summary>
    private static readonly TimeSpan SettledAfter = TimeSpan.FromSeconds(1);

    /// <param name="snapshot">What the store says.</param>
    /// <param name="self">Who asks.</param>
    /// <param name="monitor">What it has seen of the others.</param>
    /// <param name="times">When silence counts.</param>
    /// <param name="isSuspect">Whose connection broke, or whose port refuses.</param>
    /// <param name="rules">Which side of a cut acts first.</param>
    /// <returns>Each life at most once, with its reasons, the surest first.</returns>
    public static ImmutableArray<(Incarnation Incarnation, ImmutableArray<DownReason> Reasons)> Of(MembershipSnapshot snapshot, Incarnation self, PeerMonitor monitor, NodeTimes times, Func<Incarnation, bool> isSuspect, DowningRules rules)
    {
        var isMember = self.State == IncarnationState.Up;
        var isPartitioned = PartitionedFor(snapshot, self, monitor) is { } partitionedFor && partitionedFor >= times.StableAfter && partitionedFor >= times.StableAfter + Wait(snapshot, self, monitor, rules, partitionedFor);
        var suspectedAfter = !isMember ? times.SuspectCheckAfter : snapshot.Members.Take(FirstToCheck).Any(row => row.Id == self.Id) ? TimeSpan.Zero : times.UnreachableAfter;
        var candidates = ImmutableArray.CreateBuilder<(Incarnation, ImmutableArray<DownReason>)>();
        foreach (var incarnation in snapshot.Incarnations)
        {
            if (incarnation.State == IncarnationState.Down || incarnation.Id == self.Id) continue;
            var reasons = ImmutableArray.CreateBuilder<DownReason>();
            // Whom a member hears has not ended, whatever has become of its session at the store.
            var isUnreachable = isMember && monitor.UnreachableFor(incarnation) is not null;
            var mayHaveCrashed = isMember && incarnation.State == IncarnationState.Up ? isUnreachable : monitor.SilentFor(incarnation) >= times.CrashCheckAfter;
            // Whoever only starts may be cut off from a member that lives, and whose session at the store breaks once.
            // Who had the port that this node has now need not be waited for.
            if (mayHaveCrashed || incarnation.Address == self.Address || (isSuspect(incarnation) && monitor.SilentFor(incarnation) >= suspectedAfter)) reasons.Add(DownReason.Crashed);
            if (monitor.SilentFor(incarnation) >= times.SilentAfter || (incarnation.State == IncarnationState.Bootstrapping && monitor.InStateFor(incarnation) >= times.BootstrapMax)) reasons.Add(DownReason.Silent);
            if (isUnreachable && monitor.SilentFor(incarnation) >= times.UnresponsiveAfter) reasons.Add(DownReason.Unresponsive);
            if (isUnreachable && isPartitioned) reasons.Add(DownReason.Partitioned);
            if (reasons.Count > 0) candidates.Add((incarnation, reasons.ToImmutable()));
        }
        return candidates.ToImmutable();
    }

    /// <summary>Whether this side of a cut may never act. It waits as long as the last that may: the cut may heal, and witnesses may be slow.</summary>
    public static bool MustStop(MembershipSnapshot snapshot, Incarnation self, PeerMonitor monitor, NodeTimes times, DowningRules rules) =>
        PartitionedFor(snapshot, self, monitor) is { } partitionedFor && partitionedFor >= times.StableAfter + Side.Last && Wait(snapshot, self, monitor, rules, partitionedFor) is null;

    /// <summary>A side is cut off as a whole, or each could lose a part: so the life that was lost last tells the time for all. Null: no cut, or one that heals.</summary>
    private static TimeSpan? PartitionedFor(MembershipSnapshot snapshot, Incarnation self, PeerMonitor monitor) =>
        self.State == IncarnationState.Up && monitor.SinceLastRecovery >= SettledAfter ? snapshot.Incarnations.Min(monitor.UnreachableFor) : null;

    private static TimeSpan? Wait(MembershipSnapshot snapshot, Incarnation self, PeerMonitor monitor, DowningRules rules, TimeSpan partitionedFor) =>
        rules.Wait([.. snapshot.Members], incarnation => incarnation.Id == self.Id || monitor.UnreachableFor(incarnation) is null, partitionedFor);
}
