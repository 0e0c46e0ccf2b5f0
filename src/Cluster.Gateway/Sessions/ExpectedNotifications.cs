namespace ActorCluster.Gateway;

/// <summary>
/// Counts the "room list changed" notifications that a connection's own commands will cause, so that they are not sent
/// back to it. Thread-safe.
/// </summary>
/// <remarks>
/// A notification does not say which change caused it. So a notification about a change from elsewhere, such as another
/// connection, may be dropped in place of the expected one. That is harmless: the connection's own notification then
/// arrives unexpected and is sent, which makes the client reload its whole list.
/// </remarks>
internal sealed class ExpectedNotifications
{
    /// <summary>How long a notification is expected. The wait is limited because a notification may be lost.</summary>
    private static readonly TimeSpan s_expectationTimeout = TimeSpan.FromSeconds(2);

    private int _expected;
    private TimeSpan _expectedUntil;

    public void Expect(TimeSpan now)
    {
        lock (this)
        {
            _expected = now < _expectedUntil ? _expected + 1 : 1;
            _expectedUntil = now + s_expectationTimeout;
        }
    }

    /// <summary>Consumes one expected notification. Returns false if none was expected.</summary>
    public bool TryTake(TimeSpan now)
    {
        lock (this)
        {
            if (_expected == 0 || now >= _expectedUntil)
                return false;
            _expected--;
            return true;
        }
    }

    /// <summary>
    /// Withdraws the expectation for a command that did not change the list. Returns true if a notification from
    /// another source was already dropped in its place.
    /// </summary>
    public bool Cancel(TimeSpan now)
    {
        lock (this)
            return now < _expectedUntil && !TryTake(now);
    }
}
