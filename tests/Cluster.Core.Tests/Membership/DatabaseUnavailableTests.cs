using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Npgsql;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Membership;

public sealed class DatabaseUnavailableTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task Who_alone_has_lost_the_store_goes_and_comes_back_with_it()
    {
        using var server = new PostgresServer();
        using var cable = new StoreCable(PortOf(server.ConnectionString));
        await using var net = new TestNet(output)
        {
            Times = times => times with { SilentAfter = TimeSpan.FromSeconds(3) },
        };
        TestNode[] nodes =
        [
            net.Start("ann", server.ConnectionString),
            net.Start("bob", server.ConnectionString),
            net.Start("carl", Through(cable, server)),
        ];
        await TestNet.ServeAsync(nodes);
        await net.JoinRoomsAsync(nodes[0]);

        cable.Pull();
        await TestNet.UntilAsync(
            "carl is out",
            () => nodes[0].Node.Membership!.Snapshot.Members.Count(),
            found => found == 2,
            Patience
        );
        await net.SayInRoomsAsync(nodes[0]);
        await TestNet.UntilAsync(
            "carl has found out without the store",
            () => nodes[2].Lives,
            found => found == 2,
            Patience
        );
        cable.Plug();
        await TestNet.ServeAsync(nodes);

        Assert.Equal([1, 1, 2], nodes.Select(n => n.Lives));
        await net.SayInRoomsAsync(nodes[2]);
    }

    [Fact]
    public async Task A_node_that_loses_the_database_while_another_joins_learns_from_it_that_it_is_down()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("ann", "bob");
        var (ann, bob) = (nodes[0], nodes[1]);
        var store = new TestStore(bob.Node.Store);
        var membership = ann.Node.Membership!;
        store.Execute("UPDATE ac_life SET state = 'Starting' WHERE name = 'bob'");
        await TestNet.UntilAsync("ann takes bob for joining", () => membership.Snapshot.Members.Count() == 1);
        ann.CutStore();
        await TestNet.UntilAsync("ann has lost the database", () => membership.StoreError is not null);
        store.Execute("UPDATE ac_life SET state = 'In' WHERE name = 'bob'");

        await ann.CutAsync(bob);
        await bob.ServesWithAsync();
        await ann.HealAsync();

        await TestNet.UntilAsync("ann restarts", () => ann.Lives, found => found == 2, Patience);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task Where_everybody_loses_the_store_nobody_goes()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output)
        {
            Times = times => times with { SilentAfter = TimeSpan.FromSeconds(3) },
        };
        TestNode[] nodes = [net.Start("ann", server.ConnectionString), net.Start("bob", server.ConnectionString)];
        await TestNet.ServeAsync(nodes);
        await net.JoinRoomsAsync(nodes[0]);

        server.Stop();
        await TestNet.UntilAsync(
            "both miss the store",
            () => nodes.Select(n => n.Node.Membership!.StoreError),
            found => !found.Contains(null),
            Patience
        );
        server.Start();
        await TestNet.ServeAsync(nodes);

        await net.SayInRoomsAsync(nodes[1]);
        Assert.Equal([1, 1], nodes.Select(n => n.Lives));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task A_standby_that_lacks_the_last_events_has_the_last_word()
    {
        using var first = new PostgresServer();
        using var second = first.Standby();
        await using var net = new TestNet(output);
        var text = new NpgsqlConnectionStringBuilder(first.ConnectionString) { Host = $"{first.Host},{second.Host}" };
        text.Remove("Port");
        var ann = net.Start("ann", text.ConnectionString);
        await ann.ServesWithAsync();
        await ann.Rooms.JoinAsync("raku", "eve");
        first.Execute("SELECT pg_switch_wal()");
        await TestNet.UntilAsync(
            "the standby has it",
            () =>
                Equals(
                    second.Execute("SELECT count(*) FROM actorcluster.ac_journal WHERE persistence_id = 'room/raku'"),
                    1L
                ),
            Patience
        );
        second.Stop();
        var once = Guid.NewGuid();
        Assert.Equal(2, (await ann.Rooms.SayAsync("raku", "eve", "lost", once)).Seq);
        Assert.Equal(3, (await ann.Rooms.SayAsync("raku", "eve", "lost too")).Seq);
        var wentBack = new TaskCompletionSource();
        ann.Node.Membership!.StoreLostCommits += wentBack.SetResult;

        first.Stop();
        second.Start();
        second.Promote();
        await wentBack.Task.WaitAsync(Patience);

        // Memory would say that both are done.
        Assert.Equal(2, (await TestNet.AnswerAsync(() => ann.Rooms.SayAsync("raku", "eve", "lost", once))).Seq);
        var history = await TestNet.AnswerAsync(() => ann.Rooms.HistoryAsync("raku"));
        Assert.Equal(["", "lost"], history.Select(e => e.Text));
        Assert.Equal(1, ann.Lives);
    }

    private static int PortOf(string server) => new NpgsqlConnectionStringBuilder(server).Port;

    private static string Through(StoreCable cable, PostgresServer server) =>
        new NpgsqlConnectionStringBuilder(server.ConnectionString) { Port = cable.Port }.ConnectionString;
}
