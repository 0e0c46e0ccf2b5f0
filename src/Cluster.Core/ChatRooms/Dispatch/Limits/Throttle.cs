namespace ActorCluster.Commands;

/// <summary>
/// A leaky bucket that spaces out work. Each operation is charged a duration, and this debt shrinks as time passes. The
/// next operation must wait while the debt exceeds <paramref name="credit"/>. Not thread-safe.
/// </summary>
internal sealed class Throttle(TimeSpan credit)
{
    /// <summary>The time at which the debt reaches zero.</summary>
    private TimeSpan _paidAt;

    /// <summary>Returns how long the next operation must wait; zero or less if it may begin.</summary>
    public TimeSpan WaitAt(TimeSpan now) => _paidAt - credit - now;

    public bool IsPaid(TimeSpan now) => _paidAt <= now;

    public void Charge(TimeSpan cost, TimeSpan now) => _paidAt = (IsPaid(now) ? now : _paidAt) + cost;
}
