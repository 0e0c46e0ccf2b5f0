using System.Collections.Immutable;
using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>
/// Selects the incarnations (runs of nodes) that this node may try to down, with the reasons. The database makes the
/// final decision. In a network partition, a side <i>acts</i> by downing the nodes that it cannot reach.
/// </summary>
internal static class DowningCandidates
{
    /// <summary>
    /// Only this many of the oldest members check without delay whether a suspected node has crashed. Each check locks
    /// the same database row, so in a cluster of twenty members the checks would queue for seconds.
    /// </summary>
    private const int FirstToCheck = 4;

    /// <summary>
    /// Links that failed together recover one after the other. So after one link recovers, no node is downed as
    /// partitioned for this time, which lets the other links recover too.
    /// </summary>
    private static readonly TimeSpan SettledAfter = TimeSpan.FromSeconds(1);

    /// <summary>Returns the incarnations that this node may try to down.</summary>
    /// <param name="snapshot">The membership table.</param>
    /// <param name="self">The deciding incarnation.</param>
    /// <param name="monitor">What the deciding node has observed of the others.</param>
    /// <param name="times">When other nodes count as failed.</param>
    /// <param name="isSuspect">Whether a connection to an incarnation has broken or was refused.</param>
    /// <param name="rules">Which side of a network partition acts first.</param>
    /// <returns>Each incarnation at most once, with its reasons, the most certain first.</returns>
    public static ImmutableArray<(Incarnation Incarnation, ImmutableArray<DownReason> Reasons)> Select(
        MembershipSnapshot snapshot,
        Incarnation self,
        PeerMonitor monitor,
        NodeTimes times,
        Func<Incarnation, bool> isSuspect,
        DowningRules rules
    )
    {
        var isMember = self.State == IncarnationState.Up;
        var isPartitioned =
            PartitionedFor(snapshot, self, monitor) is { } partitionedFor
            && partitionedFor >= times.StableAfter
            && partitionedFor >= times.StableAfter + ResolverDelay(snapshot, self, monitor, rules, partitionedFor);
        var suspectedAfter = SuspectCheckDelay(snapshot, self, times);
        var candidates = ImmutableArray.CreateBuilder<(Incarnation, ImmutableArray<DownReason>)>();
        foreach (var incarnation in snapshot.Incarnations)
        {
            if (incarnation.State == IncarnationState.Down || incarnation.Id == self.Id)
                continue;
            var reasons = ImmutableArray.CreateBuilder<DownReason>();
            // A node that a member can reach has not crashed, whatever has happened to its database session.
            var isUnreachable = isMember && monitor.UnreachableFor(incarnation) is not null;
            var mayHaveCrashed =
                isMember && incarnation.State == IncarnationState.Up
                    ? isUnreachable
                    : monitor.SilentFor(incarnation) >= times.CrashCheckAfter;
            // A crash is proved by taking the lock that each node holds while it runs. A running member also loses that
            // lock for a moment when its database session breaks, and a starting node that is partitioned from it would
            // mistake that for a crash. So a suspect is checked only after a delay. An incarnation that had this node's
            // own address cannot be running, and needs no delay.
            if (
                mayHaveCrashed
                || incarnation.Address == self.Address
                || (isSuspect(incarnation) && monitor.SilentFor(incarnation) >= suspectedAfter)
            )
                reasons.Add(DownReason.Crashed);
            var isStuckBootstrapping =
                incarnation.State == IncarnationState.Bootstrapping
                && monitor.InStateFor(incarnation) >= times.BootstrapMax;
            if (monitor.SilentFor(incarnation) >= times.SilentAfter || isStuckBootstrapping)
                reasons.Add(DownReason.Silent);
            if (isUnreachable && monitor.SilentFor(incarnation) >= times.UnresponsiveAfter)
                reasons.Add(DownReason.Unresponsive);
            if (isUnreachable && isPartitioned)
                reasons.Add(DownReason.Partitioned);
            if (reasons.Count > 0)
                candidates.Add((incarnation, reasons.ToImmutable()));
        }
        return candidates.ToImmutable();
    }

    /// <summary>
    /// Whether this side of a network partition must stop, because the resolver never lets it act. The side does not
    /// stop at once, but only after the additional wait <see cref="Side.Last"/>: the partition may heal meanwhile, or a
    /// slow witness may still respond and change the resolver's decision.
    /// </summary>
    public static bool MustStop(
        MembershipSnapshot snapshot,
        Incarnation self,
        PeerMonitor monitor,
        NodeTimes times,
        DowningRules rules
    ) =>
        PartitionedFor(snapshot, self, monitor) is { } partitionedFor
        && partitionedFor >= times.StableAfter + Side.Last
        && ResolverDelay(snapshot, self, monitor, rules, partitionedFor) is null;

    /// <summary>
    /// Returns how long a suspected node must have had no database heartbeat before this node checks its lock.
    /// </summary>
    private static TimeSpan SuspectCheckDelay(MembershipSnapshot snapshot, Incarnation self, NodeTimes times)
    {
        if (self.State != IncarnationState.Up)
            return times.SuspectCheckAfter;
        var isAmongOldest = snapshot.Members.Take(FirstToCheck).Any(row => row.Id == self.Id);
        return isAmongOldest ? TimeSpan.Zero : times.UnreachableAfter;
    }

    /// <summary>
    /// The duration of the network partition; null if there is none, or it is healing. A side is downed as a whole, so
    /// the node that became unreachable last determines the time for all.
    /// </summary>
    /// <remarks>
    /// If the time counted from the first one, a node that had detected only some of its broken links could wrongly
    /// conclude that it was in the majority.
    /// </remarks>
    private static TimeSpan? PartitionedFor(MembershipSnapshot snapshot, Incarnation self, PeerMonitor monitor) =>
        self.State == IncarnationState.Up && monitor.SinceLastRecovery >= SettledAfter
            ? snapshot.Incarnations.Min(monitor.UnreachableFor)
            : null;

    private static TimeSpan? ResolverDelay(
        MembershipSnapshot snapshot,
        Incarnation self,
        PeerMonitor monitor,
        DowningRules rules,
        TimeSpan partitionedFor
    ) =>
        rules.Wait(
            [.. snapshot.Members],
            row => row.Id == self.Id || monitor.UnreachableFor(row) is null,
            partitionedFor
        );
}
