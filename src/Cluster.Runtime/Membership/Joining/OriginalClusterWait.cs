namespace ActorCluster.Membership;

/// <summary>
/// Decides how long a starting node, whose database was moved or copied, waits before it downs the members that the
/// database lists. If those members still run on the original database, their replies during the wait reveal that this
/// one is a copy; see <see cref="DatabaseCopyCheck"/>.
/// </summary>
/// <param name="acceptsConnections">
/// Whether an address accepts TCP connections. This is reliable under load, because the kernel accepts connections even
/// while the node is too busy to reply.
/// </param>
/// <remarks>Not thread-safe.</remarks>
internal sealed class OriginalClusterWait(Func<string, Task<bool>> acceptsConnections)
{
    /// <summary>The node waits at least this long, even if no member's address accepts connections.</summary>
    private static readonly TimeSpan WaitMin = TimeSpan.FromSeconds(8);

    /// <summary>
    /// The wait is limited, because the process that listens at a member's address may never reply. It may be another
    /// program.
    /// </summary>
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(30);

    private readonly Dictionary<long, Task<bool>> _probes = [];
    private TimeSpan? _beganAt;

    /// <summary>Returns true while a member that has no heartbeat in this database may still reply.</summary>
    public bool ShouldWait(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now)
    {
        var waited = now - (_beganAt ??= now);
        if (waited >= WaitMax)
            return false;

        // If a second row has a member's address, a node at that address has started on this database. That member is
        // then no longer running on the original, so there is no need to wait for it.
        var silent = snapshot
            .Members.Where(member =>
                !monitor.HasHeartbeat(member)
                && snapshot.Incarnations.Count(row =>
                    row.Address == member.Address && row.State != IncarnationState.Down
                ) == 1
            )
            .ToList();
        foreach (var member in silent.Where(member => !_probes.ContainsKey(member.Id)))
            _probes[member.Id] = acceptsConnections(member.Address);
        // A silent member may still be running unless its probe has completed and could not connect.
        return waited < WaitMin
            || silent.Exists(member => _probes[member.Id] is not { IsCompletedSuccessfully: true, Result: false });
    }
}
