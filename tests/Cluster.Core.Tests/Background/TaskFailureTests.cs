using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Storage;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Effects;
using ActorCluster.Tests.Entities;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Microsoft.Extensions.Time.Testing;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Background;

public sealed class TaskFailureTests(ITestOutputHelper output)
{
    /// <summary>
    /// Each task with a table that it needs. The retention comes first, since it next runs an hour after its first
    /// pass.
    /// </summary>
    private static readonly (string Task, string Table)[] s_needs =
    [
        ("retention", "ac_feed_cursor"),
        ("mentions", "ac_mention"),
        ("threads", "ac_reply_state"),
        ("unread-counts", "ac_uncounted_state"),
        ("search-index", "ac_search2_segment"),
        ("erasure", "ac_erased"),
        ("user-index", "ac_user_span_state"),
        ("imports", "ac_import"),
        ("reports", "ac_decision"),
        ("file-cleanup", "ac_file_part"),
        ("file-stores", "ac_file_marker"),
        ("file-census", "ac_file_object"),
        ("streamed-messages", "ac_draft"),
        ("timers-agent", "ac_entity_timer"),
        ("keys-agent", "ac_entity_index"),
        ("effects", "ac_effect"),
        ("deleted-entities", "ac_entity_timer"),
        ("deleted-rooms", "ac_room_start"),
        ("usage", "ac_usage"),
        ("conditions", "ac_condition"),
        ("task-report", "ac_task"),
        ("schedules", "ac_schedule"),
        ("jobs", "ac_job"),
        ("notify-webhook", "ac_event"),
        ("backup", "ac_store"),
        ("feed-audit", "ac_feed_cursor"),
    ];

    private Action _hurry = () => { };
    private TestNode _node = null!;

    [Fact]
    public Task A_task_that_cannot_use_a_table_is_a_finding_until_that_is_repaired_and_the_chat_goes_on() =>
        BreakInAHurryAsync(s_needs[..3]);

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    [Trait("Duration", "long")]
    public Task That_holds_for_each_task() => BreakInAHurryAsync(s_needs);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    [Trait("Duration", "long")]
    public async Task With_the_products_own_times_each_finding_comes_within_a_minute()
    {
        using var server = new PostgresServer();
        await using var net = NewNet(TimeProvider.System, lasts: null);
        await BreakEachAsync(net, s_needs, server.ConnectionString);
    }

    [Fact]
    public async Task A_drain_moves_the_tasks_and_the_tool_shows_where_they_run()
    {
        string[] ofOne = ["erasure", "mentions", "search-index", "threads", "unread-counts"];
        string[] shared = ["file-cleanup", "retention", "streamed-messages", "timers-wallet"];
        await using var net = new TestNet(output)
        {
            With = akka => akka.WithEntities("wallet", new Wallets()),
            Settings = (_, options) => options.Retention.JournalAge = TimeSpan.FromDays(365),
        };
        var nodes = await net.StartInOrderAsync("ann", "bob");
        await nodes[1].ShowsAsync("tasks", "task node state", "mentions ann ok");
        Assert.DoesNotContain(nodes[1].Status.Tasks, task => ofOne.Contains(task.Name));

        await nodes[1].DoAsync("drain", "node=ann");

        await TestCluster.UntilAsync<List<string>>(
            "bob has them alone",
            async () =>
                [
                    .. (await ToolTests.JsonAsync("status", "--store", net.Store))["tasks"]!
                        .AsArray()
                        .Where(task => ofOne.Concat(shared).Contains($"{task!["task"]}"))
                        .Select(task => $"{task!["task"]} {task["node"]}"),
                ],
            tasks => tasks.SequenceEqual(ofOne.Concat(shared).Order().Select(task => $"{task} bob"))
        );
        await nodes[1].ShowsAsync("tasks", "task node state", "mentions bob ok");
    }

    [Fact]
    public async Task A_lasting_failure_and_its_end_are_events_that_can_be_sent()
    {
        await using var net = new TestNet(output)
        {
            Times = times => times with { TaskFailureReportedAfter = TimeSpan.Zero },
            Settings = (_, options) =>
            {
                options.Backup.Folder = Path.Combine(options.Data, "backups");
                options.Notify.Mail.Events = "task";
            },
        };
        var obstacle = Path.Combine(Directory.CreateDirectory(Path.Combine(net.Folder, "ann")).FullName, "backups");
        await File.WriteAllTextAsync(obstacle, "");
        var node = (await net.StartInOrderAsync("ann"))[0];

        await node.ShowsAsync("events", "kind text", "task No backup can be made");
        File.Delete(obstacle);
        await node.ShowsAsync("events", "kind text", "task The background task backup works again on ann.");
    }

    [Fact]
    public async Task Backups_stay_in_the_list_when_no_running_node_makes_them()
    {
        await using var net = new TestNet(output)
        {
            Settings = (name, options) =>
                options.Backup.Folder = name == "bob" ? Path.Combine(options.Data, "backups") : "",
        };
        var nodes = await net.StartInOrderAsync("ann", "bob");
        await nodes[0].ShowsAsync("tasks", "task node state", "backup bob ok");

        await nodes[1].StopAsync();

        await nodes[0].ShowsAsync("tasks", "task state", "backup unhosted");
        Assert.Contains((await ToolTests.JsonAsync("status", "--store", net.Store))["tasks"]!.AsArray(), task =>
            $"{task!["state"]}" == "unhosted"
        );
    }

