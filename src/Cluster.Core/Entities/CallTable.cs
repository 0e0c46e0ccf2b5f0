using System.Runtime.InteropServices;

namespace ActorCluster.Entities;

/// <summary>
/// The calls of this node that are not answered yet: what is sent again, and what is given up. Knows no clock; thread-safe.
/// </summary>
internal sealed class CallTable(int perTargetMax, int max)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<long, PendingCall> _calls = [];
    private readonly Dictionary<string, int> _targets = new(StringComparer.Ordinal);
    private long _number;
    private bool _isClosed;

    /// <summary>Nobody would answer any more. Under the lock of <see cref="TryAdd"/>, so that no call is left behind.</summary>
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

    /// <summary>How many of them clients wait for.</summary>
    public int OfClients { get; private set; }

    /// <summary>A number that no other call has.</summary>
    public long NextNumber() => Interlocked.Increment(ref _number);

    /// <summary>Takes a call in. False where too much waits already, for its target or in all.</summary>
    public bool TryAdd(PendingCall call)
    {
        lock (_lock)
        {
            if (_isClosed || _calls.Count >= max)
                return false;
            ref var waiting = ref CollectionsMarshal.GetValueRefOrAddDefault(_targets, call.Target, out _);
            if (waiting >= perTargetMax)
                return false;
            waiting++;
            if (call.IsOfAClient)
                OfClients++;
            _calls.Add(call.Number, call);
            return true;
        }
    }

    /// <summary>The call of this number, if it still waits.</summary>
    public PendingCall? Find(long number)
    {
        lock (_lock)
            return _calls.GetValueOrDefault(number);
    }

    /// <summary>Takes a call out; null where it was answered or given up before.</summary>
    public PendingCall? Remove(long number)
    {
        lock (_lock)
            return Forget(number);
    }

    /// <summary>Calls to be sent again, the oldest first, and those that waited for too long, which are taken out.</summary>
    public (List<PendingCall> Again, List<PendingCall> Over) Due(long nowMs)
    {
        List<PendingCall> again = [],
            over = [];
        lock (_lock)
        {
            foreach (var call in _calls.Values)
            {
                if (call.GiveUpAtMs <= nowMs)
                    over.Add(call);
                else if (!call.IsHeld && (call.AgainAtMs <= nowMs || call.Via is { IsGone: true }))
                    again.Add(call);
            }
            foreach (var call in over)
                Forget(call.Number);
        }
        again.Sort((a, b) => a.Number.CompareTo(b.Number));
        return (again, over);
    }

    /// <summary>Takes no more calls, and returns those that wait.</summary>
    public List<PendingCall> Close()
    {
        lock (_lock)
        {
            _isClosed = true;
            var left = _calls.Values.ToList();
            foreach (var call in left)
                Forget(call.Number);
            return left;
        }
    }

    /// <summary>Whether this command still waits for its answer.</summary>
    public bool IsWaiting(string key, CommandId id)
    {
        lock (_lock)
            return _calls.Values.Any(c => c.Message is EntityCall call && call.Id == id && call.Key == key);
    }

    private PendingCall? Forget(long number)
    {
        if (!_calls.Remove(number, out var call))
            return null;
        if (call.IsOfAClient)
            OfClients--;
        ref var waiting = ref CollectionsMarshal.GetValueRefOrNullRef(_targets, call.Target);
        if (--waiting == 0)
            _targets.Remove(call.Target);
        return call;
    }
}
