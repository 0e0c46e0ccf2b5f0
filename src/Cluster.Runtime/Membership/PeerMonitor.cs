namespace ActorCluster.Membership;

/// <summary>
/// Tracks how long each incarnation has been silent (no database heartbeat) or unreachable (by Akka's failure
/// detector). It uses elapsed time, never the wall clock.
/// </summary>
/// <remarks>Not thread-safe. Observations from before a pause of this node are discarded.</remarks>
internal sealed class PeerMonitor
{
    /// <summary>
    /// A longer gap between two observations means that this node was paused, or could not reach the database.
    /// </summary>
    public static readonly TimeSpan GapMax = TimeSpan.FromSeconds(3);

    private readonly Dictionary<long, Observation> _observed = [];
    private TimeSpan _last;
    private TimeSpan _recoveredAt = TimeSpan.MinValue / 2;

    /// <summary>The time since an unreachable incarnation last became reachable again.</summary>
    public TimeSpan SinceLastRecovery => _last - _recoveredAt;

    /// <summary>Records a snapshot that was just read.</summary>
    /// <param name="snapshot">The membership table.</param>
    /// <param name="isReachable">The result of this node's failure detector, which monitors only members.</param>
    /// <param name="now">Elapsed time.</param>
    public void Observe(MembershipSnapshot snapshot, Func<Incarnation, bool> isReachable, TimeSpan now)
    {
        if (now - _last > GapMax)
            _observed.Clear();
        _last = now;
        foreach (var gone in _observed.Keys.Except(snapshot.Incarnations.Select(row => row.Id)).ToList())
            _observed.Remove(gone);
        foreach (var incarnation in snapshot.Incarnations)
        {
            if (!_observed.TryGetValue(incarnation.Id, out var seen))
                seen = new Observation(incarnation.Heartbeat, incarnation.State, now, now, null);
            var reachable = isReachable(incarnation);
            if (reachable && seen.UnreachableAt is not null)
                _recoveredAt = now;
            _observed[incarnation.Id] = new Observation(
                incarnation.Heartbeat,
                incarnation.State,
                incarnation.Heartbeat == seen.Heartbeat ? seen.HeartbeatAt : now,
                incarnation.State == seen.State ? seen.StateAt : now,
                reachable ? null : seen.UnreachableAt ?? now,
                !reachable && seen.IsExpected,
                seen.HasHeartbeat || incarnation.Heartbeat != seen.Heartbeat
            );
        }
    }

    /// <summary>
    /// Restarts the time for which an incarnation has been unreachable, because a relayed connection to it was found.
    /// This works only once until it is reachable, so that relays which deliver nothing cannot postpone downing
    /// forever.
    /// </summary>
    public void Expect(long incarnationId)
    {
        if (
            _observed.TryGetValue(incarnationId, out var seen) && seen is { UnreachableAt: not null, IsExpected: false }
        )
            _observed[incarnationId] = seen with { UnreachableAt = _last, IsExpected = true };
    }

    /// <summary>
    /// Whether its heartbeat has changed while this node watched, which proves that it writes to this database.
    /// </summary>
    public bool HasHeartbeat(Incarnation incarnation) =>
        _observed.TryGetValue(incarnation.Id, out var seen) && seen.HasHeartbeat;

    /// <summary>The time since its heartbeat last changed.</summary>
    public TimeSpan SilentFor(Incarnation incarnation) =>
        _observed.TryGetValue(incarnation.Id, out var seen) ? _last - seen.HeartbeatAt : TimeSpan.Zero;

    /// <summary>The time since it entered its current state.</summary>
    public TimeSpan InStateFor(Incarnation incarnation) =>
        _observed.TryGetValue(incarnation.Id, out var seen) ? _last - seen.StateAt : TimeSpan.Zero;

    /// <summary>The time since it became unreachable; null while it is reachable.</summary>
    public TimeSpan? UnreachableFor(Incarnation incarnation) =>
        _observed.TryGetValue(incarnation.Id, out var seen) && seen.UnreachableAt is { } since ? _last - since : null;

    private readonly record struct Observation(
        long Heartbeat,
        IncarnationState State,
        TimeSpan HeartbeatAt,
        TimeSpan StateAt,
        TimeSpan? UnreachableAt,
        bool IsExpected = false,
        bool HasHeartbeat = false
    );
}
