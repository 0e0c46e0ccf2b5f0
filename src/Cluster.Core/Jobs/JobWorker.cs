using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Jobs;

/// <summary>Runs jobs on this node. One loop: a transaction records all that has ended and takes as many as <see cref="JobShare"/> allows.</summary>
/// <param name="membership">Of this node.</param>
/// <param name="line">To the ledger.</param>
/// <param name="kinds">The program's classes, by name.</param>
/// <param name="controller">The incarnation that runs the controller; 0 for none.</param>
/// <param name="services">The program's.</param>
/// <param name="meters">Told of each attempt.</param>
/// <param name="clock">The node's.</param>
internal sealed partial class JobWorker(
    MembershipAgent membership,
    StoreLine line,
    IReadOnlyDictionary<string, Type> kinds,
    Func<long> controller,
    IServiceProvider services,
    Meters meters,
    TimeProvider clock
)
{
    /// <summary>With so many attempts that hang, the node takes no more jobs.</summary>
    private const int HungMax = 64;
    private const int TurnMax = 128;

    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan SoonAfterWork = TimeSpan.FromMilliseconds(15);

    private readonly ILogger _log = services.GetRequiredService<ILogger<JobWorker>>();
    private readonly List<JobAttempt> _attempts = [];
    private readonly List<Task> _hung = [];
    private readonly Dictionary<string, (double Ms, int Count)> _took = [];
    private readonly SemaphoreSlim _wake = new(0);
    private List<JobKind> _kinds = [];
    private int _onController;
    private long _lookedAt;
    private bool _isOffered;
    private long _place;

    /// <summary>For the doctor; null for nothing.</summary>
    public string? Warning =>
        _hung.Count == 0
            ? null
            : $"Jobs on {membership.Self.Name} go on although they were told to stop. Have RunAsync heed its CancellationToken, and restart the node.";

    public void Wake()
    {
        if (_wake.CurrentCount == 0)
            _wake.Release();
    }

    /// <summary>Once stopped, it gives back what it has.</summary>
    public async Task RunAsync(TaskHealth health, CancellationToken stop)
    {
        for (var pause = LookEvery; !stop.IsCancellationRequested; )
        {
            await Task.Yield(); // To the end of the pool's queue: a loop that always has work would keep its thread from the node's heartbeats.
            if (
                membership.Snapshot.Find(membership.Self.Id) is { State: IncarnationState.Up } self
                && self.Ordinal != _place
            )
            {
                _place = self.Ordinal;
                _isOffered = false; // Its offer may have been deleted while it was taken for gone.
            }
            if (membership.IsStranded)
                _attempts.ForEach(attempt => attempt.Stop()); // Others run them again.
            try
            {
                // One question is all that a node asks while there are no jobs.
                var isIdle =
                    _isOffered
                    && _attempts.Count + _took.Count + _hung.Count == 0
                    && !await line.ReadAsync(db => Ledger(db).IsAnyOpenAsync()).ConfigureAwait(false);
                if (!isIdle && clock.GetElapsedTime(_lookedAt) >= LookEvery)
                    await LookAsync().ConfigureAwait(false);
                pause =
                    !isIdle && await TurnAsync(Wanted()).ConfigureAwait(false) ? SoonAfterWork
                    : pause * 2 < LookEvery ? pause * 2
                    : LookEvery;
                health.Succeeded();
            }
            catch (StoreUnavailableException cause)
            {
                health.Failed(cause);
                pause = LookEvery; // What has ended is recorded by the next turn; what was taken unawares, the next look gives back.
            }
            await ((Task)_wake.WaitAsync(pause == LookEvery ? Beat.Until(pause) : pause, stop)).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing
            );
        }
        _attempts.ForEach(attempt => attempt.Stop());
        await Task.WhenAll(_attempts.Select(attempt => attempt.Ended)).ConfigureAwait(false);
        while (membership.StoreFault is null && _attempts.Count > 0)
            await TurnAsync([]).ConfigureAwait(false);
    }

    /// <summary>Kinds by how many jobs may run here for one more of them to begin.</summary>
    private List<IGrouping<int, string>> Wanted()
    {
        var share = new JobShare(membership.Snapshot.Live.Options.Jobs, controller(), _onController);
        return
        [
            .. _kinds.GroupBy(kind => share.Of(membership.Self.Id, kind), kind => kind.Name).OrderBy(some => some.Key),
        ];
    }

    /// <returns>Whether there was work.</returns>
    private async Task<bool> TurnAsync(List<IGrouping<int, string>> wanted)
    {
        var ended = _attempts.Where(attempt => attempt.Ended.IsCompleted).Take(TurnMax).ToList();
        var running = _attempts.Count - ended.Count;
        var open = wanted.Where(some => some.Key > running).SelectMany(some => some).ToList();
        if (
            ended.Count == 0
            && (open.Count == 0 || !await line.ReadAsync(db => Ledger(db).IsAnyDueAsync(open)).ConfigureAwait(false))
        )
            return false;
        var taken = new List<TakenJob>();
        await line.TransactAsync(async db =>
            {
                await Ledger(db)
                    .EndAsync(membership.Self.Id, ended.Select(a => (a.Key.Id, a.Key.Attempt, a.Ended.Result)))
                    .ConfigureAwait(false);
                foreach (var some in wanted.Where(some => some.Key > running + taken.Count))
                    taken.AddRange(
                        await Ledger(db)
                            .TakeAsync(membership.Self, some, Math.Min(some.Key - running - taken.Count, TurnMax))
                            .ConfigureAwait(false)
                    );
            })
            .ConfigureAwait(false);
        ended.ForEach(Forget);
        taken.ForEach(Begin);
        return true;
    }

    /// <summary>Holds what runs here against the ledger.</summary>
    private async Task LookAsync()
    {
        var (self, lead) = (membership.Self.Id, controller());
        var offers = _hung.Count < HungMax;
        if (offers != _isOffered)
            await line.TransactAsync(db => new JobKindTable(line.Store, db).OfferAsync(self, offers ? kinds.Keys : []))
                .ConfigureAwait(false);
        _isOffered = offers;
        foreach (var (kind, (ms, count)) in _took)
            await line.WriteAsync(db => new JobKindTable(line.Store, db).TookAsync(kind, ms / count))
                .ConfigureAwait(false);
        _took.Clear();
        _kinds = await line.ReadAsync(db => new JobKindTable(line.Store, db).ReadAsync(membership.Snapshot))
            .ConfigureAwait(false);
        var held = await line.ReadAsync(db => Ledger(db).HeldAsync()).ConfigureAwait(false);
        (_onController, _lookedAt) = (held.Count(job => job.IncarnationId == lead), clock.GetTimestamp());
        _hung.RemoveAll(work => work.IsCompleted);

        var unknown = held.Where(job => job.IncarnationId == self).ToDictionary(job => (job.Id, job.Attempt));
        var further = new List<JobRun>();
        foreach (var attempt in _attempts)
        {
            if (!unknown.Remove(attempt.Key, out var row))
                attempt.Stop(); // Cancelled, or another's by now.
            else if (row.Progress != attempt.Job.Run.Progress)
                further.Add(attempt.Job.Run);
        }
        if (unknown.Count + further.Count == 0 && held.TrueForAll(job => job.IsMember))
            return;
        await line.TransactAsync(async db =>
            {
                await Ledger(db)
                    .EndAsync(self, unknown.Keys.Select(job => (job.Id, job.Attempt, JobEnd.GivenBack)))
                    .ConfigureAwait(false);
                await Ledger(db).NoteProgressAsync(self, further).ConfigureAwait(false);
                await Ledger(db).FreeLostAsync().ConfigureAwait(false);
            })
            .ConfigureAwait(false);
    }

    private void Begin(TakenJob job)
    {
        var attempt = new JobAttempt(job, membership.Snapshot.Live.Options.Jobs, clock, async (run, stop) =>
        {
            await using var scope = services.CreateAsyncScope();
            var registered = scope.ServiceProvider.GetService(kinds[job.Kind]);
            var made = registered is null
                ? ActivatorUtilities.CreateInstance(scope.ServiceProvider, kinds[job.Kind])
                : null;
            using (made is IAsyncDisposable ? null : made as IDisposable)
            await using (made as IAsyncDisposable)
                return await ((IJob)(registered ?? made!)).RunAsync(run, stop).ConfigureAwait(false);
        });
        _attempts.Add(attempt);
        _ = attempt.Ended.ContinueWith(
            _ => Wake(),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default
        );
    }

    private void Forget(JobAttempt attempt)
    {
        var (kind, end) = (attempt.Job.Kind, attempt.Ended.Result);
        _attempts.Remove(attempt);
        if (!attempt.Work.IsCompleted)
            _hung.Add(attempt.Work);
        var (ms, count) = _took.GetValueOrDefault(kind);
        _took[kind] = (ms + attempt.Took.TotalMilliseconds, count + 1);
        meters.JobEnded(kind, $"{end.State}".ToLowerInvariant(), attempt.Took);
        if (end.State == JobState.Failed)
            Failed(_log, attempt.Work.Exception?.InnerException, kind, attempt.Key.Id, end.Text);
    }

    private JobTable Ledger(StoreSession db) => new(line.Store, db);

    [LoggerMessage(1701, LogLevel.Warning, "Job {Kind} {Id} has failed: {Why}")]
    private static partial void Failed(ILogger log, Exception? cause, string kind, Guid id, string why);
}
