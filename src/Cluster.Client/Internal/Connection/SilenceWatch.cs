namespace ActorCluster.Client;

/// <summary>
/// Enforces <see cref="ClusterClientOptions.SilenceLimit"/> on .NET 8 and in browsers, whose WebSocket cannot wait for
/// a pong. After a third of the limit without a frame it sends the <c>ping</c> command, and after the whole limit it
/// aborts the connection.
/// </summary>
internal sealed class SilenceWatch : IDisposable
{
    private const int ChecksPerLimit = 6;

    private readonly ClientConnection _connection;
    private readonly TimeSpan _limit;
    private readonly Action _ping;
    private readonly ITimer _timer;
    private int _readCountAtLastCheck;
    private int _silentChecks;

    public SilenceWatch(ClientConnection connection, ClusterClientOptions options, Action ping)
    {
        _connection = connection;
        _limit = options.SilenceLimit;
        _ping = ping;
        _timer = options.Time.CreateTimer(_ => Check(), null, _limit / ChecksPerLimit, _limit / ChecksPerLimit);
    }

    public void Dispose() => _timer.Dispose();

    // Silence is measured in checks, not in elapsed time. After a pause of this process, the elapsed time could exceed
    // the limit although frames are waiting in the socket. Counting checks leaves time to read those frames.
    private void Check()
    {
        var reads = _connection.ReadCount;
        if (Interlocked.Exchange(ref _readCountAtLastCheck, reads) != reads || !_connection.IsReading)
        {
            Volatile.Write(ref _silentChecks, 0);
            return;
        }
        var silentChecks = Interlocked.Increment(ref _silentChecks);
        if (silentChecks == ChecksPerLimit / 3)
            _ping();
        else if (silentChecks == ChecksPerLimit)
            _connection.AbortWithReason($"The server was silent for the SilenceLimit of {_limit}.");
    }
}
