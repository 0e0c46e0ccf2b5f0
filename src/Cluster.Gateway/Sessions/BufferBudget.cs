namespace ActorCluster.Gateway;

/// <summary>
/// Bounds the bytes that a node buffers for all its clients, by dropping the connections that hold most. A client
/// that reads its frames and finishes its own holds next to nothing. Thread-safe.
/// </summary>
/// <remarks>
/// A user could reconnect and fill the budget again, faster than the runtime frees memory. So a user who holds more
/// than half of it loses every connection that holds bytes, and gets no new one for <see cref="Pause"/>.
/// </remarks>
/// <param name="bytesMax">The limit.</param>
/// <param name="onDropped">Is told how many connections one round has dropped.</param>
/// <param name="time">The clock of the pause.</param>
internal sealed class BufferBudget(long bytesMax, Action<int> onDropped, TimeProvider time)
{
    public const string PauseMessage =
        "This user's connections have filled the node's buffers (Cluster:Limits:BufferedMegabytes); try again shortly.";

    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly HashSet<BufferShare> _shares = [];
    private readonly Dictionary<string, UserBuffers> _users = [];
    private readonly Dictionary<string, long> _pausedAt = [];
    private long _bytes;
    private int _isDropping;

    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>Begins to count for a connection, which must release its share when it ends.</summary>
    /// <param name="user">Whose connection it is.</param>
    /// <param name="abort">Ends the connection at once, so that its client reconnects.</param>
    public BufferShare NewShare(string user, Action abort)
    {
        lock (_lock)
        {
            if (!_users.TryGetValue(user, out var buffers))
                _users[user] = buffers = new UserBuffers(user);
            buffers.Connections++;
            var share = new BufferShare(this, buffers, abort);
            _shares.Add(share);
            return share;
        }
    }

    public void Remove(BufferShare share)
    {
        lock (_lock)
        {
            if (_shares.Remove(share) && --share.User.Connections == 0)
                _users.Remove(share.User.Name);
        }
    }

    public bool IsPaused(string user)
    {
        lock (_lock)
            return _pausedAt.TryGetValue(user, out var at) && time.GetElapsedTime(at) < Pause;
    }

    public void Add(UserBuffers user, long bytes)
    {
        var (all, own) = (Interlocked.Add(ref _bytes, bytes), user.Add(bytes));

        // On another thread, because the caller may hold its session's lock.
        if ((all > bytesMax || own > bytesMax / 2) && Interlocked.Exchange(ref _isDropping, 1) == 0)
            ThreadPool.UnsafeQueueUserWorkItem(static budget => budget.DropLargest(), this, preferLocal: true);
    }

    /// <summary>Frees at least a quarter of a full budget, so that rounds are rare.</summary>
    private void DropLargest()
    {
        List<BufferShare> holders;
        lock (_lock)
            holders = [.. _shares.Where(share => share.Bytes > 0).OrderByDescending(share => share.Bytes)];
        var greedy = holders.Select(share => share.User).FirstOrDefault(user => user.Bytes > bytesMax / 2);
        if (greedy is not null)
            BeginPause(greedy.Name);

        var bytesKept = Bytes > bytesMax ? bytesMax / 4 * 3 : bytesMax;
        var dropped = 0;
        foreach (var share in holders.OrderByDescending(share => share.User == greedy))
        {
            if (share.User != greedy && Bytes <= bytesKept)
                break;
            share.Drop();
            dropped++;
        }

        Volatile.Write(ref _isDropping, 0);
        if (dropped > 0)
            onDropped(dropped);
    }

    private void BeginPause(string user)
    {
        lock (_lock)
        {
            foreach (var over in _pausedAt.Keys.Where(name => !IsPaused(name)).ToList())
                _pausedAt.Remove(over);
            _pausedAt[user] = time.GetTimestamp();
        }
    }
}
