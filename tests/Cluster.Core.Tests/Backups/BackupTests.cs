using ActorCluster.Backups;
using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Backups;

public sealed class BackupTests(ITestOutputHelper output)
{
    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task Rooms_go_on_from_a_backup_on_SQLite_then_on_PostgreSQL_then_from_a_backup_of_that()
    {
        using var server = new PostgresServer();
        server.Execute("CREATE DATABASE second");
        await using var net = new TestNet(output);
        var (store, node) = ($"sqlite:{net.Store}", (await net.StartInOrderAsync("ann"))[0]);
        await net.JoinRoomsAsync(node);
        new TestStore(node.Node.Store).Execute(
            """
            CREATE TABLE sample_key(number BIGINT PRIMARY KEY, data TEXT); INSERT INTO sample_key VALUES(1, 'é'), (2, NULL); CREATE TABLE "my own"(x);
            INSERT INTO ac_controller VALUES('report', 'ann', 1, 7, 0, '', '')
            """
        );
        var leftOut = new List<string>();
        var conversation = RoomName.Direct("mia", "noa");
        await node.Rooms.SayAsync(conversation, "mia", "@noa before");
        var source = new TestStore(node.Node.Store);
        await TestCluster.UntilAsync(
            "it is stored",
            () => (long)source.Execute("SELECT count(*) FROM ac_mention")!,
            rows => rows == 1
        );

        foreach (
            var next in new[]
            {
                $"sqlite:{net.Folder}/new place/cluster.db",
                $"postgres:{server.ConnectionString}",
                $"postgres:{server.ConnectionString};Database=second",
            }
        )
        {
            var backup = (string)
                (await ToolTests.JsonAsync("backup", $"{net.Folder}/it's kept", "--store", store, "--keep", "2"))[
                    "backup"
                ]!;
            await node.ShowsAsync("audit", "what", $"backup to {backup}");
            await RefusedAsync("Stop all its nodes first", "restore", backup, "--store", store);
            await node.StopAsync();
            await RefusedAsync("will not be overwritten", "restore", backup, "--store", store);

            leftOut.Add(
                (await ToolTests.JsonAsync("restore", backup, "--store", store = next))["leftOut"]!.ToJsonString()
            );

            await (node = net.Start("ann", store.Split(':', 2)[1])).ServesWithAsync();
            await net.SayInRoomsAsync(node);
            await node.Rooms.SayAsync(conversation, "mia", "@noa after");
            Assert.Equal(1 + leftOut.Count, Assert.Single(await node.Rooms.RoomsOfAsync("noa")).Mentions);
            await node.ShowsAsync("audit", "what", "restore of");
        }

        Assert.Equal(["[]", "[\"my own\"]", "[]"], leftOut);
        Assert.Equal(12, (await node.Rooms.RoomsOfAsync("eve")).Count);
        Assert.Equal("é", new TestStore(node.Node.Store).Execute("SELECT max(data) FROM sample_key"));
        Assert.True((long)(await ToolTests.JsonAsync("status", "--store", store))["controllers"]![0]!["term"]! > 1_000);
        Assert.Equal(3, Directory.GetDirectories($"{net.Folder}/it's kept").Length); // Backups of a copy never displace those of the original.
        await ToolTests.JsonAsync("check", "--store", store);

        var last = Backup.Open(Directory.GetDirectories($"{net.Folder}/it's kept").Max()!);
        last.Manifest.Rows["ac_journal"]++;
        last.Manifest.Write(last.Folder);
        server.Execute("DROP SCHEMA actorcluster CASCADE");
        await RefusedAsync(
            "but the manifest says",
            "restore",
            last.Folder,
            "--store",
            $"postgres:{server.ConnectionString}"
        );
        Assert.Equal(
            ExitCodes.Rejected,
            await net.Start("bob", server.ConnectionString).Ended.WaitAsync(TestCluster.DefaultTimeout)
        );
    }

    [Fact]
    public async Task The_controller_makes_them_when_due_keeps_the_newest_and_one_that_has_changed_is_not_restored()
    {
        await using var net = new TestNet(output)
        {
            Settings = (_, o) =>
                o.Backup = new()
                {
                    Folder = Path.Combine(o.Data, "backups"),
                    Schedule = "* * * * * ?",
                    Keep = 1,
                },
        };
        var stranger = Directory.CreateDirectory($"{net.Folder}/ann/backups/2001-01-01T000000.000Z");
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await TestCluster.UntilAsync(
            "three are made",
            () => net.Notes.Count(n => n.Contains("A backup was made", StringComparison.Ordinal)),
            made => made >= 3
        );
        await ann.StopAsync();
        var left = await TestCluster.UntilAsync(
            "one is kept, beside what is no backup",
            () => Directory.GetDirectories(stranger.Parent!.FullName).Order().ToList(),
            all => all.Count == 2
        );
        Assert.Equal(stranger.FullName, left[0]);
        await ToolTests.JsonAsync("verify", left[1]);

        await File.AppendAllTextAsync($"{left[1]}/cluster.db", "x");

        Assert.Equal(1, (await ToolTests.RunAsync("verify", left[1])).Code);
        await RefusedAsync(
            "has changed since it was made",
            "restore",
            left[1],
            "--store",
            $"sqlite:{net.Folder}/new.db"
        );
        Assert.False(File.Exists($"{net.Folder}/new.db"));
    }

    [Fact]
    public async Task The_controller_prunes_a_surplus_before_it_needs_the_space()
    {
        var backups = new BackupOptions { Keep = 1 };
        await using var net = new TestNet(output) { Settings = (_, options) => options.Backup = backups };
        var folder = Path.Combine(net.Folder, "backups");
        var ann = (await net.StartInOrderAsync("ann"))[0];
        var store = ann.Node.Store;
        await ann.StopAsync();
        foreach (var days in (int[])[-3, -2])
            await new NewBackup(store, new BackupDirectory(folder)).MakeAsync(
                DateTimeOffset.UtcNow.AddDays(days),
                default
            );
        var atBegin = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        FaultPoints.Inject(point =>
        {
            if (point.Subject.EndsWith(".unfinished", StringComparison.Ordinal))
                atBegin.TrySetResult(Directory.GetDirectories(folder).Length);
            return null;
        });
        backups.Folder = folder;

        net.Start("ann");

        Assert.Equal(1, await atBegin.Task.WaitAsync(TestCluster.DefaultTimeout));
    }

    [Fact]
    public async Task A_folder_that_cannot_be_written_is_a_warning_of_the_doctor()
    {
        await using var net = new TestNet(output)
        {
            Settings = (_, o) => o.Backup.Folder = o.Store.Sqlite,
            Times = times => times with { DiagnosticsInterval = TimeSpan.FromSeconds(0.5) },
        };
        await net.StartInOrderAsync("ann");
        await net.NotedAsync("ann Warning: No backup can be made");
    }

    [Theory]
    [InlineData("0 0 3 30 2 ?", "which never occurs")]
    [InlineData("at three", "which cannot be read")]
    [InlineData("", "which cannot be read")]
    public void A_calendar_that_is_none_is_refused(string schedule, string why) =>
        Assert.Contains(
            why,
            Assert.Single(
                new BackupOptions { Folder = "backups", Schedule = schedule }.Validate(DateTimeOffset.UtcNow)
            ),
            StringComparison.Ordinal
        );

    private static async Task RefusedAsync(string why, params string[] words)
    {
        var (code, said) = await ToolTests.RunAsync(words);
        Assert.True(code == ExitCodes.Rejected && said.Contains(why, StringComparison.Ordinal), said);
    }
}
