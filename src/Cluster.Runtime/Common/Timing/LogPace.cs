namespace ActorCluster.Common;

/// <summary>Keeps a failure that repeats for every message from flooding the log. Thread-safe.</summary>
internal sealed class LogPace
{
    private const long EveryMs = 10_000;

    private long _nextAt;

    /// <summary>Returns true at most once in ten seconds.</summary>
    public bool IsDue()
    {
        var now = Environment.TickCount64;
        var due = Volatile.Read(ref _nextAt);
        return now >= due && Interlocked.CompareExchange(ref _nextAt, now + EveryMs, due) == due;
    }
}
