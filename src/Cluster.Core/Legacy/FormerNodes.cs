using ActorCluster.Hosting;

namespace ActorCluster.Legacy;

/// <summary>Whether nodes of the former engine still live. Remembers their leases from one look to the next.</summary>
internal sealed class FormerNodes(TimeProvider time)
{
    private readonly Dictionary<long, (long Lease, long SeenAt, TimeSpan Patience)> _leases = [];

    /// <summary>Looks at all of them.</summary>
    /// <param name="members">As the store has them now.</param>
    /// <param name="leaseLasts">How long one may act on a lease that it has not renewed.</param>
    /// <param name="holds">Whether it holds what ends with its process; null where that cannot be told.</param>
    /// <returns>Null if none lives; else for whom to wait, and then to look again.</returns>
    /// <exception cref="ClusterStartException">One lives.</exception>
    public async Task<string?> WaitForAsync(
        IEnumerable<FormerMember> members,
        TimeSpan leaseLasts,
        Func<FormerMember, Task<bool?>> holds
    )
    {
        string? waits = null;
        foreach (var member in members)
        {
            var held = await holds(member).ConfigureAwait(false);
            if (held == true)
                throw Lives(
                    member,
                    member.LockPath is { } path ? $"its process holds {path}" : "its session holds its lock"
                );
            if (held == false)
                continue;
            if (!_leases.TryGetValue(member.Inc, out var seen))
                _leases[member.Inc] = seen = (
                    member.Lease,
                    time.GetTimestamp(),
                    leaseLasts - (member.LeaseAge < TimeSpan.Zero ? TimeSpan.Zero : member.LeaseAge)
                );
            if (seen.Lease != member.Lease)
                throw Lives(member, "it has renewed its lease");
            if (time.GetElapsedTime(seen.SeenAt) < seen.Patience)
                waits ??=
                    $"{member.Name} of the classic engine may still run; that is settled when its lease of {leaseLasts.TotalSeconds:0} s has ended";
        }
        return waits;
    }

    private static ClusterStartException Lives(FormerMember member, string why) =>
        new(
            $"{member.Name} of the classic engine still runs on this database: {why}. Stop all of its nodes (SIGTERM), then start this one again: it takes their rooms over."
        );
}
