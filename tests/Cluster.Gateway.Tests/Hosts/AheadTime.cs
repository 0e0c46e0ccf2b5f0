namespace ActorCluster.Gateway.Tests.Hosts;

/// <summary>The system's time, which a test may put forward.</summary>
internal sealed class AheadTime : TimeProvider
{
    private long _ahead;

    public void Advance(TimeSpan by) => Interlocked.Add(ref _ahead, by.Ticks);

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() =>
        Environment.TickCount64 * TimeSpan.TicksPerMillisecond + Volatile.Read(ref _ahead);

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + TimeSpan.FromTicks(Volatile.Read(ref _ahead));
}
