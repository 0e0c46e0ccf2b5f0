using ActorCluster.Hosting;

namespace ActorCluster.Upgrades;

/// <summary>
/// Determines whether nodes of the classic engine are still running. It remembers their leases from one check to the
/// next.
/// </summary>
internal sealed class ClassicNodes(TimeProvider time)
{
    private readonly Dictionary<long, ObservedLease> _leases = [];

    /// <summary>Checks all nodes once.</summary>
    /// <param name="members">The nodes as the database currently lists them.</param>
    /// <param name="leaseDuration">How long a node may act on a lease that it has not renewed.</param>
    /// <param name="holdsLock">
    /// Returns whether a node holds a lock that ends with its process, or null if that cannot be determined.
    /// </param>
    /// <returns>Null if no node is running. Otherwise, the reason why the caller must wait and check again.</returns>
    /// <exception cref="ClusterStartException">A node is running.</exception>
    public async Task<string?> FindWaitReasonAsync(
        IEnumerable<ClassicMember> members,
        TimeSpan leaseDuration,
        Func<ClassicMember, Task<bool?>> holdsLock
    )
    {
        string? waitReason = null;
        foreach (var member in members)
        {
            var held = await holdsLock(member).ConfigureAwait(false);
            if (held == true)
                throw StillRunningError(
                    member,
                    member.LockPath is { } path ? $"its process holds {path}" : "its session holds its lock"
                );
            if (held == false)
                continue;
            if (!_leases.TryGetValue(member.IncarnationId, out var seen))
            {
                var age = member.LeaseAge < TimeSpan.Zero ? TimeSpan.Zero : member.LeaseAge;
                seen = new ObservedLease(member.Lease, time.GetTimestamp(), leaseDuration - age);
                _leases[member.IncarnationId] = seen;
            }

            if (seen.Lease != member.Lease)
                throw StillRunningError(member, "it has renewed its lease");
            if (time.GetElapsedTime(seen.SeenAt) < seen.Remaining)
                waitReason ??=
                    $"{member.Name} of the classic engine may still run; "
                    + $"that will be known when its lease of {leaseDuration.TotalSeconds:0} s has ended";
        }
        return waitReason;
    }

    private static ClusterStartException StillRunningError(ClassicMember member, string evidence) =>
        new(
            $"{member.Name} of the classic engine still runs on this database: {evidence}. "
                + "Stop all of its nodes (SIGTERM), then start this node again to take over their rooms."
        );

    /// <summary>
    /// A node's lease counter when it was first seen, with the timestamp and the lease's remaining time.
    /// </summary>
    private readonly record struct ObservedLease(long Lease, long SeenAt, TimeSpan Remaining);
}
