namespace ActorCluster.Membership;

/// <summary>For how long this node has seen each life stand still, or not heard it. Counts elapsed time of its own, never a clock on a wall.</summary>
/// <remarks>Not thread-safe. What was seen before this node stood still itself counts for nothing.</remarks>
internal sealed class PeerMonitor
{
    /// <summary>Between two looks. Longer, and this node was frozen, or without the store.</summary>
    public static readonly TimeSpan GapMax = TimeSpan.FromSeconds(3);

    private readonly Dictionary<long, Observation> _observed = [];
    private TimeSpan _last;
    private TimeSpan _recoveredAt = TimeSpan.MinValue / 2;

    /// <summary>Since a life that was not heard is.</summary>
    public TimeSpan SinceLastRecovery => _last - _recoveredAt;

    /// <summary>Takes in what was just read.</summary>
    /// <param name="snapshot">The rows.</param>
    /// <param name="isReachable">Whether this node's own failure detector hears a life. Whoever is no member yet is not listened to.</param>
    /// <param name="now">Elapsed time.</param>
    public void Observe(MembershipSnapshot snapshot, Func<Incarnation, bool> isReachable, TimeSpan now)
    {
        if (now - _last > GapMax) _observed.Clear();
        _last = now;
        foreach (var gone in _observed.Keys.Except(snapshot.Incarnations.Select(row => row.Id)).ToList()) _observed.Remove(gone);
        foreach (var incarnation in snapshot.Incarnations)
        {
            if (!_observed.TryGetValue(incarnation.Id, out var seen)) seen = new Observation(incarnation.Heartbeat, incarnation.State, now, now, null);
            var reachable = isReachable(incarnation);
            if (reachable && seen.UnreachableAt is not null) _recoveredAt = now;
            _observed[incarnation.Id] = new Observation(
                incarnation.Heartbeat, incarnation.State,
                incarnation.Heartbeat == seen.Heartbeat ? seen.HeartbeatAt : now,
                incarnation.State == seen.State ? seen.StateAt : now,
                reachable ? null : seen.UnreachableAt ?? now,
                !reachable && seen.IsExpected,
                seen.HasHeartbeat || incarnation.Heartbeat != seen.Heartbeat);
        }
    }

    /// <summary>A way to it was found: its silence counts from now. Only once until it is heard, so that ways which carry nothing put off no verdict for ever.</summary>
    public void Expect(long incarnationId)
    {
        if (_observed.TryGetValue(incarnationId, out var seen) && seen is { UnreachableAt: not null, IsExpected: false }) _observed[incarnationId] = seen with { UnreachableAt = _last, IsExpected = true };
    }

    /// <summary>Its heartbeat has changed while this node watched, so it writes to this very database.</summary>
    public bool HasHeartbeat(Incarnation incarnation) => _observed.TryGetValue(incarnation.Id, out var seen) && seen.HasHeartbeat;

    /// <summary>Since its pulse changed last.</summary>
    public TimeSpan SilentFor(Incarnation incarnation) => _observed.TryGetValue(incarnation.Id, out var seen) ? _last - seen.HeartbeatAt : TimeSpan.Zero;

    /// <summary>Since it came into the state that it is in.</summary>
    public TimeSpan InStateFor(Incarnation incarnation) => _observed.TryGetValue(incarnation.Id, out var seen) ? _last - seen.StateAt : TimeSpan.Zero;

    /// <summary>Since it is not heard; null while it is.</summary>
    public TimeSpan? UnreachableFor(Incarnation incarnation) => _observed.TryGetValue(incarnation.Id, out var seen) && seen.UnreachableAt is { } since ? _last - since : null;

    private readonly record struct Observation(long Heartbeat, IncarnationState State, TimeSpan HeartbeatAt,
        TimeSpan StateAt, TimeSpan? UnreachableAt, bool IsExpected = false, bool HasHeartbeat = false);
}
