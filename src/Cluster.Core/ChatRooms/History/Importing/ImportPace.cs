namespace ActorCluster.History;

/// <summary>Slows an import down while others write to the journal. Pure.</summary>
internal sealed class ImportPace
{
    /// <summary>While others write, the import rests this many times as long as a full commit takes.</summary>
    private const int RestFactor = 6;

    private const int SharedEventsMax = 25;

    private static readonly TimeSpan s_quietAfter = TimeSpan.FromSeconds(5);

    private long? _expectedPosition;
    private TimeSpan _quietFrom;
    private bool _isShared;
    private int _rowsSincePause;

    /// <summary>The size of the next commit. On SQLite, live messages wait for it.</summary>
    public int EventsMax => _isShared ? SharedEventsMax : 2_000;

    /// <summary>Returns the pause after a commit.</summary>
    /// <param name="rows">The rows that it has added to the journal.</param>
    /// <param name="position">The journal's last position after it.</param>
    /// <param name="took">How long it took.</param>
    /// <param name="now">The monotonic time.</param>
    public TimeSpan PauseAfter(int rows, long position, TimeSpan took, TimeSpan now)
    {
        if (position > _expectedPosition + rows)
            _quietFrom = now + s_quietAfter;
        _expectedPosition = position;
        _isShared = now < _quietFrom;
        if (!_isShared)
            return TimeSpan.Zero;

        // Small commits share a pause. The reads between them leave the database to others.
        _rowsSincePause += Math.Max(rows, 1);
        if (_rowsSincePause < SharedEventsMax)
            return TimeSpan.Zero;
        _rowsSincePause = 0;
        return RestFactor * took;
    }
}
