using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ActorCluster.ChatRooms;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Storage;

/// <summary>Nodes on a PostgreSQL whose hosts and sessions come and go.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class DatabaseHostTests(ITestOutputHelper output)
{
    /// <summary>Longer than Npgsql remembers that a host is down, and than a node may be silent.</summary>
    private static readonly TimeSpan Watched = TimeSpan.FromSeconds(13);

    private static readonly TimeSpan CallMax = TimeSpan.FromSeconds(3);

    [Fact]
    public async Task A_silent_first_host_slows_no_call()
    {
        using var server = new PostgresServer();
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start(backlog: 1_000);
        await using var net = new TestNet(output);
        var ann = net.Start("ann", $"{server.ConnectionString};Host={silent.LocalEndpoint},{server.Host}");
        await ann.ServesWithAsync();

        Assert.InRange(await SlowestJoinAsync(ann), TimeSpan.Zero, CallMax);
        Assert.Equal(1, ann.Lives);
    }

    [Fact]
    public async Task With_two_hosts_a_terminated_session_gets_nobody_downed()
    {
        using var server = new PostgresServer();
        using var standby = server.Standby();
        await using var net = new TestNet(output);
        var both = $"{server.ConnectionString};Host={server.Host},{standby.Host}";
        TestNode[] nodes = [net.Start("ann", both), net.Start("bob", both)];
        await TestNet.ServeAsync(nodes);

        Assert.Equal(
            true,
            server.Execute("SELECT pg_terminate_backend(max(pid)) FROM pg_locks WHERE locktype = 'advisory'")
        );

        Assert.InRange(await SlowestJoinAsync(nodes[0]), TimeSpan.Zero, CallMax);
        Assert.Equal([1, 1], nodes.Select(node => node.Lives));
    }

    [Fact]
    public async Task What_the_synchronous_standby_lacks_is_never_shown_and_listeners_go_on_after_its_promotion()
    {
        using var primary = new PostgresServer();
        using var standby = primary.Standby();
        primary.Execute("ALTER SYSTEM SET synchronous_standby_names = '*'");
        primary.Execute("SELECT pg_reload_conf()");
        await using var net = new TestNet(output);
        var ann = net.Start("ann", $"{primary.ConnectionString};Host={primary.Host},{standby.Host}");
        await ann.ServesWithAsync();
        await ann.Rooms.JoinAsync("raku", "eve");
        using var enough = new CancellationTokenSource(TestCluster.DefaultTimeout);
        var listener = ann.Rooms.ListenAsync("raku", after: 1, cancel: enough.Token).GetAsyncEnumerator();
        var heard = listener.MoveNextAsync().AsTask();

        standby.Stop();
        await Assert.ThrowsAsync<ChatRoomException>(() => ann.Rooms.SayAsync("raku", "eve", "rejected"));
        await TestCluster.UntilAsync(
            "the commit still waits, after the node has given up",
            () =>
                primary.Execute(
                    "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND now() - query_start > '12 s' AND query LIKE '%ac_journal%'"
                ),
            waiting => waiting is > 0L,
            TimeSpan.FromSeconds(20)
        );
        Assert.Equal(
            1L,
            primary.Execute("SELECT count(*) FROM actorcluster.ac_journal WHERE persistence_id = 'room/raku'")
        );
        primary.Stop();
        standby.Start();
        standby.Promote();

        var once = Guid.NewGuid();
        var said = await TestNet.AnswerAsync(() => ann.Rooms.SayAsync("raku", "eve", "acknowledged", once));
        Assert.True(await heard);
        Assert.Equal((said.Seq, "acknowledged"), (listener.Current.Seq, listener.Current.Text));
        await listener.DisposeAsync();
    }

    [Fact]
    public async Task A_promotion_is_noticed_after_the_server_has_ended_a_session_in_the_middle_of_a_heartbeat()
    {
        using var first = new PostgresServer();
        await using var net = new TestNet(output);
        var ann = net.Start("ann", first.ConnectionString);
        await ann.ServesWithAsync();
        var wentBack = new TaskCompletionSource();
        ann.Node.Membership!.StoreLostCommits += () => wentBack.TrySetResult();
        var session = first.Execute("SELECT max(pid) FROM pg_locks WHERE locktype = 'advisory'");
        first.Execute($"SELECT pg_terminate_backend({session})");
        await TestCluster.UntilAsync(
            "ann has a new session",
            () => first.Execute("SELECT max(pid) FROM pg_locks WHERE locktype = 'advisory'"),
            now => now is int && !now.Equals(session)
        );

        first.Stop();
        first.StartAsStandby();
        first.Promote();

        await wentBack.Task.WaitAsync(TimeSpan.FromSeconds(20));
    }

    [Fact]
    public async Task A_server_that_ends_idle_sessions_fails_no_upload_and_no_restore()
    {
        using var server = new PostgresServer();
        server.Execute("CREATE DATABASE second");
        server.Execute("ALTER ROLE chat SET idle_session_timeout = '300 ms'");
        await using var net = new TestNet(output);
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        await ann.Rooms.JoinAsync("raku", "eve");

        for (var round = 0; round < 3; round++)
        {
            Assert.True(
                await ann.Get<IRoomFiles>()
                    .BeginAsync(new RoomFile($"{Guid.NewGuid():N}", "plan.txt", "text/plain", 3), "raku", "eve")
            );
            await ann.Rooms.SayAsync("raku", "eve", "hello");
            await TestCluster.UntilAsync(
                "the writers were idle for longer than the server allows",
                () =>
                    server.Execute(
                        """
                        SELECT count(*) FROM pg_stat_activity
                        WHERE query LIKE '%ac_file%' AND pid <> pg_backend_pid() AND now() - state_change < '1 s'
                        """
                    ),
                found => found is 0L
            );
        }

        var backup = (string)
            (
                await ToolTests.JsonAsync(
                    "backup",
                    $"{net.Folder}/backups",
                    "--store",
                    $"postgres:{server.ConnectionString}"
                )
            )["backup"]!;
        await ToolTests.JsonAsync("restore", backup, "--store", $"postgres:{server.ConnectionString};Database=second");
    }

    /// <summary>
    /// Joins new rooms, five at a time. A join that is refused for now is repeated, and its time goes on.
    /// </summary>
    private async Task<TimeSpan> SlowestJoinAsync(TestNode node)
    {
        var slowest = TimeSpan.Zero;
        using var next = new PeriodicTimer(TimeSpan.FromMilliseconds(250));
        for (var watched = Stopwatch.StartNew(); watched.Elapsed < Watched; await next.WaitForNextTickAsync())
        {
            var call = Stopwatch.StartNew();
            await Task.WhenAll(
                Enumerable
                    .Range(0, 5)
                    .Select(_ => $"{Guid.NewGuid()}")
                    .Select(room => TestNet.AnswerAsync(() => node.Rooms.JoinAsync(room, "eve")))
            );
            if (call.Elapsed > slowest)
                slowest = call.Elapsed;
        }

        output.WriteLine($"slowest call: {slowest.TotalMilliseconds:0} ms");
        return slowest;
    }
}
