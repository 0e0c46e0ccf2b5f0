using System.Diagnostics;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.History;

/// <summary>Commits an import's writes at its pace, and lets small rooms share commits. Not thread-safe.</summary>
internal sealed class ImportCommits(HistorySite site, ImportPace pace)
{
    private readonly StoreReader _reader = new(site.Journal.Store, connectionsMax: 1);

    private readonly StoreStatement _lastPosition = new(
        $"SELECT coalesce(max(ordering), 0) FROM {site.Journal.Store.Table(JournalSchema.Journal)}"
    )
    {
        IsLookup = true,
    };

    /// <summary>Gets the next write of the job that <see cref="RunTogetherAsync"/> runs; null outside it.</summary>
    private TaskCompletionSource<Write>? _next;

    /// <summary>Returns false, with nothing stored, if the room has other events by now.</summary>
    /// <param name="work">The events.</param>
    /// <param name="turn">The turn in which to write, which ends before the pause; null for none.</param>
    public async Task<bool> TryWriteAsync(EventsWork work, JournalTurn? turn)
    {
        if (turn is null)
        {
            try
            {
                await WriteAsync(work).ConfigureAwait(false);
                return true;
            }
            catch (JournalConflictException)
            {
                return false;
            }
        }

        var isStored = await turn.TryWriteAsync(work).ConfigureAwait(false);
        await turn.DisposeAsync().ConfigureAwait(false);
        if (isStored)
            await PauseAsync(work.Rows, Stopwatch.GetElapsedTime(turn.Began)).ConfigureAwait(false);
        return isStored;
    }

    public async Task WriteAsync(StoreWork work)
    {
        var write = new Write(work, new());
        if (_next is null)
            write.Resume.SetResult((await CommitAsync([work]).ConfigureAwait(false))[0]);
        else
            _next.SetResult(write);
        await write.Resume.Task.Unwrap().ConfigureAwait(false);
    }

    /// <summary>
    /// Runs jobs one at a time, each up to its next write, commits those writes together, and repeats that until all
    /// have ended. If one fails, the others go no further.
    /// </summary>
    public async Task RunTogetherAsync(IEnumerable<Func<Task>> jobs)
    {
        for (List<Func<Task>> steps = [.. jobs]; steps.Count > 0; )
        {
            List<(Task Job, Write Write)> waiting = [];
            foreach (var step in steps)
            {
                var next = _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
                var job = step();
                await Task.WhenAny(job, next.Task).Unwrap().ConfigureAwait(false);
                _next = null;
                if (next.Task.IsCompleted)
                    waiting.Add((job, await next.Task.ConfigureAwait(false)));
            }

            var outcomes = await CommitAsync(waiting.ConvertAll(one => one.Write.Work)).ConfigureAwait(false);
            steps = [.. waiting.Zip(outcomes, (one, outcome) => one.Write.Continuing(one.Job, outcome))];
        }
    }

    /// <summary>Returns the completed task of each write.</summary>
    private async Task<List<Task>> CommitAsync(List<StoreWork> works)
    {
        var began = Stopwatch.GetTimestamp();
        var outcomes = works.ConvertAll(site.Writer.WriteAsync);
        await Task.WhenAll(outcomes).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var took = Stopwatch.GetElapsedTime(began);
        List<StoreWork> stored = [.. works.Where((_, index) => outcomes[index].IsCompletedSuccessfully)];
        if (stored.Count > 0)
            await PauseAsync(stored.OfType<EventsWork>().Sum(work => work.Rows), took).ConfigureAwait(false);
        return outcomes;
    }

    private async Task PauseAsync(int rows, TimeSpan took)
    {
        var last = await _reader.ReadAsync(_lastPosition, row => row.GetInt64(0)).ConfigureAwait(false);
        await Task.Delay(pace.PauseAfter(rows, last[0], took, Stopwatch.GetElapsedTime(0))).ConfigureAwait(false);
    }

    /// <summary>A write, and the signal by which its job gets the outcome.</summary>
    private sealed record Write(StoreWork Work, TaskCompletionSource<Task> Resume)
    {
        public Func<Task> Continuing(Task job, Task outcome) =>
            () =>
            {
                Resume.SetResult(outcome);
                return job;
            };
    }
}
