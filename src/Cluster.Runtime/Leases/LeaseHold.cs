using System.Diagnostics;
using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>A lease that this system holds.</summary>
/// <param name="Lease">Which, and for whom.</param>
/// <param name="Token">Of this holding.</param>
/// <param name="AskedAt">Before the statement that renewed it last: the store counts from later.</param>
/// <param name="Lock">The lock that showed at that time that this process is running.</param>
/// <param name="Lost">Told once if it ends without having been given back.</param>
internal sealed record LeaseHold(
    LeaseSettings Lease,
    long Token,
    long AskedAt,
    LivenessLock Lock,
    Action<Exception?>? Lost
)
{
    public bool IsDue => Stopwatch.GetElapsedTime(AskedAt) >= Times.HeartbeatInterval;

    /// <summary>It ends here one interval before anybody else can have it.</summary>
    public bool IsSure =>
        Stopwatch.GetElapsedTime(AskedAt)
        < (Lock.IsHeld ? Times.HeartbeatTimeout : WithoutLock(Times)) - Times.HeartbeatInterval;

    private TimeoutSettings Times => Lease.TimeoutSettings;

    /// <summary>
    /// How long a row outlasts its holder's lock on PostgreSQL, where a running process may lose the lock with its
    /// session.
    /// </summary>
    public static TimeSpan WithoutLock(TimeoutSettings times) =>
        TimeSpan.FromTicks(Math.Min(3 * times.HeartbeatInterval.Ticks, times.HeartbeatTimeout.Ticks));
}