    [Fact]
    public async Task An_outage_of_the_database_is_no_failure_of_a_task()
    {
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("ann"))[0];

        node.CutStore();
        await TestCluster.UntilAsync("the node knows", () => node.Status.Mode, mode => mode == "frozen");
        var healed = DateTimeOffset.UtcNow;
        node.HealStore();

        await TestCluster.UntilAsync(
            "mentions go on",
            () => node.Status.Tasks.Single(task => task.Name == "mentions"),
            task => task.LastSuccess > healed
        );
        Assert.DoesNotContain(net.Notes, note => note.Contains("background task", StringComparison.Ordinal));
    }

    private TestNet NewNet(TimeProvider clock, TimeSpan? lasts) =>
        new(output)
        {
            With = akka =>
                akka.WithEntities("agent", new Agents()).WithJob<Idle>("idle").WithFeedHandler<Idle>("audit"),
            Times = times => times with { TaskFailureReportedAfter = lasts ?? times.TaskFailureReportedAfter },
            Settings = (_, options) =>
            {
                options.Node.Clock = clock;
                options.Inbox.Reports = true;
                options.Retention.JournalAge = TimeSpan.FromDays(365);
                options.Files = new()
                {
                    Store = "folder",
                    Folder = Directory.CreateDirectory(Path.Combine(options.Data, "share")).FullName,
                };
                options.Backup.Folder = Path.Combine(options.Data, "backups");
                options.Schedules["never"] = new() { Job = "idle", Cron = "0 0 0 1 1 ? 2099" };
                options.Notify.Webhook = new()
                {
                    Url = $"http://127.0.0.1:{TestPorts.Next()}/",
                    Secret = "only for this one test",
                    Events = "link",
                };
            },
        };

    private async Task BreakInAHurryAsync((string Task, string Table)[] needs)
    {
        var clock = new FakeTimeProvider(DateTimeOffset.UtcNow);
        _hurry = () => clock.Advance(TimeSpan.FromSeconds(5));
        await using var net = NewNet(clock, TimeSpan.Zero);
        await BreakEachAsync(net, needs, store: null);
    }

    private async Task BreakEachAsync(TestNet net, (string Task, string Table)[] needs, string? store)
    {
        await (_node = net.Start("ann", store)).ServesWithAsync();
        foreach (var room in (string[])["old", "lobby"])
        {
            foreach (var user in (string[])["bob", "eve"])
                await _node.Rooms.JoinAsync(room, user);
        }

        await _node.Rooms.UploadAsync("lobby", "eve", "plan.bin", new byte[] { 1 });
        var address = _node.Node.Store;
        await RunAsync($"UPDATE {address.Table("ac_journal")} SET created = 1 WHERE persistence_id = 'room/old'");
        foreach (var (task, table) in needs)
        {
            var watch = Stopwatch.StartNew();
            await RunAsync($"ALTER TABLE {address.Table(table)} RENAME TO unusable");
            await GiveWorkAsync(task);
            await FindsAsync(task, findings => findings is [var one] && one.Contains(table, StringComparison.Ordinal));
            var found = watch.Elapsed;
            Assert.Equal(RoomRefusal.None, (await _node.Rooms.SayAsync("lobby", "eve", "It goes on.")).Refusal);
            Assert.Contains(
                table,
                _node.Status.Tasks.Single(status => status.Name == task).LastError,
                StringComparison.Ordinal
            );
            await net.NotedAsync($"the background task {task} fails");

            await RunAsync($"ALTER TABLE {address.Table("unusable")} RENAME TO {table}");
            await FindsAsync(task, findings => findings is []);
            output.WriteLine(
                $"task: {task}: found after {found.TotalSeconds:0} s, gone {(watch.Elapsed - found).TotalSeconds:0} s after the repair"
            );
        }

        Assert.Equal(s_needs.Select(need => need.Task).Order(), _node.Status.Tasks.Select(task => task.Name).Order());

        async Task RunAsync(string sql)
        {
            await using var line = new StoreConnection(address);
            await line.WriteAsync(db => db.RunAsync(sql));
        }
    }

    private async Task GiveWorkAsync(string task)
    {
        await _node.Rooms.SayAsync("lobby", "eve", "Hello, @bob");
        var files = (RoomFiles)_node.Get<IRoomFiles>();
        if (task == "file-cleanup")
            await files.DropAsync([new RoomFile("gone", "", "", 1)]);
        if (task == "file-census")
            files.Contents.Strays.ClearCache();
    }

    private Task<List<string>> FindsAsync(string task, Func<List<string>, bool> isSo) =>
        TestCluster.UntilAsync<List<string>>(
            $"the findings of {task} change",
            () =>
            {
                _hurry();
                return
                [
                    .. _node
                        .Status.Findings.Select(finding => finding.Text)
                        .Where(text => text.Contains($"task {task} fails", StringComparison.Ordinal)),
                ];
            },
            isSo,
            TimeSpan.FromMinutes(1)
        );

    private sealed class Idle : IJob, IFeedHandler
    {
        public Task<string> RunAsync(JobRun run, CancellationToken stop) => Task.FromResult("");

        public Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel) => Task.CompletedTask;
    }
}
