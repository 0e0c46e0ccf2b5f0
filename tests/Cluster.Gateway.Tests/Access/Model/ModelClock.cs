namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// The node's clock. Elapsed time stands still unless the run advances it, so no timeout decides an outcome by chance.
/// Timers are real.
/// </summary>
internal sealed class ModelClock : TimeProvider
{
    /// <summary>Missed messages are reported 5 s after their time, which has then passed at once.</summary>
    private static readonly TimeSpan s_behind = TimeSpan.FromSeconds(10);

    private long _elapsed = TimeSpan.TicksPerHour;
    private long _stoppedAt;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Volatile.Read(ref _elapsed);

    public override DateTimeOffset GetUtcNow() =>
        Volatile.Read(ref _stoppedAt) is > 0 and var ticks
            ? new DateTimeOffset(ticks, TimeSpan.Zero)
            : base.GetUtcNow() - s_behind;

    public void Advance(TimeSpan by) => Interlocked.Add(ref _elapsed, by.Ticks);

    /// <summary>
    /// Rows get the system's time, so the date stops exactly one retention ahead: all rows so far expire, and no later
    /// one.
    /// </summary>
    public void ExpireAll(TimeSpan retention) =>
        Volatile.Write(ref _stoppedAt, (base.GetUtcNow() + retention).UtcTicks);
}
