using System.Diagnostics;
using System.Threading.Channels;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>
/// Writes the jobs that are submitted on this node to the job table. Submissions that are waiting are batched into one
/// transaction. Thread-safe.
/// </summary>
/// <param name="connection">The connection to the database.</param>
/// <param name="snapshot">Returns the membership snapshot, which has the cluster's settings.</param>
/// <param name="localKinds">The kinds of jobs of this application, which the database may not know yet.</param>
/// <param name="onQueued">Called after each commit.</param>
internal sealed class JobIntake(
    StoreConnection connection,
    Func<MembershipSnapshot> snapshot,
    IEnumerable<string> localKinds,
    Action onQueued
)
{
    private const int MaxWaiting = 20_000;
    private const int MaxBatchSize = 256;

    private static readonly TimeSpan CountInterval = TimeSpan.FromSeconds(1);

    private readonly Channel<Submission> _submissions = Channel.CreateBounded<Submission>(MaxWaiting);
    private readonly SortedSet<string> _kinds = new(localKinds, StringComparer.Ordinal);
    private long _queueLength;
    private long _countedAt;

    /// <inheritdoc cref="IJobs.SubmitAsync" path="/exception" />
    public Task AddAsync(NewJob job)
    {
        var submission = new Submission(job);
        return _submissions.Writer.TryWrite(submission)
            ? submission.Task
            : throw new JobException(
                $"This node is stopping, or {MaxWaiting} jobs are waiting for the database here. Submit it later.",
                mayHaveTakenEffect: false
            );
    }

    public async Task RunAsync(CancellationToken stop)
    {
        using var completeOnStop = stop.Register(() => _submissions.Writer.TryComplete());
        while (await _submissions.Reader.WaitToReadAsync(CancellationToken.None).ConfigureAwait(false))
        {
            // Yield the thread. A loop that always has work would otherwise hold it, and could delay the node's
            // heartbeats.
            await Task.Yield();
            var batch = TakeBatch(MaxBatchSize);
            try
            {
                await connection.TransactAsync(db => WriteAsync(db, batch)).ConfigureAwait(false);
                batch.ForEach(submission => submission.TrySetResult());
                onQueued();
            }
            catch (Exception cause)
            {
                // Fail the submissions that are still queued too. Otherwise each further batch would wait for its own
                // database timeout, one after another.
                foreach (var submission in batch.Concat(TakeBatch(MaxWaiting)))
                    submission.TrySetException(new JobException($"The database is unavailable: {cause.Message}", true));
            }
        }
    }

    private List<Submission> TakeBatch(int limit)
    {
        var batch = new List<Submission>();
        while (batch.Count < limit && _submissions.Reader.TryRead(out var submission))
            batch.Add(submission);
        return batch;
    }

    private async Task WriteAsync(StoreSession db, List<Submission> batch)
    {
        var table = new JobTable(connection.Store, db);
        var limit = snapshot().Live.Options.Jobs.QueueMax;
        if (!batch.TrueForAll(submission => _kinds.Contains(submission.Job.Kind)))
        {
            var storedKinds = await new JobKindTable(connection.Store, db).ReadAsync(snapshot()).ConfigureAwait(false);
            _kinds.UnionWith(storedKinds.Select(kind => kind.Name));
        }

        // Between counts, the queue length is an estimate. Count again before the estimate would reject a job.
        var wouldReachLimit = _queueLength <= limit && _queueLength + batch.Count > limit;
        if (Stopwatch.GetElapsedTime(_countedAt) >= CountInterval || wouldReachLimit)
        {
            _queueLength = await table.CountAsync(JobState.Queued).ConfigureAwait(false);
            _countedAt = Stopwatch.GetTimestamp();
        }

        foreach (var submission in batch)
        {
            if (!_kinds.Contains(submission.Job.Kind))
                submission.SetException(
                    new ArgumentException(
                        $"No node runs jobs of the kind '{submission.Job.Kind}'; "
                            + $"the known kinds are: {string.Join(", ", _kinds.DefaultIfEmpty("none"))}."
                    )
                );
            // Count the job. A retry of a job that is already stored is accepted even if the queue is full.
            else if (++_queueLength > limit && await table.FindAsync(submission.Job.Id).ConfigureAwait(false) is null)
                submission.SetException(
                    new JobException(
                        $"{limit} jobs are queued, which is the limit (Cluster:Jobs:QueueMax). Submit it later.",
                        mayHaveTakenEffect: false
                    )
                );
        }

        List<NewJob> accepted = [];
        foreach (
            var job in batch.Where(submission => !submission.Task.IsCompleted).Select(submission => submission.Job)
        )
        {
            if (job.Condition is not { } first || await db.RunAsync(first.Sql, first.Values!).ConfigureAwait(false) > 0)
                accepted.Add(job);
        }

        await table.AddAsync(accepted).ConfigureAwait(false);
        await RejectReusedIdsAsync(table, batch).ConfigureAwait(false);
    }

    /// <summary>Runs after the insert, so that it also sees the jobs of this batch and of concurrent ones.</summary>
    private static async Task RejectReusedIdsAsync(JobTable table, List<Submission> batch)
    {
        var chosen = batch.FindAll(submission => submission is { Job.HasChosenId: true, Task.IsCompleted: false });
        if (chosen.Count == 0)
            return;
        var stored = await table.ReadRequestsAsync(chosen.Select(one => one.Job.Id)).ConfigureAwait(false);
        foreach (var submission in chosen)
        {
            var job = submission.Job;
            if (stored.TryGetValue(job.Id, out var known) && known != (job.Kind, job.Input))
                submission.SetException(
                    new ArgumentException(
                        $"The id {job.Id} belongs to a job with another kind or input, so nothing was queued. "
                            + "Give each job an id of its own."
                    )
                );
        }
    }

    /// <summary>A submitted job, whose task completes when the job is stored or rejected.</summary>
    private sealed class Submission(NewJob job)
        : TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public NewJob Job { get; } = job;
    }
}
