using System.Threading.Channels;
using ActorCluster.Hosting;
using ActorCluster.SignalR;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway.Tests;

public sealed class BackplaneHostTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    [Fact]
    public async Task A_host_with_only_the_backplane_runs_without_a_database_and_is_rebuilt_when_it_is_downed()
    {
        var started = Channel.CreateUnbounded<WebApplication>();
        using var stop = new CancellationTokenSource();
        var running = ClusterHost.RunAsync([], _ => Build(started), stop.Token);
        _ = running.ContinueWith(_ => started.Writer.Complete(), TaskScheduler.Default);

        var first = await ServesAsync(started);
        first.Down(first.SelfAddress);
        var second = await ServesAsync(started);
        await stop.CancelAsync();

        Assert.NotEqual(first.SelfUniqueAddress, second.SelfUniqueAddress);
        Assert.Equal(0, await running.WaitAsync(Patience));
    }

    private static async Task<Akka.Cluster.Cluster> ServesAsync(Channel<WebApplication> started)
    {
        var app = await started.Reader.ReadAsync().AsTask().WaitAsync(Patience);
        var cluster = Akka.Cluster.Cluster.Get(app.Services.GetRequiredService<ActorSystem>());
        cluster.Join(cluster.SelfAddress);
        await using var client = new HubConnectionBuilder()
            .WithUrl($"{app.Urls.Single()}/hub")
            .AddMessagePackProtocol()
            .Build();
        await client.StartAsync();
        Assert.Equal(1, await client.InvokeAsync<int>(nameof(CountingHub.Count)));
        return cluster;
    }

    private static WebApplication Build(Channel<WebApplication> started)
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        builder.Services.AddSignalR().AddMessagePackProtocol().AddClusterBackplane();
        builder.Services.AddAkka("shop", akka =>
            akka.AddHocon("akka { loglevel = OFF, stdout-loglevel = OFF }", HoconAddMode.Prepend)
                .WithRemoting("127.0.0.1", 0)
                .WithClustering()
                .WithClusterBackplane()
        );
        var app = builder.Build();
        app.MapHub<CountingHub>("/hub");
        app.Lifetime.ApplicationStarted.Register(() => started.Writer.TryWrite(app));
        return app;
    }

    public sealed class CountingHub(IHubDirectory<CountingHub> directory) : Hub
    {
        public Task<int> Count() => directory.CountConnectionsAsync();
    }
}
