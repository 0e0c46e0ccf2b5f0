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
    private TimeSpan _lastObservedAt;
    private TimeSpan _recoveredAt = TimeSpan.MinValue / 2;

    /// <summary>The time since an unreachable incarnation last became reachable again.</summary>
    public TimeSpan SinceLastRecovery => _lastObservedAt - _recoveredAt;

    /// <summary>Records a snapshot that was just read.</summary>
    /// <param name="snapshot">The membership table.</param>
    /// <param name="isReachable">The result of this node's failure detector, which monitors only members.</param>
    /// <param name="now">Elapsed time.</param>
    public void Observe(MembershipSnapshot snapshot, Func<Incarnation, bool> isReachable, TimeSpan now)
    {
        if (now - _lastObservedAt > GapMax)
            _observed.Clear();
        _lastObservedAt = now;
        foreach (var removedId in _observed.Keys.Except(snapshot.Incarnations.Select(row => row.Id)).ToList())
            _observed.Remove(removedId);
        foreach (var incarnation in snapshot.Incarnations)
        {
            if (!_observed.TryGetValue(incarnation.Id, out var observation))
                observation = new Observation(incarnation.Heartbeat, incarnation.State, now, now, null);
            var reachable = isReachable(incarnation);
            if (reachable && observation.UnreachableAt is not null)
                _recoveredAt = now;
            _observed[incarnation.Id] = new Observation(
                incarnation.Heartbeat,
                incarnation.State,
                HeartbeatAt: incarnation.Heartbeat == observation.Heartbeat ? observation.HeartbeatAt : now,
                StateAt: incarnation.State == observation.State ? observation.StateAt : now,
                UnreachableAt: reachable ? null : observation.UnreachableAt ?? now,
                IsExpected: !reachable && observation.IsExpected,
                HasHeartbeat: observation.HasHeartbeat || incarnation.Heartbeat != observation.Heartbeat
            );
        }
    }

    /// <summary>
    /// Restarts the time for which an incarnation has been unreachable, because a relayed connection to it was found.
    /// This works only once until the incarnation is reachable again, so that relayed links which deliver nothing
    /// cannot postpone downing forever.
    /// </summary>
    public void ExpectRecovery(long incarnationId)
    {
        if (
            _observed.TryGetValue(incarnationId, out var observation)
            && observation is { UnreachableAt: not null, IsExpected: false }
        )
            _observed[incarnationId] = observation with { UnreachableAt = _lastObservedAt, IsExpected = true };
    }

    /// <summary>
    /// Whether the incarnation's heartbeat has changed while this node observed it, which proves that it writes to this
    /// database.
    /// </summary>
    public bool HasHeartbeat(Incarnation incarnation) =>
        _observed.TryGetValue(incarnation.Id, out var observation) && observation.HasHeartbeat;

    /// <summary>Returns the time since the incarnation's heartbeat last changed.</summary>
    public TimeSpan SilentFor(Incarnation incarnation) =>
        _observed.TryGetValue(incarnation.Id, out var observation)
            ? _lastObservedAt - observation.HeartbeatAt
            : TimeSpan.Zero;

    /// <summary>Returns the time since the incarnation entered its current state.</summary>
    public TimeSpan InStateFor(Incarnation incarnation) =>
        _observed.TryGetValue(incarnation.Id, out var observation)
            ? _lastObservedAt - observation.StateAt
            : TimeSpan.Zero;

    /// <summary>Returns the time since the incarnation became unreachable; null while it is reachable.</summary>
    public TimeSpan? UnreachableFor(Incarnation incarnation) =>
        _observed.TryGetValue(incarnation.Id, out var observation) && observation.UnreachableAt is { } since
            ? _lastObservedAt - since
            : null;

    /// <summary>What this node has observed of one incarnation.</summary>
    /// <param name="Heartbeat">The last value of its database heartbeat.</param>
    /// <param name="State">Its last state.</param>
    /// <param name="HeartbeatAt">When that heartbeat value was first seen.</param>
    /// <param name="StateAt">When that state was first seen.</param>
    /// <param name="UnreachableAt">When it became unreachable; null while it is reachable.</param>
    /// <param name="IsExpected">
    /// Whether <see cref="ExpectRecovery"/> has been applied since it became unreachable.
    /// </param>
    /// <param name="HasHeartbeat">Whether its heartbeat has changed while it was observed.</param>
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
