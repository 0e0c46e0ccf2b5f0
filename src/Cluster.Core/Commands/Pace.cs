namespace ActorCluster.Commands;

/// <summary>Spaces out work: each piece costs some time, and the next one waits while more than the credit is unpaid. Not thread-safe.</summary>
internal sealed class Pace(TimeSpan credit)
{
    private TimeSpan _paidAt;

    /// <summary>Zero or less if the next piece may begin.</summary>
    public TimeSpan WaitAt(TimeSpan now) => _paidAt - credit - now;

    public bool IsPaid(TimeSpan now) => _paidAt <= now;

    public void Charge(TimeSpan cost, TimeSpan now) => _paidAt = (IsPaid(now) ? now : _paidAt) + cost;
}
