using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Jobs;

public sealed class SqliteJobTests(ITestOutputHelper output) : JobTests(output, null);

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresJobTests(ITestOutputHelper output, PostgresServer server)
    : JobTests(output, $"{server.ConnectionString};Search Path={PostgresServer.NewSchema()}"),
        IClassFixture<PostgresServer>;

public abstract class JobTests(ITestOutputHelper output, string? postgres) : IAsyncLifetime
{
    private const string Kind = "errand";

    private readonly TestNet _net = new(output)
    {
        With = akka => akka.WithJob<Errand>(),
        Settings = (_, options) => options.Store = postgres is null ? options.Store : new() { Postgres = postgres },
    };

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _net.DisposeAsync();

    [Fact]
    public async Task Jobs_go_where_the_settings_say_and_outlive_their_worker()
    {
        var nodes = await _net.StartInOrderAsync("ann", "bob");
        var jobs = nodes[0].Get<IJobs>();
        await TestNet.UntilAsync<Job>(
            "the controller delegates",
            () => RunAsync(jobs, "<b>日本"),
            job => (job.Node, job.Result) == ("bob", $"{job.Id} <b>日本")
        );

        await nodes.SetAsync("Jobs:ControllerRequestSize=1");
        var kept = await RunningAsync(jobs, "waits");
        var delegated = await RunningAsync(jobs, "waits once");
        Assert.Equal(("ann", "bob"), (kept.Node, delegated.Node));

        await nodes[1].CrashAsync();
        await jobs.SubmitAsync(Kind, "waits once", delegated.Id);
        await Assert.ThrowsAsync<ArgumentException>(() => jobs.SubmitAsync(Kind, "another", delegated.Id));
        var done = await EndedAsync(jobs, delegated.Id);
        Assert.Equal(
            (JobState.Done, "ann", 2, $"{done.Id} waits once"),
            (done.State, done.Node, done.Attempts, done.Result)
        );

        await nodes[..1].SetAsync("Jobs:AtOnce=1");
        Assert.Equal((true, false), (await jobs.CancelAsync(kept.Id), await jobs.CancelAsync(done.Id)));
        Assert.Equal(JobState.Done, (await RunAsync(jobs, "needs its place")).State);
        await nodes[0].ShowsAsync("jobs", "id state", $"{kept.Id} Cancelled");
        Assert.Empty(await nodes[0].SeeAsync("rooms", "room", "find=%"));
    }

    [Fact]
    public async Task A_job_that_throws_hangs_or_returns_too_much_fails_with_the_cause_and_others_go_on()
    {
        var nodes = await _net.StartInOrderAsync("ann");
        var jobs = nodes[0].Get<IJobs>();
        var tooLarge = await RunAsync(jobs, "returns 100 MB"); // On a busy machine, that takes longer than the timeout below.
        await nodes.SetAsync("Jobs:Attempts=2", "Jobs:Timeout=00:00:01");

        var timedOut = RunAsync(jobs, "times out");
        Job[] ended = [.. await Task.WhenAll(RunAsync(jobs, "throws twice"), RunAsync(jobs, "hangs")), tooLarge];
        Assert.Equal(
            ["Failed 2 IOException: no  paper", "Failed 2 It did not end within ", "Failed 1 Its result has 5000000"],
            ended.Select(j => $"{j.State} {j.Attempts} {j.Error[..22]}")
        );
        Assert.Equal("TaskCanceledException: no answer", (await timedOut).Error);
        Assert.True(await jobs.RetryAsync(ended[0].Id));
        Assert.Equal(JobState.Done, (await EndedAsync(jobs, ended[0].Id)).State);

        await Assert.ThrowsAsync<ArgumentException>(() => jobs.SubmitAsync("erand"));
        await Assert.ThrowsAsync<ArgumentException>(() => jobs.SubmitAsync(Kind, "\0"));
        await nodes.SetAsync("Jobs:AtOnce=0", "Jobs:QueueMax=1");
        var waiting = await jobs.SubmitAsync(Kind);
        Assert.False((await Assert.ThrowsAsync<JobException>(() => jobs.SubmitAsync(Kind))).MayHaveTakenEffect);
        Assert.Equal(waiting, await jobs.SubmitAsync(Kind, id: waiting));
        Assert.Equal("1 waiting jobs were cancelled.", (await nodes[0].TryAsync("cancel", $"kind={Kind}")).Reason);
    }

    [Fact]
    public async Task A_job_runs_on_while_the_store_is_away_and_is_given_back_when_its_node_stops()
    {
        var ann = (await _net.StartInOrderAsync("ann"))[0];
        var (jobs, job) = (ann.Get<IJobs>(), await RunningAsync(ann.Get<IJobs>(), "waits once"));
        ann.CutStore();
        await Assert.ThrowsAsync<JobException>(() => jobs.SubmitAsync(Kind));
        await _net.NotedAsync("The database is unavailable");
        ann.HealStore();
        await ann.ServesWithAsync();
        await RunAsync(jobs, "");
        Assert.Equal(job, await jobs.FindAsync(job.Id));

        await ann.StopAsync();
        await using var line = await LineAsync();
        Assert.Equal(
            JobState.Queued,
            (await line.ReadAsync(db => new JobTable(line.Store, db).FindAsync(job.Id)))!.State
        );
    }

