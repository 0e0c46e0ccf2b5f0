using System.Data.Common;
using System.Net;
using ActorCluster.Cli;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Persistence;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Feed;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Storage;

/// <summary>One host name that leads to different servers, as the writer endpoint of a managed database does.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class SwitchoverTests(ITestOutputHelper output)
{
    private const string SlowCommits = """
        CREATE FUNCTION slow_commit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_sleep(0.5); RETURN NULL; END $$;
        CREATE TRIGGER slow_commit AFTER INSERT ON actorcluster.ac_journal FOR EACH ROW WHEN (NEW.persistence_id = 'room/slow')
            EXECUTE FUNCTION slow_commit()
        """;

    [Fact]
    public async Task After_the_name_has_led_to_a_standby_slow_commits_still_reach_the_feed_and_the_index()
    {
        using var first = new PostgresServer();
        using var second = first.Standby();
        using var name = new TcpRelay(first.Port);
        var feed = new FeedLog();
        await using var net = new TestNet(output)
        {
            Services = (_, services) => services.AddSingleton(feed),
            With = akka =>
                ClusterNode.GetOrAdd(akka.WithFeedHandler<FeedLog.Handler>("audit")).Get<SearchFeature>().Search.Sizes =
                    new IndexSizes
                    {
                        Small = 1,
                        PollInterval = TimeSpan.FromMilliseconds(50),
                        CompareEvery = TimeSpan.FromHours(1),
                    },
        };
        var ann = net.Start("ann", $"{first.ConnectionString};Port={name.Port}");
        await ann.ServesWithAsync();
        foreach (var room in (string[])["slow", "quick"])
            await ann.Rooms.JoinAsync(room, "eve");
        var written = first.Execute("SELECT CAST(pg_current_wal_lsn() AS text)");
        await TestCluster.UntilAsync(
            "the standby has all",
            () => second.Execute($"SELECT pg_last_wal_replay_lsn() >= '{written}'"),
            found => found is true
        );

        first.Stop();
        second.Promote();
        using var demoted = second.Standby();
        name.Target = At(demoted);
        // Fills the pool, if it takes a standby.
        await (
            (Task)
                Task.WhenAll(
                    Enumerable
                        .Range(0, 16)
                        .Select(_ => AskPoolAsync(ann.Node.Store, "SELECT CAST(pg_sleep(0.05) AS text)"))
                )
        ).ContinueWith(_ => { }, TaskScheduler.Default);
        name.Target = At(second);
        var once = Guid.NewGuid();
        await TestNet.AnswerAsync(() => ann.Rooms.SayAsync("quick", "eve", "back", once));
        await feed.HasAsync("back");

        second.Execute(SlowCommits);
        for (var round = 0; round < 3; round++)
        {
            var slow = ann.Rooms.SayAsync("slow", "eve", $"tortoise {round}");
            await TestCluster.UntilAsync("the commit is under way", () =>
                slow.IsCompleted
                || second.Execute("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'") is 1L
            );
            await Task.WhenAll(slow, ann.Rooms.SayAsync("quick", "eve", $"hare {round}"));
        }

        await ann.Rooms.SayAsync("slow", "eve", "last");
        await feed.HasAsync("last");
        Assert.Equal(
            ["tortoise 0", "tortoise 1", "tortoise 2"],
            feed.Where(text => text.StartsWith("tortoise", StringComparison.Ordinal)).Distinct()
        );
        var head = (long)second.Execute("SELECT max(ordering) FROM actorcluster.ac_journal")!;
        await TestCluster.UntilAsync<List<Segment>>(
            "all is indexed",
            () => new IndexTables(ann.Node.Store).ReadLiveSegmentsAsync(new StoreReader(ann.Node.Store)),
            segments => segments[^1].Last >= head
        );
        Assert.Equal(3, (await ann.Rooms.SearchAsync("eve", "tortoise")).Count);
    }

    [Fact]
    public async Task A_node_names_a_standby_as_the_cause_and_goes_on_after_its_promotion()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output);
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        await ann.Rooms.JoinAsync("raku", "eve");

        server.Stop();
        await net.NotedAsync("Connection refused");
        server.StartAsStandby();
        await net.NotedAsync("it is a standby or in recovery");
        server.Promote();

        var once = Guid.NewGuid();
        Assert.Equal(2, (await TestNet.AnswerAsync(() => ann.Rooms.SayAsync("raku", "eve", "hello", once))).Seq);
    }

    [Fact]
    public async Task A_node_leaves_a_server_that_turns_read_only_and_keeps_its_connections()
    {
        using var first = new PostgresServer();
        using var name = new TcpRelay(first.Port);
        await using var net = new TestNet(output);
        var ann = net.Start("ann", $"{first.ConnectionString};Port={name.Port}");
        await ann.ServesWithAsync();
        await ann.Rooms.JoinAsync("raku", "eve");
        await ann.Rooms.HistoryAsync("raku");

        first.Execute("ALTER SYSTEM SET default_transaction_read_only = on");
        first.Execute("SELECT pg_reload_conf()");
        await net.NotedAsync("The database does not accept writes");
        using var second = first.Standby();
        second.Promote();
        second.Execute("ALTER SYSTEM RESET default_transaction_read_only");
        second.Execute("SELECT pg_reload_conf()");
        name.Target = At(second);

        var once = Guid.NewGuid();
        await TestNet.AnswerAsync(() => ann.Rooms.JoinAsync("perl", "eve"));
        Assert.Equal(2, (await TestNet.AnswerAsync(() => ann.Rooms.SayAsync("raku", "eve", "hello", once))).Seq);
        Assert.Equal(["perl", "raku"], (await ann.Rooms.ListAsync()).Select(room => room.Room));
    }

    [Fact]
    public async Task Only_the_tool_reads_a_standby_and_even_it_cannot_ask_for_the_writers_there()
    {
        using var primary = new PostgresServer();
        await StorePreparation.RunAsync(primary.Store("actorcluster"), ClusterSchema.All, Assert.Fail);
        using var standby = primary.Standby();
        var ofNode = StoreLocation.Resolve(new StoreOptions { Postgres = standby.ConnectionString });
        var ofTool = StoreOption.Parse($"postgres:{standby.ConnectionString}");

        await RejectedAsync(() => JournalPositions.WritersAsync(ofTool, new StoreReader(ofTool)));
        await RejectedAsync(() => AskPoolAsync(ofNode, "SELECT 'read'"));
        await RejectedAsync(() => Task.Run(() => ofNode.Postgres.FromPool().Open()));
        await RejectedAsync(() => ofNode.OpenAsync(SessionKind.Bulk));
        Assert.Equal("read", await AskPoolAsync(ofTool, "SELECT 'read'"));
        await ToolTests.JsonAsync("check", "--store", $"postgres:{standby.ConnectionString}");

        static async Task RejectedAsync(Func<Task> call) =>
            Assert.Contains(
                "it is a standby",
                (await Assert.ThrowsAnyAsync<DbException>(call)).Message,
                StringComparison.Ordinal
            );
    }

    [Fact]
    public async Task The_first_connection_to_a_new_timeline_ends_those_to_the_former_server_although_it_still_answers()
    {
        const string Port = "SELECT current_setting('port')";
        using var first = new PostgresServer();
        using var second = first.Standby();
        using var name = new TcpRelay(first.Port);
        var store = StoreLocation.Resolve(new StoreOptions { Postgres = $"{first.ConnectionString};Port={name.Port}" });
        await using var former = await store.OpenAsync(SessionKind.Writer);
        Assert.Equal($"{first.Port}", await AskPoolAsync(store, Port));

        second.Promote();
        name.Target = At(second);
        await using var current = await store.OpenAsync(SessionKind.ShortStatements);

        Assert.Equal($"{second.Port}", await AskPoolAsync(store, Port));
        Assert.Equal((false, true), (former.IsUsable, current.IsUsable));
    }

    private static IPEndPoint At(PostgresServer server) => new(IPAddress.Loopback, server.Port);

    private static async Task<string> AskPoolAsync(StoreAddress store, string sql) =>
        (await new StoreReader(store).ReadAsync(new StoreStatement(sql), row => row.GetString(0)))[0];
}
