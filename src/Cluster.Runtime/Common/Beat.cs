namespace ActorCluster.Common;

/// <summary>Lets the periodic tasks of a process wake at the same moments. On an idle node, waking costs more than their work.</summary>
internal static class Beat
{
    /// <summary>Nodes that share a machine and a SQLite file must not all wake at once.</summary>
    private static readonly int s_offsetMs = Random.Shared.Next(1_000);

    /// <summary>The time until the next multiple of a period: above zero, and at most the period.</summary>
    public static TimeSpan Until(TimeSpan period) => Until(period, Environment.TickCount64 + s_offsetMs); // The clock of .NET's timers.

    /// <inheritdoc cref="Until(TimeSpan)" />
    public static TimeSpan Until(TimeSpan period, long nowMs)
    {
        var periodMs = Math.Max(1, (long)period.TotalMilliseconds);
        return TimeSpan.FromMilliseconds(periodMs - (nowMs % periodMs));
    }
}