    [Fact]
    public async Task A_trace_goes_on_in_the_room_and_the_job_of_another_node()
    {
        var nodes = await _net.StartInOrderAsync("ann", "bob");
        var spans = new ConcurrentQueue<Activity>();
        using var root = new Activity("request").Start();
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "ActorCluster",
            Sample = (ref asked) =>
                asked.Parent.TraceId == root.TraceId
                    ? ActivitySamplingResult.AllDataAndRecorded
                    : ActivitySamplingResult.None,
            ActivityStopped = span =>
            {
                if (span.TraceId == root.TraceId)
                    spans.Enqueue(span);
            },
        };
        ActivitySource.AddActivityListener(listener);

        foreach (var node in nodes)
            await node.Rooms.JoinAsync("raku", node.Name);
        await RunAsync(nodes[0].Get<IJobs>(), "");

        Assert.Equal(
            ["room/Join > room/Join", "room/Join > room/Join", "send errand > process errand"],
            spans.SelectMany(parent =>
                spans
                    .Where(child => child.ParentSpanId == parent.SpanId)
                    .Take(1)
                    .Select(child => $"{parent.DisplayName} > {child.DisplayName}")
            )
        );
    }

    [Fact]
    public async Task Only_the_attempt_that_the_ledger_names_ends_a_job_and_one_that_kills_its_nodes_is_given_up()
    {
        await using var line = await LineAsync();
        using var store = new TestStore(line.Store);
        var (id, incarnations, incarnation) = (
            Guid.NewGuid(),
            line.Store.Table("ac_life"),
            new Incarnation
            {
                Id = 7,
                Name = "ann",
                Address = "",
                Uid = 1,
            }
        );
        store.Execute($"INSERT INTO {incarnations} VALUES(7, 'ann', '', 1, '', '', '', '', 1, '', 0, 'Out', 1, '')");
        await line.TransactAsync(async db =>
        {
            var ledger = new JobTable(line.Store, db);
            await ledger.AddAsync([new NewJob(id, Kind, "")]);
            for (var attempt = 1; attempt <= JobTable.LossesMax; attempt++)
            {
                Assert.Empty(await ledger.TakeAsync(incarnation, new(new(Kind)), 1));
                await db.RunAsync(
                    $"UPDATE {incarnations} SET state = 'In'; UPDATE {line.Store.Table("ac_job")} SET since = 0"
                );
                Assert.Single(await ledger.TakeAsync(incarnation, new(new(Kind)), 1));
                await ledger.EndAsync(incarnation.Id, [(id, attempt - 1, JobOutcome.Returned("late"))]);
                await db.RunAsync($"UPDATE {incarnations} SET state = 'Out'");
                Assert.Equal(1, await ledger.RequeueLostAsync());
            }
            Assert.Equal(JobState.Failed, (await ledger.FindAsync(id))!.State);
        });
    }

    [Fact]
    public async Task Two_schedulers_queue_each_missed_time_once_as_the_queue_has_room_and_old_jobs_go()
    {
        await using StoreConnection one = await LineAsync(),
            other = await LineAsync();
        using var store = new TestStore(one.Store);
        var (jobs, options) = (one.Store.Table("ac_job"), new JobOptions { QueueMax = 50, Keep = 100 });
        Dictionary<string, ScheduleOptions> schedules = new()
        {
            ["each"] = new()
            {
                Job = Kind,
                Cron = "* * * * * ?",
                CatchUp = TimeSpan.FromMinutes(5),
            },
        };
        JobScheduler[] both =
        [
            new(one, schedules, () => options, TimeProvider.System),
            new(other, schedules, () => options, TimeProvider.System),
        ];
        await both[0].QueueAsync();
        store.Execute($"UPDATE {one.Store.Table("ac_schedule")} SET up_to = up_to - 3600000");

        await Task.WhenAll(both.Select(scheduler => scheduler.QueueAsync()));
        Assert.Equal(50L, store.Execute($"SELECT count(*) FROM {jobs}"));
        options.QueueMax = 1_000;
        await Task.WhenAll(both.Select(scheduler => scheduler.QueueAsync()));

        Assert.InRange(
            (long)
                store.Execute(
                    $"SELECT count(*) FROM {jobs} HAVING count(DISTINCT due) = count(*) AND max(due) - min(due) = 1000 * (count(*) - 1)"
                )!,
            300,
            350
        );
        Assert.Contains(
            "were skipped",
            $"{store.Execute($"SELECT said FROM {one.Store.Table("ac_event")}")}",
            StringComparison.Ordinal
        );
        store.Execute($"UPDATE {jobs} SET state = 'Done' WHERE due > (SELECT min(due) FROM {jobs})");
        await both[0].TrimAsync();
        Assert.Equal(101L, store.Execute($"SELECT count(*) FROM {jobs}"));
    }

    private static async Task<Job> RunAsync(IJobs jobs, string input) =>
        await EndedAsync(jobs, await jobs.SubmitAsync(Kind, input));

    private static async Task<Job> EndedAsync(IJobs jobs, Guid id) =>
        (await jobs.WaitAsync(id).WaitAsync(TimeSpan.FromSeconds(60)))!;

    private static async Task<Job> RunningAsync(IJobs jobs, string input)
    {
        var id = await jobs.SubmitAsync(Kind, input);
        return (
            await TestNet.UntilAsync<Job?>(
                "it is half done",
                () => jobs.FindAsync(id),
                job => job is { State: JobState.Running, Progress: 0.5 }
            )
        )!;
    }

    private async Task<StoreConnection> LineAsync()
    {
        var store = StoreLocation.Resolve(
            postgres is null ? new() { Sqlite = _net.Store } : new() { Postgres = postgres }
        );
        await StorePreparation.RunAsync(store, ClusterSchema.All, Assert.Fail);
        return new StoreConnection(store);
    }
}
