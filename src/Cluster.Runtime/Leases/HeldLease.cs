using System.Diagnostics;
using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>A lease that this actor system holds.</summary>
/// <param name="Lease">The lease's name, owner and timeouts.</param>
/// <param name="Token">The fencing token of this acquisition.</param>
/// <param name="RenewedAt">
/// The timestamp from just before the last renewal was sent. The database counts from a later moment.
/// </param>
/// <param name="Lock">The lock that showed, at that renewal, that this process is running.</param>
/// <param name="OnLost">Called once if the lease ends without having been released.</param>
internal sealed record HeldLease(
    LeaseSettings Lease,
    long Token,
    long RenewedAt,
    LivenessLock Lock,
    Action<Exception?>? OnLost
)
{
    /// <summary>Whether the lease should be renewed now.</summary>
    public bool IsRenewalDue => Stopwatch.GetElapsedTime(RenewedAt) >= Times.HeartbeatInterval;

    /// <summary>
    /// Whether the lease is certainly still held. It expires here one heartbeat interval before another owner can
    /// acquire it.
    /// </summary>
    public bool IsValid =>
        Stopwatch.GetElapsedTime(RenewedAt)
        < (Lock.IsHeld ? Times.HeartbeatTimeout : DurationWithoutLock(Times)) - Times.HeartbeatInterval;

    private TimeoutSettings Times => Lease.TimeoutSettings;

    /// <summary>
    /// How long a row outlasts its holder's lock on PostgreSQL, where a running process may lose the lock with its
    /// session.
    /// </summary>
    public static TimeSpan DurationWithoutLock(TimeoutSettings times) =>
        TimeSpan.FromTicks(Math.Min(3 * times.HeartbeatInterval.Ticks, times.HeartbeatTimeout.Ticks));
}
