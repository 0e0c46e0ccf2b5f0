using System.Threading.Channels;
using ActorCluster.Tests.Shared;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.SignalR.Tests;

/// <summary>
/// Web servers in a cluster with Akka.NET's default settings. Two have the backplane from the start, and a third member
/// has none. All that passes between members goes through relays.
/// </summary>
public sealed class StockCluster : IAsyncLifetime
{
    internal List<StockNode> Nodes { get; } = [];

    internal StockNode this[int index] => Nodes[index];

    public async ValueTask InitializeAsync()
    {
        await AddAsync();
        await AddAsync();
        await AddAsync(hasBackplane: false);
        foreach (var node in Nodes.Take(2))
            await node.Get<IHubDirectory<TestHub>>().CountConnectionsAsync();
    }

    public async ValueTask DisposeAsync() => await Task.WhenAll(Nodes.Select(node => node.DisposeAsync().AsTask()));

    internal async Task<StockNode> AddAsync(bool hasBackplane = true)
    {
        var node = new StockNode(Nodes.FirstOrDefault(), hasBackplane);
        Nodes.Add(node);
        await node.App.StartAsync();
        return node;
    }
}

internal sealed class StockNode : IAsyncDisposable, IUserIdProvider
{
    public StockNode(StockNode? seed, bool hasBackplane, bool joins = true)
    {
        var port = TestPorts.Next();
        Link = new TcpRelay(port);
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        if (hasBackplane)
            builder
                .Services.AddSingleton<IUserIdProvider>(this)
                .AddSignalR()
                .AddMessagePackProtocol()
                .AddClusterBackplane();
        builder.Services.AddAkka("shop", akka =>
        {
            akka.ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
                .AddHocon("akka.stdout-loglevel = OFF", HoconAddMode.Prepend)
                .WithRemoting("127.0.0.1", port, "127.0.0.1", Link.Port)
                .WithClustering(
                    new ClusterOptions
                    {
                        SeedNodes = joins ? [$"akka.tcp://shop@127.0.0.1:{(seed ?? this).Link.Port}"] : [],
                    }
                );
            if (hasBackplane)
                akka.WithClusterBackplane();
        });
        App = builder.Build();
        if (hasBackplane)
            App.MapHub<TestHub>("/hub", options => options.AllowStatefulReconnects = true);
    }

    public WebApplication App { get; }

    public TcpRelay Link { get; }

    public int Port => new Uri(App.Urls.Single()).Port;

    public IHubClients Clients => Get<IHubContext<TestHub>>().Clients;

    public T Get<T>()
        where T : notnull => App.Services.GetRequiredService<T>();

    public string? GetUserId(HubConnectionContext connection) => connection.GetHttpContext()!.Request.Query["user"];

    public async Task<RealClient> ConnectAsync(
        string user,
        string group,
        HttpTransportType transport = HttpTransportType.WebSockets,
        string protocol = "json",
        TcpRelay? resumingVia = null
    )
    {
        var builder = new HubConnectionBuilder().WithUrl(
            $"http://127.0.0.1:{resumingVia?.Port ?? Port}/hub?user={user}",
            transport
        );
        if (protocol == "messagepack")
            builder.AddMessagePackProtocol();
        if (resumingVia is not null)
            builder.WithStatefulReconnect();
        var client = new RealClient(builder.Build());
        await client.Hub.StartAsync();
        await client.Hub.InvokeAsync("Join", group);
        return client;
    }

    public async ValueTask DisposeAsync()
    {
        await App.StopAsync();
        await App.DisposeAsync();
        Link.Dispose();
    }
}

/// <summary>The official .NET client.</summary>
internal sealed class RealClient : IAsyncDisposable
{
    private readonly Channel<string> _heard = Channel.CreateUnbounded<string>();
    private readonly TaskCompletionSource<Exception?> _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public RealClient(HubConnection hub)
    {
        Hub = hub;
        hub.On("Said", (string text) =>
        {
            _heard.Writer.TryWrite(text);
        });
        hub.On("Ask", (string item) => new Order { Item = item, Count = 3 });
        hub.Closed += cause => Task.FromResult(_closed.TrySetResult(cause));
    }

    public HubConnection Hub { get; }

    public Task<Exception?> ClosedAsync() => _closed.Task.WaitAsync(FakeClient.Patience);

    public async Task<List<string>> HearAsync(int count)
    {
        List<string> texts = [];
        while (texts.Count < count)
            texts.Add(await _heard.Reader.ReadAsync().AsTask().WaitAsync(FakeClient.Patience));
        return texts;
    }

    public ValueTask DisposeAsync() => Hub.DisposeAsync();
}
