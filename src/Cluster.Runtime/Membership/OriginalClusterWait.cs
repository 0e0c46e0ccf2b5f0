namespace ActorCluster.Membership;

/// <summary>How long a node on a database that has moved waits for the former members to say that it is a copy of theirs.</summary>
/// <param name="listens">Whether an address accepts connections. The kernel does that, however busy its node or this one is.</param>
/// <remarks>Not thread-safe.</remarks>
internal sealed class OriginalClusterWait(Func<string, Task<bool>> listens)
{
    private static readonly TimeSpan Shortest = TimeSpan.FromSeconds(8);

    /// <summary>The listener may not be a node at all, or one of 0.2.0, which never answers.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

    private readonly Dictionary<long, Task<bool>> _probes = [];
    private TimeSpan? _beganAt;

    /// <summary>True while a member that is silent in this database may still answer.</summary>
    public bool Lasts(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now)
    {
        var waited = now - (_beganAt ??= now);
        if (waited >= Longest)
            return false;

        // A second row with the same address belongs to a node that has moved with the database.
        var silent = snapshot
            .Members.Where(member =>
                !monitor.HasHeartbeat(member)
                && snapshot.Incarnations.Count(row =>
                    row.Address == member.Address && row.State != IncarnationState.Down
                ) == 1
            )
            .ToList();
        foreach (var member in silent.Where(member => !_probes.ContainsKey(member.Id)))
            _probes[member.Id] = listens(member.Address);
        return waited < Shortest
            || silent.Exists(member => _probes[member.Id] is not { IsCompletedSuccessfully: true, Result: false });
    }
}
