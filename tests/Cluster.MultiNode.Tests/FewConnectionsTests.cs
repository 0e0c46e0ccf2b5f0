using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.MultiNode.Tests;

/// <summary>With 20 connections, three nodes answer every request, and a fourth says what it lacks.</summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Postgres)]
public sealed class FewConnectionsTests
{
    [Fact]
    public async Task Behind_PgBouncer_with_its_default_pool()
    {
        using var server = new PostgresServer();
        using var folder = new TestFolder();
        var port = TestPorts.Next();
        await using var bouncer = PgBouncer.Start(server, folder, port);

        await RunAsync($"{server.ConnectionString};Port={port};Database=sessions", "enlarge its pool");
    }

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    public async Task With_a_role_of_20_connections()
    {
        using var server = new PostgresServer();
        server.Execute(
            "CREATE ROLE nodes LOGIN PASSWORD 'nodes' CONNECTION LIMIT 20; GRANT CREATE ON DATABASE postgres TO nodes"
        );

        await RunAsync($"{server.ConnectionString};Username=nodes;Password=nodes", "CONNECTION LIMIT");
    }

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    public async Task Three_nodes_share_a_limit_that_would_be_ample_for_two()
    {
        using var server = new PostgresServer();
        server.Execute(
            "CREATE ROLE nodes LOGIN PASSWORD 'nodes' CONNECTION LIMIT 45; GRANT CREATE ON DATABASE postgres TO nodes"
        );
        await using var cluster = new SampleCluster(
            3,
            postgres: $"{server.ConnectionString};Username=nodes;Password=nodes"
        );

        await cluster.StartAsync();

        await Task.WhenAll(
            Enumerable.Range(0, 30).Select(user => WorkAsync(cluster[user % 3], $"user{user}", round: 0))
        );
        Assert.All([0, 1, 2], node =>
            Assert.Contains("keeps 11, with 7 in each pool", cluster[node].Log, StringComparison.Ordinal)
        );
    }

    private static async Task RunAsync(string postgres, string advice)
    {
        await using var cluster = new SampleCluster(3, postgres: postgres);
        await cluster.StartAsync();
        var fourth = cluster.Add("node4");
        await fourth.StartAsync();
        var waits = Await.UntilAsync(
            "the fourth node names what it needs",
            TimeSpan.FromSeconds(60),
            () => Task.FromResult(fourth.Log.Contains("A node needs 7 free connections", StringComparison.Ordinal)),
            fourth.DescribeAsync
        );

        var round = 0;
        do await Task.WhenAll(
            Enumerable.Range(0, 30).Select(user => WorkAsync(cluster[user % 3], $"user{user}", round))
        );
        while (++round < 2 || !waits.IsCompleted);

        await waits;
        Assert.Contains(advice, fourth.Log, StringComparison.Ordinal);
        Assert.False(await fourth.IsReadyAsync());
        Assert.Equal("node1 node2 node3", await cluster[0].MembersUpAsync());
    }

    /// <summary>The client retries nothing, so any error fails the test.</summary>
    private static async Task WorkAsync(SampleNode node, string user, int round)
    {
        await using var client = await RawClient.ConnectAsync(node, user);
        foreach (var room in Enumerable.Range(0, 3).Select(number => $"{user}-{round}-{number}"))
        {
            await client.CommandAsync("join", room);
            var seq = await client.SayAsync(room, "hello");
            Assert.Equal(["hello"], await client.HistoryAsync(room, after: 1));
            await client.CommandAsync("read", room, more: $",\"seq\":{seq}");
            await client.CommandAsync("search", room, "hello", more: ",\"limit\":5");
        }
    }
}
