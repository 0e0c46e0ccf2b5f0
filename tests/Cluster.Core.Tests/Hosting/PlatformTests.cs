using ActorCluster.Admin;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Shared;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Hosting;

public sealed class PlatformTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("Data Source=chat.db", "", "Data Source=chat.db|")]
    [InlineData(" Host=db;Database=chat", "", "|Host=db;Database=chat")]
    [InlineData("postgres://chat@db/chat", "", "|postgres://chat@db/chat")]
    [InlineData("Host=db;Database=chat", "own.db", "own.db|")]
    public void A_replica_has_a_name_of_its_own_and_the_connection_string(
        string connection,
        string sqlite,
        string store
    )
    {
        var options = OptionsOf($"ConnectionStrings:actorcluster={connection}", $"Cluster:Store:Sqlite={sqlite}");

        Assert.Equal(store, $"{options.Store.Sqlite}|{options.Store.Postgres}");
        Assert.Matches("-[0-9a-f]{8}$", options.Node.Name);
    }

    [Fact]
    public async Task A_replica_that_has_left_is_omitted_for_people_and_kept_for_scripts()
    {
        await using var net = new TestCluster(output)
        {
            Settings = (_, options) => options.Data = options.Data.TrimEnd('*'),
        };
        var stays = net.Start("stays");
        await TestCluster.ServeAsync(stays);
        TestNode[] leaving = [net.Start("named"), net.Start("web-*")];
        await TestCluster.UntilAsync("three nodes are up", () => Listed().Count(row => row.EndsWith("up")) == 3);

        foreach (var node in leaving)
            await node.StopAsync();

        await TestCluster.UntilAsync("two have left", () => Listed().Count(row => !row.EndsWith("out")) == 1);
        var overview = await stays.Get<IOperator>().ViewAsync("overview", AdminArguments.Empty);
        var nodes = await stays.Get<IOperator>().ViewAsync("nodes", AdminArguments.Empty);
        Assert.Equal(["named", "stays"], overview["nodes"]!.AsArray().Select(row => $"{row!["name"]}"));
        Assert.Equal(3, nodes["nodes"]!.AsArray().Count);
        Assert.Equal(["named", "stays"], await stays.SeeAsync("nodes", "name", "retired=omit"));

        IEnumerable<string> Listed() =>
            NodeViews.FromSnapshot(stays.Get<NodeState>()).Select(row => $"{row!["name"]} {row["health"]}");
    }

    [Theory]
    [InlineData("Cluster:Node:Zone=a", "Set ConnectionStrings:actorcluster")]
    [InlineData("Cluster:Node:Bind=8091 Cluster:Store:Sqlite=a.db", "Cluster:Node:Bind is '8091'")]
    public void A_mistake_is_named(string setting, string message) =>
        Assert.Contains(
            message,
            Assert.Throws<ClusterStartException>(() => OptionsOf(setting.Split(' '))).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task A_node_is_reached_through_a_mapped_port_and_is_unhealthy_without_its_database()
    {
        var bound = TestPorts.Next();
        using var mapping = new TcpRelay(bound);
        await using var net = new TestNet(output)
        {
            Settings = (name, options) => options.Node.Bind = name == "mapped" ? $"127.0.0.1:{bound}" : "",
            Services = (_, services) => services.AddHealthChecks().AddClusterNode(),
        };
        var mapped = net.Start("mapped", port: mapping.Port);
        await TestCluster.ServeAsync(mapped);
        await TestCluster.ServeAsync(mapped, net.Start("other"));
        var health = mapped.Get<HealthCheckService>();

        await TestCluster.UntilAsync(
            "it is healthy",
            () => health.CheckHealthAsync(),
            report => report.Status == HealthStatus.Healthy
        );
        mapped.CutStore();
        await TestCluster.UntilAsync(
            "it is not",
            () => health.CheckHealthAsync(),
            report => report.Status == HealthStatus.Unhealthy
        );
    }

    private static ClusterOptions OptionsOf(params string[] settings)
    {
        var configuration = new ConfigurationBuilder()
            .AddCommandLine([.. settings, "Cluster:Secret=only for tests"])
            .Build();
        var akka = new AkkaConfigurationBuilder(new ServiceCollection(), "chat").WithClusterReplica(configuration);
        return ClusterNode.GetOrAdd(akka).Get<OptionsFeature>().Options;
    }
}
