using System.Runtime.InteropServices;

namespace ActorCluster.Entities;

/// <summary>
/// This node's calls that are waiting for a reply. It determines which are due for a retry and which have timed out;
/// the caller supplies the time. Thread-safe.
/// </summary>
/// <param name="perTargetMax">The maximum number of pending calls to one target.</param>
/// <param name="max">The maximum number of pending calls in total.</param>
internal sealed class CallTable(int perTargetMax, int max)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<long, PendingCall> _calls = [];
    private readonly Dictionary<string, int> _pendingByTarget = new(StringComparer.Ordinal);
    private long _lastNumber = Random.Shared.NextInt64(long.MaxValue / 2);
    private bool _isClosed;

    /// <summary>
    /// Whether the table accepts no more calls, because the node is stopping and no reply would arrive.
    /// <see cref="TryAdd"/> checks this under the lock that <see cref="Close"/> takes, so no call can be added after
    /// the pending ones were failed.
    /// </summary>
    public bool IsClosed
    {
        get
        {
            lock (_lock)
                return _isClosed;
        }
    }

    public int Count
    {
        get
        {
            lock (_lock)
                return _calls.Count;
        }
    }

    /// <summary>The number of pending calls that were made for clients.</summary>
    public int ClientCallCount { get; private set; }

    /// <summary>
    /// Returns a new call number. Each node begins at a random one, so that an entity does not take a retry through
    /// another node for a duplicate of the same call.
    /// </summary>
    public long NextNumber() => Interlocked.Increment(ref _lastNumber);

    /// <summary>
    /// Adds a call. Returns false if the table is closed, or too many calls are pending for the target or in total.
    /// </summary>
    public bool TryAdd(PendingCall call)
    {
        lock (_lock)
        {
            if (_isClosed || _calls.Count >= max)
                return false;
            ref var waiting = ref CollectionsMarshal.GetValueRefOrAddDefault(_pendingByTarget, call.Target, out _);
            if (waiting >= perTargetMax)
                return false;
            waiting++;
            if (call.IsFromClient)
                ClientCallCount++;
            _calls.Add(call.Number, call);
            return true;
        }
    }

    /// <summary>Returns the pending call with this number; null if there is none.</summary>
    public PendingCall? Find(long number)
    {
        lock (_lock)
            return _calls.GetValueOrDefault(number);
    }

    /// <summary>Removes and returns a call; null if it has already completed or timed out.</summary>
    public PendingCall? Remove(long number)
    {
        lock (_lock)
            return RemoveUnderLock(number);
    }

    /// <summary>
    /// Returns the calls to retry (<c>Again</c>), the oldest first, and the calls that have timed out (<c>Over</c>).
    /// The calls that have timed out are removed from the table.
    /// </summary>
    public (List<PendingCall> Again, List<PendingCall> Over) CollectDue(long nowMs)
    {
        List<PendingCall> toRetry = [];
        List<PendingCall> timedOut = [];
        lock (_lock)
        {
            foreach (var call in _calls.Values)
            {
                if (call.GiveUpAtMs <= nowMs)
                    timedOut.Add(call);
                else if (!call.IsHeld && (call.RetryAtMs <= nowMs || call.Via is { IsGone: true }))
                    toRetry.Add(call);
            }
            foreach (var call in timedOut)
                RemoveUnderLock(call.Number);
        }
        toRetry.Sort((a, b) => a.Number.CompareTo(b.Number));
        return (toRetry, timedOut);
    }

    /// <summary>Stops accepting calls, and removes and returns the pending ones.</summary>
    public List<PendingCall> Close()
    {
        lock (_lock)
        {
            _isClosed = true;
            var left = _calls.Values.ToList();
            foreach (var call in left)
                RemoveUnderLock(call.Number);
            return left;
        }
    }

    /// <summary>Returns whether a command to the entity with this key is still waiting for its reply.</summary>
    public bool IsWaiting(string key, CommandId id)
    {
        lock (_lock)
            return _calls.Values.Any(c => c.Message is EntityCall call && call.Id == id && call.Key == key);
    }

    private PendingCall? RemoveUnderLock(long number)
    {
        if (!_calls.Remove(number, out var call))
            return null;
        if (call.IsFromClient)
            ClientCallCount--;
        ref var waiting = ref CollectionsMarshal.GetValueRefOrNullRef(_pendingByTarget, call.Target);
        if (--waiting == 0)
            _pendingByTarget.Remove(call.Target);
        return call;
    }
}
