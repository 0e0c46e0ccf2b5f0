using System.Diagnostics;
using Akka.Coordination;

namespace ActorCluster.Leases;

/// <summary>A lease that this actor system holds.</summary>
/// <param name="Lease">The lease's name, owner and timeouts.</param>
/// <param name="Token">The fencing token of this acquisition.</param>
/// <param name="RenewedAt">
/// The <see cref="Stopwatch"/> timestamp from just before the last renewal was sent. The database counts the lease's
/// duration from a later moment, so the lease expires here first.
/// </param>
/// <param name="Lock">
/// The liveness lock that this process held at that renewal. It shows other processes that this one is running.
/// </param>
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
    /// Returns how long after its last renewal a lease stays valid on PostgreSQL if the holder's liveness lock is free.
    /// A free lock does not end the lease at once, because a running process loses the lock too when its database
    /// session breaks.
    /// </summary>
    public static TimeSpan DurationWithoutLock(TimeoutSettings times) =>
        TimeSpan.FromTicks(Math.Min(3 * times.HeartbeatInterval.Ticks, times.HeartbeatTimeout.Ticks));
}
