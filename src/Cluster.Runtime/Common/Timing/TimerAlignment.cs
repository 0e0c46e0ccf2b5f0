namespace ActorCluster.Common;

/// <summary>
/// Aligns the periodic timers of a process so that they fire at the same moments. On an idle node, waking up costs more
/// than the timers' work.
/// </summary>
internal static class TimerAlignment
{
    /// <summary>
    /// A random offset, because nodes that share a machine and a SQLite file must not all wake at once.
    /// </summary>
    private static readonly int s_offsetMs = Random.Shared.Next(1_000);

    /// <summary>Returns the time until the next multiple of a period: above zero, and at most the period.</summary>
    /// <remarks>It uses <see cref="Environment.TickCount64"/>, which is the clock of .NET's timers.</remarks>
    public static TimeSpan UntilNextTick(TimeSpan period) =>
        UntilNextTick(period, Environment.TickCount64 + s_offsetMs);

    /// <inheritdoc cref="UntilNextTick(TimeSpan)" />
    public static TimeSpan UntilNextTick(TimeSpan period, long nowMs)
    {
        var periodMs = Math.Max(1, (long)period.TotalMilliseconds);
        return TimeSpan.FromMilliseconds(periodMs - (nowMs % periodMs));
    }
}
