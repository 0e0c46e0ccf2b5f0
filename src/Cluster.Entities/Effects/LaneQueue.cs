using ActorCluster.Entities;

namespace ActorCluster.Effects;

/// <summary>
/// Schedules the lanes that may have work on this node. A lane has one step at a time, and receivers take turns, so
/// that a slow one does not hold up the others. Thread-safe.
/// </summary>
/// <param name="step">Handles a lane's first row, and returns whether it has more. It must not throw.</param>
internal sealed class LaneQueue(Func<string, Task<bool>> step)
{
    /// <summary>It is well below the limit of a node's calls to one entity, which direct callers need too.</summary>
    public const int RunningPerReceiverMax = 128;

    public const int RunningMax = 1_024;

    /// <summary>Further lanes are not queued. The sweep finds them in the database later.</summary>
    private const int LanesMax = 100_000;

    private const int QueuedPerReceiverMax = 10_000;

    private readonly Lock _lock = new();

    /// <summary>The queued and running lanes, each with whether it was woken since its step began.</summary>
    private readonly Dictionary<string, bool> _lanes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Receiver> _receivers = new(StringComparer.Ordinal);
    private readonly Queue<Receiver> _ready = new();
    private int _running;

    public void Wake(string lane)
    {
        lock (_lock)
        {
            if (_lanes.ContainsKey(lane))
            {
                _lanes[lane] = true;
                return;
            }

            var name = EffectAddress.ReceiverIn(lane);
            var receiver = _receivers.GetValueOrDefault(name) ?? new Receiver(name);
            if (_lanes.Count >= LanesMax || receiver.Queued.Count >= QueuedPerReceiverMax)
                return;
            _receivers[name] = receiver;
            _lanes[lane] = true;
            receiver.Queued.Enqueue(lane);
            StartSteps(receiver);
        }
    }

    private void StartSteps(Receiver changed)
    {
        MarkIfReady(changed);
        while (_running < RunningMax && _ready.TryDequeue(out var receiver))
        {
            var lane = receiver.Queued.Dequeue();
            _lanes[lane] = false;
            _running++;
            receiver.Running++;
            receiver.IsReady = false;
            MarkIfReady(receiver);
            ThreadPool.UnsafeQueueUserWorkItem(
                static work => _ = work.Queue.RunAsync(work.lane, work.receiver),
                (Queue: this, lane, receiver),
                preferLocal: false
            );
        }
    }

    private void MarkIfReady(Receiver receiver)
    {
        if (receiver is not { IsReady: false, Queued.Count: > 0, Running: < RunningPerReceiverMax })
            return;
        receiver.IsReady = true;
        _ready.Enqueue(receiver);
    }

    private async Task RunAsync(string lane, Receiver receiver)
    {
        var hasMore = await step(lane).ConfigureAwait(false);
        lock (_lock)
        {
            _running--;
            receiver.Running--;
            if (hasMore || _lanes[lane])
                receiver.Queued.Enqueue(lane);
            else
                _lanes.Remove(lane);
            if (receiver is { Running: 0, Queued.Count: 0 })
                _receivers.Remove(receiver.Name);
            StartSteps(receiver);
        }
    }

    private sealed class Receiver(string name)
    {
        public string Name => name;

        public Queue<string> Queued { get; } = new();

        public int Running { get; set; }

        public bool IsReady { get; set; }
    }
}
