using System.Diagnostics;
using ActorCluster.Client;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.MultiNode.Tests;

/// <summary>Bursts that must cost no node its membership and no controller its term.</summary>
[Collection(nameof(NodeProcesses))]
public sealed class LoadTests(ITestOutputHelper output)
{
    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task Two_hundred_requests_that_block_their_threads_abort_and_down_nobody()
    {
        await using var cluster = new SampleCluster(0);
        cluster.Nodes.AddRange(
            cluster.Add("node1", BlockingServer.Flag, "true"),
            cluster.Add("node2", BlockingServer.Flag, "true")
        );
        foreach (var node in cluster.Nodes)
            node.Release = typeof(BlockingServer).Assembly.Location;
        await cluster.StartAsync();
        var before = await MembershipAsync(cluster);
        using var http = new HttpClient();

        var burst = Stopwatch.StartNew();
        await Task.WhenAll(
            Enumerable
                .Range(0, 200)
                .Select(_ =>
                    http.GetStringAsync(new Uri(cluster[0].Clients, "/block"), TestContext.Current.CancellationToken)
                )
        );

        output.WriteLine($"answered after {burst.ElapsedMilliseconds} ms");
        Assert.Equal(before, await MembershipAsync(cluster));
        Assert.Equal("", await cluster.StopAsync());
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    [Trait(Duration.Name, Duration.Long)]
    public async Task Five_hundred_joins_at_once_stay_within_a_fifth_of_PostgreSQLs_connections_on_each_node()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var server = new PostgresServer();
        server.Execute(
            "CREATE ROLE nodes LOGIN PASSWORD 'nodes' CONNECTION LIMIT 38; GRANT CREATE ON DATABASE postgres TO nodes"
        );
        await using var cluster = new SampleCluster(
            0,
            postgres: $"{server.ConnectionString};Username=nodes;Password=nodes"
        );
        cluster.Nodes.AddRange(cluster.Add("node1"), cluster.Add("node2"));
        await cluster.StartAsync();
        var before = await MembershipAsync(cluster);
        var users = Enumerable
            .Range(0, 100)
            .Select(i => new ClusterClient(new() { Hosts = [cluster[i % 2].Clients], User = $"user{i}" }))
            .ToList();
        try
        {
            await Task.WhenAll(users.Select(user => user.ConnectAsync(cancel)));
            for (var round = 0; round < 3; round++)
            {
                var burst = Stopwatch.StartNew();
                await Task.WhenAll(
                        users.SelectMany(user =>
                            Enumerable.Range(0, 5).Select(_ => user.JoinAsync($"{Guid.NewGuid()}", cancel))
                        )
                    )
                    .WaitAsync(TimeSpan.FromSeconds(60), cancel);
                output.WriteLine(
                    $"{burst.ElapsedMilliseconds} ms, {server.Execute("SELECT count(*) FROM pg_stat_activity WHERE usename = 'nodes'")} connections"
                );
            }
        }
        finally
        {
            foreach (var user in users)
                await user.DisposeAsync();
        }

        Assert.DoesNotContain("too many connections", server.Log, StringComparison.Ordinal);
        Assert.Equal(before, await MembershipAsync(cluster));
    }

    /// <summary>The incarnations of the nodes, and the terms of the controllers once all of them run.</summary>
    private static async Task<string> MembershipAsync(SampleCluster cluster)
    {
        List<long> terms = [];
        await Await.UntilAsync(
            "the controllers run",
            TimeSpan.FromSeconds(20),
            async () =>
            {
                terms =
                [
                    .. (await cluster[0].StatusAsync())
                        ?.GetProperty("singletons")
                        .EnumerateArray()
                        .Select(one => one.GetProperty("term").GetInt64())
                        ?? [],
                ];
                return terms.Count > 0 && terms.TrueForAll(term => term > 0);
            },
            cluster[0].DescribeAsync
        );
        return $"{await cluster[0].IncarnationAsync()} {await cluster[1].IncarnationAsync()}, terms {string.Join(' ', terms)}";
    }
}
