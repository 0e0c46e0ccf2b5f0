using System.Runtime.InteropServices;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Stores this node's read marks. Those that wait share a statement, with one row for each user and room.</summary>
/// <remarks>
/// Thread-safe. A mark is acknowledged only after its commit, so a client sends again what a crash has lost. On a busy node,
/// the marks of WebSockets gather for a moment. Other callers are never held back, because they may send one call at a time.
/// </remarks>
/// <param name="write">Commits marks. False if the database is unavailable.</param>
/// <param name="time">For the pauses between commits.</param>
internal sealed class ReadMarkWriter(Func<IReadOnlyList<ReadMark>, Task<bool>> write, TimeProvider time)
{
    public const int MarksPerCommit = 1_000;

    /// <summary>A client may have only 128 commands unanswered, so its marks for one room must not pile up.</summary>
    public const int RepeatsMax = 32;

    /// <summary>After so many commits in quick succession, marks gather.</summary>
    public const int CommitsAtOnce = 10;

    /// <summary>So many piles in quick succession end the gathering. Further ones do so only every <see cref="s_perPile"/>.</summary>
    public const int PilesAtOnce = 10;

    public static readonly TimeSpan GatherFor = TimeSpan.FromMilliseconds(200);

    /// <summary>Reached only while the database hangs.</summary>
    private const int WaitingMax = 100_000;

    private static readonly TimeSpan s_perPile = TimeSpan.FromMilliseconds(100);

    private readonly Lock _lock = new();
    private readonly Pace _piles = new((PilesAtOnce - 1) * s_perPile);
    private readonly Pace _pace = new((CommitsAtOnce - 1) * GatherFor);
    private Batch? _waiting;
    private Batch? _writing;

    /// <summary>Raised with the marks of a commit, before their callers are answered.</summary>
    public event Action<IReadOnlyList<ReadMark>>? Committed;

    /// <summary>False if the database is unavailable.</summary>
    public Task<bool> WriteAsync(ReadMark mark)
    {
        Batch batch;
        bool isFirst;
        lock (_lock)
        {
            isFirst = _waiting is null && _writing is null;
            batch = _waiting ??= new Batch();
            if (batch.Marks.Count >= WaitingMax)
                return Task.FromResult(false);
            ref var known = ref CollectionsMarshal.GetValueRefOrAddDefault(
                batch.Marks,
                (mark.User, mark.Room),
                out var exists
            );
            known = (exists && known.Mark.Seq >= mark.Seq ? known.Mark : mark, known.Count + 1);
            if (mark.Origin is null)
                batch.IsUrgent.TrySetResult();
            else if (known.Count >= RepeatsMax)
                HurryForPile(batch);
        }

        // Without the caller's execution context, which has nothing to do with the marks of others.
        if (isFirst)
            ThreadPool.UnsafeQueueUserWorkItem(first => _ = RunAsync(first), batch, preferLocal: false);
        return batch.Done.Task;
    }

    /// <summary>Writes what waits, for a node that stops. Never throws.</summary>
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

    /// <summary>Under the lock. A client that reads in a loop must not drive the node's commits.</summary>
    private void HurryForPile(Batch batch)
    {
        var now = time.GetElapsedTime(0);
        if (_piles.WaitAt(now) <= TimeSpan.Zero && batch.IsUrgent.TrySetResult())
            _piles.Charge(s_perPile, now);
    }

    private async Task RunAsync(Batch? batch)
    {
        while (batch is not null)
        {
            await GatherAsync(batch).ConfigureAwait(false);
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

    private async Task GatherAsync(Batch batch)
    {
        var urgent = batch.IsUrgent.Task;
        if (_pace.WaitAt(time.GetElapsedTime(0)) is { Ticks: > 0 } pause && !urgent.IsCompleted)
            await Task.WhenAny(urgent, Task.Delay(pause, time)).ConfigureAwait(false);
        if (!urgent.IsCompleted)
            _pace.Charge(GatherFor, time.GetElapsedTime(0));
    }

    private async Task CommitAsync(Batch batch)
    {
        try
        {
            var isWritten = true;
            foreach (var marks in batch.Marks.Values.Select(known => known.Mark).Chunk(MarksPerCommit))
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
        /// <summary>The highest mark of each user and room, and how many it stands for.</summary>
        public Dictionary<(string User, string Room), (ReadMark Mark, int Count)> Marks { get; } = [];

        public TaskCompletionSource IsUrgent { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource<bool> Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
