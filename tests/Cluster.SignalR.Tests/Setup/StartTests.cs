using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.SignalR.Tests;

public sealed class StartTests
{
    [Theory]
    [InlineData("signalr", "call WithClusterBackplane() inside AddAkka")]
    [InlineData("signalr cluster", "call WithClusterBackplane() inside AddAkka")]
    [InlineData("cluster backplane", "call AddSignalR().AddClusterBackplane()")]
    [InlineData("signalr backplane", "call WithClustering or WithClusterNode")]
    public async Task A_missing_call_fails_the_start_and_is_named(string calls, string advice)
    {
        using var host = Build(calls);

        var failure = await Assert.ThrowsAnyAsync<Exception>(() => host.StartAsync());

        Assert.Contains(advice, failure.Message);
        await host.StopAsync();
    }

    [Fact]
    public async Task Wrong_options_are_all_named()
    {
        using var host = Build("signalr", options =>
            (options.MaxMessageBytes, options.Timeout) = (16 << 20, TimeSpan.Zero)
        );

        var failure = await Assert.ThrowsAnyAsync<Exception>(() => host.StartAsync());

        Assert.Contains("MaxClientBacklogBytes is 8388608; give at least MaxMessageBytes", failure.Message);
        Assert.Contains("Timeout is 00:00:00", failure.Message);
    }

    [Fact]
    public async Task A_node_without_seed_nodes_says_so()
    {
        using var host = Build("signalr cluster backplane", options => options.Timeout = TimeSpan.FromSeconds(1));
        await host.StartAsync();

        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            host.Services.GetRequiredService<IHubContext<OtherHub>>().Clients.All.SendAsync("Said")
        );

        Assert.Contains("has not joined a cluster; check its seed nodes", failure.Message);
        await host.StopAsync();
    }

    [Fact]
    public async Task A_client_is_not_told_that_it_is_connected_before_its_node_has_joined()
    {
        await using var node = new StockNode(seed: null, hasBackplane: true, joins: false);
        await node.App.StartAsync();
        await using var client = new HubConnectionBuilder()
            .WithUrl($"http://127.0.0.1:{node.Port}/hub?user=ann")
            .Build();
        var cluster = Akka.Cluster.Cluster.Get(node.Get<ActorSystem>());

        var starting = client.StartAsync();

        await Assert.ThrowsAsync<TimeoutException>(() => starting.WaitAsync(TimeSpan.FromSeconds(2)));
        cluster.Join(cluster.SelfAddress);
        await starting;
        await client.InvokeAsync("Join", "red");
        Assert.Equal(["ann"], await node.Get<IHubDirectory<TestHub>>().UsersAsync("red"));
    }

    private static IHost Build(string calls, Action<ClusterBackplaneOptions>? options = null)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        if (calls.Contains("signalr"))
            builder.Services.AddLogging().AddSignalR().AddClusterBackplane(options);
        if (calls == "signalr")
            return builder.Build();
        builder.Services.AddAkka("shop", akka =>
        {
            akka.AddHocon("akka { loglevel = OFF, stdout-loglevel = OFF }", HoconAddMode.Prepend);
            if (calls.Contains("backplane"))
                akka.WithClusterBackplane();
            if (calls.Contains("cluster"))
                akka.WithRemoting("127.0.0.1", 0).WithClustering();
        });
        return builder.Build();
    }
}
