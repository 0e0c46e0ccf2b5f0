using System.Diagnostics;
using System.Threading.Channels;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>Queues what is submitted at this node; all that waits goes into one commit. Thread-safe.</summary>
/// <param name="line">To the ledger.</param>
/// <param name="snapshot">For the cluster's settings.</param>
/// <param name="own">Kinds of this program, which the store may not know yet.</param>
/// <param name="queued">Told after each commit.</param>
internal sealed class JobIntake(
    StoreLine line,
    Func<MembershipSnapshot> snapshot,
    IEnumerable<string> own,
    Action queued
)
{
    private const int WaitingMax = 20_000,
        CommitMax = 256;

    private static readonly TimeSpan CountEvery = TimeSpan.FromSeconds(1);

    private readonly Channel<Wish> _wishes = Channel.CreateBounded<Wish>(WaitingMax);
    private readonly SortedSet<string> _kinds = new(own, StringComparer.Ordinal);
    private long _queued;
    private long _countedAt;

    /// <inheritdoc cref="IJobs.SubmitAsync" path="/exception" />
    public Task AddAsync(NewJob job)
    {
        var wish = new Wish(job);
        return _wishes.Writer.TryWrite(wish)
            ? wish.Task
            : throw new JobException(
                $"This node is stopping, or {WaitingMax} jobs are waiting for the database here. Submit it later.",
                false
            );
    }

    public async Task RunAsync(CancellationToken stop)
    {
        using var over = stop.Register(() => _wishes.Writer.TryComplete());
        while (await _wishes.Reader.WaitToReadAsync(CancellationToken.None).ConfigureAwait(false))
        {
            await Task.Yield(); // As the worker does.
            var some = Next(CommitMax);
            try
            {
                await line.TransactAsync(db => WriteAsync(db, some)).ConfigureAwait(false);
                some.ForEach(wish => wish.TrySetResult());
                queued();
            }
            catch (Exception cause)
            {
                // Those behind would each wait for their own time-out.
                foreach (var wish in some.Concat(Next(WaitingMax)))
                    wish.TrySetException(new JobException($"The database is unavailable: {cause.Message}", true));
            }
        }
    }

    private List<Wish> Next(int most)
    {
        var some = new List<Wish>();
        while (some.Count < most && _wishes.Reader.TryRead(out var wish))
            some.Add(wish);
        return some;
    }

    private async Task WriteAsync(StoreSession db, List<Wish> some)
    {
        var (ledger, most) = (new JobTable(line.Store, db), snapshot().Live.Options.Jobs.QueueMax);
        if (!some.TrueForAll(wish => _kinds.Contains(wish.Job.Kind)))
            _kinds.UnionWith(
                (await new JobKindTable(line.Store, db).ReadAsync(snapshot()).ConfigureAwait(false)).Select(kind =>
                    kind.Name
                )
            );
        // Nobody is refused by an estimate.
        if (Stopwatch.GetElapsedTime(_countedAt) >= CountEvery || (_queued <= most && _queued + some.Count > most))
            (_queued, _countedAt) = (
                await ledger.CountAsync(JobState.Queued).ConfigureAwait(false),
                Stopwatch.GetTimestamp()
            );
        foreach (var wish in some)
        {
            if (!_kinds.Contains(wish.Job.Kind))
                wish.SetException(
                    new ArgumentException(
                        $"No node has jobs of the kind '{wish.Job.Kind}'; there are {string.Join(", ", _kinds.DefaultIfEmpty("none"))}."
                    )
                );
            else if (++_queued > most && await ledger.FindAsync(wish.Job.Id).ConfigureAwait(false) is null)
                wish.SetException(
                    new JobException(
                        $"{most} jobs wait, as many as may (Cluster:Jobs:QueueMax). Submit it later.",
                        false
                    )
                );
        }
        await ledger
            .AddAsync(some.Where(wish => !wish.Task.IsCompleted).Select(wish => wish.Job))
            .ConfigureAwait(false);
    }

    private sealed class Wish(NewJob job) : TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public NewJob Job { get; } = job;
    }
}
