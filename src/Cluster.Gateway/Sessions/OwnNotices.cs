namespace ActorCluster.Gateway;

/// <summary>Counts the notices "your rooms have changed" that a connection has caused itself, and need not be told of. Thread-safe.</summary>
/// <remarks>Notices are all alike. If another's is dropped in place of the connection's own, the own one is passed on later.</remarks>
internal sealed class OwnNotices
{
    /// <summary>A notice may get lost.</summary>
    private static readonly TimeSpan s_comesWithin = TimeSpan.FromSeconds(2);

    private int _expected;
    private TimeSpan _until;

    public void Expect(TimeSpan now)
    {
        lock (this)
        {
            _expected = now < _until ? _expected + 1 : 1;
            _until = now + s_comesWithin;
        }
    }

    /// <summary>Counts one off. False if none was expected.</summary>
    public bool TryTake(TimeSpan now)
    {
        lock (this)
        {
            if (_expected == 0 || now >= _until)
                return false;
            _expected--;
            return true;
        }
    }

    /// <summary>A command has caused none after all. True if another's notice was dropped in its place.</summary>
    public bool Cancel(TimeSpan now)
    {
        lock (this)
            return now < _until && !TryTake(now);
    }
}
