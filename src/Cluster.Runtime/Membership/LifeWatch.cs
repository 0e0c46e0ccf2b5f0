namespace ActorCluster.Membership;

/// <summary>For how long this node has seen each life stand still, or not heard it. Counts elapsed time of its own, never a clock on a wall.</summary>
/// <remarks>Not thread-safe. What was seen before this node stood still itself counts for nothing.</remarks>
internal sealed class LifeWatch
{
    /// <summary>Between two looks. Longer, and this node was frozen, or without the store.</summary>
    public static readonly TimeSpan GapMax = TimeSpan.FromSeconds(3);

    private readonly Dictionary<long, Seen> _lives = [];
    private TimeSpan _last;
    private TimeSpan _heardAgainAt = TimeSpan.MinValue / 2;

    /// <summary>Since a life that was not heard is.</summary>
    public TimeSpan HeardAgainFor => _last - _heardAgainAt;

    /// <summary>Takes in what was just read.</summary>
    /// <param name="roster">The rows.</param>
    /// <param name="isHeard">Whether this node's own failure detector hears a life. Whoever is no member yet is not listened to.</param>
    /// <param name="now">Elapsed time.</param>
    public void Saw(Roster roster, Func<Life, bool> isHeard, TimeSpan now)
    {
        if (now - _last > GapMax) _lives.Clear();
        _last = now;
        foreach (var gone in _lives.Keys.Except(roster.Lives.Select(l => l.Id)).ToList()) _lives.Remove(gone);
        foreach (var life in roster.Lives)
        {
            if (!_lives.TryGetValue(life.Id, out var seen)) seen = new Seen(life.Pulse, life.State, now, now, null);
            var hears = isHeard(life);
            if (hears && seen.UnheardAt is not null) _heardAgainAt = now;
            _lives[life.Id] = new Seen(
                life.Pulse, life.State,
                life.Pulse == seen.Pulse ? seen.PulseAt : now,
                life.State == seen.State ? seen.StateAt : now,
                hears ? null : seen.UnheardAt ?? now,
                !hears && seen.IsExpected,
                seen.HasMoved || life.Pulse != seen.Pulse);
        }
    }

    /// <summary>A way to it was found: its silence counts from now. Only once until it is heard, so that ways which carry nothing put off no verdict for ever.</summary>
    public void Expect(long life)
    {
        if (_lives.TryGetValue(life, out var seen) && seen is { UnheardAt: not null, IsExpected: false }) _lives[life] = seen with { UnheardAt = _last, IsExpected = true };
    }

    /// <summary>Its heartbeat has changed while this node watched, so it writes to this very database.</summary>
    public bool HasMoved(Life life) => _lives.TryGetValue(life.Id, out var seen) && seen.HasMoved;

    /// <summary>Since its pulse changed last.</summary>
    public TimeSpan StillFor(Life life) => _lives.TryGetValue(life.Id, out var seen) ? _last - seen.PulseAt : TimeSpan.Zero;

    /// <summary>Since it came into the state that it is in.</summary>
    public TimeSpan InStateFor(Life life) => _lives.TryGetValue(life.Id, out var seen) ? _last - seen.StateAt : TimeSpan.Zero;

    /// <summary>Since it is not heard; null while it is.</summary>
    public TimeSpan? UnheardFor(Life life) => _lives.TryGetValue(life.Id, out var seen) && seen.UnheardAt is { } since ? _last - since : null;

    private readonly record struct Seen(long Pulse, LifeState State, TimeSpan PulseAt,
        TimeSpan StateAt, TimeSpan? UnheardAt, bool IsExpected = false, bool HasMoved = false);
}
