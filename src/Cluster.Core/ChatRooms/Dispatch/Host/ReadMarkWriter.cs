using System.Runtime.InteropServices;
using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Stores this node's read positions in batches. A read position (<i>mark</i>) says up to which event a user has read a
/// room. Pending positions share one statement, with one row for each user and room.
/// </summary>
/// <remarks>
/// Thread-safe. A position is acknowledged only after its commit, so a client resends what a crash has lost. On a busy
/// node, positions from WebSockets are delayed for a moment to form larger batches. Other callers are never delayed,
/// because they may be sending one call at a time.
/// </remarks>
/// <param name="write">Commits read positions. It returns false if the database is unavailable.</param>
/// <param name="time">The clock for the pauses between commits.</param>
internal sealed class ReadMarkWriter(Func<IReadOnlyList<ReadPositionUpdate>, Task<bool>> write, TimeProvider time)
{
    public const int MarksPerCommit = 1_000;

    /// <summary>
    /// This many pending updates for one user and room are a <i>backlog</i>, which flushes the batch early. A client
    /// may have only 128 commands without a reply, and each pending update is one of them.
    /// </summary>
    public const int BacklogSize = 32;

    /// <summary>The number of commits in quick succession after which batches are delayed.</summary>
    public const int CommitBurst = 10;

    /// <summary>
    /// The number of early flushes that backlogs may cause in quick succession. After that, they cause at most one
    /// every <see cref="s_backlogFlushInterval"/>.
    /// </summary>
    public const int BacklogFlushBurst = 10;

    /// <summary>The interval between commits on a busy node, once <see cref="CommitBurst"/> is used up.</summary>
    public static readonly TimeSpan BatchDelay = TimeSpan.FromMilliseconds(200);

    /// <summary>The maximum size of the pending batch, which is reached only while the database hangs.</summary>
    private const int WaitingMax = 100_000;

    private static readonly TimeSpan s_backlogFlushInterval = TimeSpan.FromMilliseconds(100);

    private readonly Lock _lock = new();
    private readonly Throttle _backlogThrottle = new((BacklogFlushBurst - 1) * s_backlogFlushInterval);
    private readonly Throttle _commitThrottle = new((CommitBurst - 1) * BatchDelay);
    private Batch? _waiting;
    private Batch? _writing;

    /// <summary>Raised with the positions of a commit, before their callers' tasks complete.</summary>
    public event Action<IReadOnlyList<ReadPositionUpdate>>? Committed;

    /// <summary>Stores a read position. Returns false if the database is unavailable.</summary>
    public Task<bool> WriteAsync(ReadPositionUpdate mark)
    {
        Batch batch;
        bool isFirst;
        lock (_lock)
        {
            isFirst = _waiting is null && _writing is null;
            batch = _waiting ??= new Batch();
            if (batch.Marks.Count >= WaitingMax)
                return Task.FromResult(false);
            ref var entry = ref CollectionsMarshal.GetValueRefOrAddDefault(
                batch.Marks,
                (mark.User, mark.Room),
                out var exists
            );
            entry = (exists && entry.Mark.Seq >= mark.Seq ? entry.Mark : mark, entry.Count + 1);
            // Only a position from a WebSocket has an origin, and may be delayed.
            if (mark.Origin is null)
                batch.IsUrgent.TrySetResult();
            else if (entry.Count >= BacklogSize)
                FlushForBacklog(batch);
        }

        // The caller's execution context must not flow into a loop that also writes other callers' positions.
        if (isFirst)
            ThreadPool.UnsafeQueueUserWorkItem(first => _ = RunAsync(first), batch, preferLocal: false);
        return batch.Done.Task;
    }

    /// <summary>Writes the pending batch at once, for a node that is stopping. Never throws.</summary>
    public async Task FlushAsync()
    {
        Task? last;
        lock (_lock)
        {
            _waiting?.IsUrgent.TrySetResult();
            last = (_waiting ?? _writing)?.Done.Task;
        }

        if (last is not null)
            await last.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>
    /// Flushes a batch early for a client's backlog. This is throttled, so that a client in a loop cannot drive the
    /// node's commit rate. The caller holds the lock.
    /// </summary>
    private void FlushForBacklog(Batch batch)
    {
        var now = time.GetElapsedTime(0);
        if (_backlogThrottle.WaitAt(now) <= TimeSpan.Zero && batch.IsUrgent.TrySetResult())
            _backlogThrottle.Charge(s_backlogFlushInterval, now);
    }

    private async Task RunAsync(Batch? batch)
    {
        while (batch is not null)
        {
            await DelayAsync(batch).ConfigureAwait(false);
            lock (_lock)
            {
                _writing = batch;
                _waiting = null;
            }

            await CommitAsync(batch).ConfigureAwait(false);
            lock (_lock)
            {
                _writing = null;
                batch = _waiting;
            }
        }
    }

    private async Task DelayAsync(Batch batch)
    {
        var urgent = batch.IsUrgent.Task;
        if (_commitThrottle.WaitAt(time.GetElapsedTime(0)) is { Ticks: > 0 } pause && !urgent.IsCompleted)
            await Task.WhenAny(urgent, Task.Delay(pause, time)).ConfigureAwait(false);
        if (!urgent.IsCompleted)
            _commitThrottle.Charge(BatchDelay, time.GetElapsedTime(0));
    }

    private async Task CommitAsync(Batch batch)
    {
        try
        {
            var isWritten = true;
            foreach (var marks in batch.Marks.Values.Select(entry => entry.Mark).Chunk(MarksPerCommit))
            {
                isWritten = await write(marks).ConfigureAwait(false);
                if (!isWritten)
                    break;
                Committed?.Invoke(marks);
            }

            batch.Done.SetResult(isWritten);
        }
        catch (Exception cause)
        {
            batch.Done.SetException(cause);
        }
    }

    private sealed class Batch
    {
        /// <summary>The highest position of each user and room, and the number of updates that it replaces.</summary>
        public Dictionary<(string User, string Room), (ReadPositionUpdate Mark, int Count)> Marks { get; } = [];

        /// <summary>Completes when the batch must be written without further delay.</summary>
        public TaskCompletionSource IsUrgent { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource<bool> Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
