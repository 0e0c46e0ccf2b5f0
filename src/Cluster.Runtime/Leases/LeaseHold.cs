using System.Diagnostics;
using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>A lease that this actor system holds.</summary>
/// <param name="Lease">The lease's name, owner and timeouts.</param>
/// <param name="Token">The fencing token of this acquisition.</param>
/// <param name="AskedAt">
/// The timestamp from just before the last renewal was sent. The database counts from a later moment.
/// </param>
/// <param name="Lock">The lock that showed, at that renewal, that this process is running.</param>
/// <param name="Lost">Called once if the lease ends without having been released.</param>
internal sealed record LeaseHold(
    LeaseSettings Lease,
    long Token,
    long AskedAt,
    LivenessLock Lock,
    Action<Exception?>? Lost
)
{
    /// <summary>Whether the lease should be renewed now.</summary>
    public bool IsDue => Stopwatch.GetElapsedTime(AskedAt) >= Times.HeartbeatInterval;

    /// <summary>
    /// Whether the lease is certainly still held. It expires here one heartbeat interval before another owner can
    /// acquire it.
    /// </summary>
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
