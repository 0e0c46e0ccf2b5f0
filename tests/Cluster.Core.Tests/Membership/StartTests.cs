using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using Microsoft.Data.Sqlite;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Membership;

public sealed class StartTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Nodes_that_start_at_once_on_an_empty_store_make_one_cluster()
    {
        await using var net = new TestNet(output);
        TestNode[] nodes = [.. new[] { "ann", "bob", "carl", "dora" }.Select(name => net.Start(name))];
        await TestNet.ServeAsync(nodes);
        Assert.Equal(4, nodes.Sum(n => n.Lives));
    }

    [Theory]
    [InlineData("its process has ended", true)]
    [InlineData("it was silent for too long", false)]
    public async Task A_node_that_ends_or_pauses_while_it_bootstraps_is_replaced(string why, bool ends)
    {
        await using var net = new TestNet(output)
        {
            Times = times =>
                times with
                {
                    CrashCheckAfter = TimeSpan.FromSeconds(0.5),
                    SilentAfter = TimeSpan.FromSeconds(3),
                },
        };
        var ann = net.Start("ann");
        await ann.ServesWithAsync(); // It has made the tables.
        await ann.StopAsync();
        var place = new SqliteMembershipTable(new StoreAddress(false, $"Data Source={net.Store}", ""));
        await place.RegisterAsync(
            new Incarnation
            {
                Id = 7,
                Name = "founder",
                Address = $"akka.trttl.ssl.tcp://collab@127.0.0.1:{TestPorts.Next()}",
                Uid = 7,
            }
        );
        Assert.True(await place.BootstrapAsync("c0", "", ""));
        if (ends)
            await place.DisposeAsync();

        TestNode[] nodes = [net.Start("bob"), net.Start("carl")];
        await TestNet.ServeAsync(nodes);

        Assert.StartsWith(why, nodes[0].Node.Membership!.Snapshot.Find(7)!.DownReason, StringComparison.Ordinal);
        await place.DisposeAsync();
    }

    [Fact]
    public async Task A_store_that_refuses_while_the_cluster_is_made_costs_time_only()
    {
        await using var net = new TestNet(output);
        var ann = net.Start("ann");
        await ann.ServesWithAsync(); // It has made the tables.
        await ann.StopAsync();
        await using (var store = new SqliteConnection($"Data Source={net.Store}"))
        {
            await store.OpenAsync();
            await ExecuteAsync(
                "CREATE TRIGGER full BEFORE UPDATE ON ac_life WHEN NEW.state = 'Founding' BEGIN SELECT RAISE(ABORT, 'disk full'); END"
            );
            ann = net.Start("ann");
            await net.NotedAsync("disk full");
            await ExecuteAsync("DROP TRIGGER full");

            async Task ExecuteAsync(string sql)
            {
                await using var command = store.CreateCommand();
                command.CommandText = sql;
                await command.ExecuteNonQueryAsync();
            }
        }
        await ann.ServesWithAsync();
        Assert.Equal(1, ann.Lives);
    }

    [Fact]
    public async Task A_name_that_runs_already_is_refused()
    {
        await using var net = new TestNet(output);
        var ann = (await net.StartInOrderAsync("ann"))[0];
        Assert.Equal(64, await net.Start("ann").Ended.WaitAsync(TimeSpan.FromSeconds(20)));
        Assert.True(ann.IsServing);
        await net.NotedAsync("A second process with the name ann is down");
    }

    [Fact]
    public async Task Another_store_than_before_is_refused_until_the_operator_says_that_it_is_meant()
    {
        await using var net = new TestNet(output);
        var former = Path.Combine(net.Folder, "former.db");
        var ann = net.Start("ann", former);
        await ann.ServesWithAsync();
        await ann.StopAsync();
        ann = net.Start("ann", former);
        await ann.ServesWithAsync();
        await ann.StopAsync();

        Assert.Equal(78, await net.Start("ann").Ended.WaitAsync(TimeSpan.FromSeconds(20)));
        var file = Path.Combine(net.Folder, "ann", "store");
        await net.NotedAsync(
            $"SQLite {net.Store} is not the database that this node has used before (SQLite {former}). Correct Cluster:Store; if the database was changed or recreated on purpose, delete {file}."
        );
        File.Delete(file);
        await net.Start("ann").ServesWithAsync();
    }
}
