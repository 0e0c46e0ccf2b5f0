using System.Net.WebSockets;
using System.Security.Claims;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Diagnosis;
using ActorCluster.Gateway.Tests.Hosts;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway.Tests;

/// <summary>A gateway on a socket of its own, in this process, before a host in memory.</summary>
internal sealed class TestNode : IAsyncDisposable
{
    private readonly WebApplication _app;
    private Task? _stopped;

    private TestNode(MemoryHost host, WebApplication app) => (Host, _app) = (host, app);

    public MemoryHost Host { get; }

    public MemoryCluster Cluster => Host.Cluster;

    public ClusterGateway Gateway => _app.Services.GetRequiredService<ClusterGateway>();

    public string Name => Host.Name;

    public Uri Url { get; private set; } = new("http://unknown");

    public static Task<TestNode> StartAsync() => StartAsync(new MemoryHost("node1", new MemoryCluster()));

    public static async Task<TestNode> StartAsync(MemoryHost host, IRoomPolicy? policy = null)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        // As AddClusterGateway does, but for the node.
        builder
            .Services.AddSingleton<IChatHost>(host)
            .AddSingleton<IGatewayNode>(host)
            .AddSingleton<TimeProvider>(host.Time)
            .AddSingleton<IRoomFiles>(host.Cluster.Files);
        builder
            .Services.AddSingleton<ClusterGateway>()
            .AddSingleton<IClientTransport>(provider => provider.GetRequiredService<ClusterGateway>());
        builder.Services.AddSingleton<IStartupFilter, HandshakeFilter>();
        if (policy is not null)
            builder
                .Services.AddSingleton(policy)
                .AddSingleton(new OptionsFeature(null!, new ClusterOptions(), "Cluster"));
        var app = builder.Build();
        app.UseWebSockets();
        app.Use(
            (context, next) =>
            {
                if (context.Request.Query["user"].ToString() is { Length: > 0 } user)
                    context.User = new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Name, user)], "query"));
                if (!context.Request.Query["user"].Equals("unchecked"))
                    return next(context);
                context.Response.StatusCode = 401;
                return Task.CompletedTask;
            }
        );
        app.MapClusterGateway("/ws");
        app.Map("/own", async context =>
        {
            using var socket = await context.WebSockets.AcceptWebSocketAsync();
            await socket.SendAsync(Array.Empty<byte>(), WebSocketMessageType.Binary, true, default);
            await socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, default);
        });
        app.MapClusterHealth();
        app.MapClusterStatus();
        await app.StartAsync();
        var url = app.Urls.Single();
        host.Cluster.Nodes = host.Cluster.Nodes.Add(new ChatNode(host.Name, url));
        return new TestNode(host, app) { Url = new Uri(url) };
    }

    /// <summary>Sends the clients elsewhere, as a node does before its shards move.</summary>
    public Task LeaveAsync()
    {
        Host.Readiness = new NodeReadiness(false, "the node is stopping");
        Cluster.Nodes = Cluster.Nodes.RemoveAll(node => node.Name == Name);
        return _app.Services.GetRequiredService<IClientTransport>().StopAsync("The node is stopping.");
    }

    /// <summary>Leaves, and ends the server; a second call waits for the first.</summary>
    public Task StopAsync() => _stopped ??= StopOnceAsync();

    public async ValueTask DisposeAsync() => await StopAsync();

    private async Task StopOnceAsync()
    {
        await LeaveAsync();
        await _app.StopAsync();
        await _app.DisposeAsync();
    }
}
