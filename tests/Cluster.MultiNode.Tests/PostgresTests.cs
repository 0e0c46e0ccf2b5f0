using ActorCluster.Demo.Checking;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;
using Npgsql;

namespace ActorCluster.MultiNode.Tests;

/// <summary>Nodes of the sample over a PostgreSQL database, as on several machines.</summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Neither_a_killed_node_nor_a_server_that_restarts_loses_what_was_acknowledged()
    {
        using var server = new PostgresServer();
        await using var cluster = new SampleCluster(3, postgres: server.ConnectionString);
        await cluster.StartAsync();
        await using var talk = await Talk.BeginAsync(cluster, 6);
        await talk.GoesOnAsync("before the kill", TimeSpan.FromSeconds(10), 20);
        output.WriteLine($"before: {talk.TakeLongestWait()}");

        await cluster[0].KillAsync();
        var served = await talk.GoesOnAsync("after node1 was killed", TimeSpan.FromSeconds(10), 5);
        output.WriteLine($"all users served after {served.TotalMilliseconds:0} ms, {talk.TakeLongestWait()}");

        await using (var user = await RawClient.ConnectAsync(cluster[1], "user0"))
        {
            server.Stop();
            // Whether it was written nobody knows, so it is to be repeated.
            var refusal = await user.CommandAsync("say", "all", "while the store is away", orRefusal: true);
            Assert.Equal(
                ("StoreUnavailable", true),
                (refusal.GetProperty("code").GetString(), refusal.GetProperty("retry").GetBoolean())
            );
        }
        server.Start();
        var back = await talk.GoesOnAsync("after the server was started again", TimeSpan.FromSeconds(5), 1);
        output.WriteLine(
            $"all users served {back.TotalMilliseconds:0} ms after the server was back, {talk.TakeLongestWait()}"
        );
        Assert.Equal("node2 node3", await cluster[2].MembersUpAsync());

        await talk.EndAsync();
        cluster.Nodes.RemoveAt(0);
        Assert.Equal("", await cluster.StopAsync());
        foreach (var node in cluster.Nodes)
            Assert.DoesNotContain("only-for-tests", node.Log, StringComparison.Ordinal);
        await using var store = new NpgsqlConnection(
            $"{server.ConnectionString};Search Path=actorcluster;Pooling=false"
        );
        await store.OpenAsync();
        Assert.Equal("", talk.Judge(JournalReader.Read(store)));
    }
}
