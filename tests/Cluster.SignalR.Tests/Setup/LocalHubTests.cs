using System.Net.WebSockets;
using System.Text;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.SignalR.Tests;

/// <summary>A node that never joins a cluster.</summary>
public sealed class LocalHubTests : IAsyncLifetime
{
    private WebApplication _app = null!;

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        builder.Services.AddServerSideBlazor();
        builder.Services.AddSignalR().AddLocalHub<EchoHub>().AddClusterBackplane();
        builder.Services.AddSingleton<HubLifetimeManager<ReplacedHub>, DefaultHubLifetimeManager<ReplacedHub>>();
        builder.Services.AddAkka("shop", akka =>
            akka.AddHocon("akka { loglevel = OFF, stdout-loglevel = OFF }", HoconAddMode.Prepend)
                .WithRemoting("127.0.0.1", 0)
                .WithClustering()
                .WithClusterBackplane()
        );
        _app = builder.Build();
        _app.MapHub<EchoHub>("/local");
        _app.MapHub<ReplacedHub>("/replaced");
        _app.MapBlazorHub();
        await _app.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
    }

    [Theory]
    [InlineData("/local")]
    [InlineData("/replaced")]
    public async Task A_hub_that_is_left_out_serves_its_clients(string path)
    {
        var heard = new TaskCompletionSource<string>();
        await using var client = new HubConnectionBuilder().WithUrl(_app.Urls.Single() + path).Build();
        client.On("Said", (string text) => heard.SetResult(text));

        await client.StartAsync();
        await client.InvokeAsync(nameof(EchoHub.Say), "hello");

        Assert.Equal("hello", await heard.Task.WaitAsync(FakeClient.Patience));
    }

    [Fact]
    public async Task Blazor_completes_its_handshake()
    {
        using var patience = new CancellationTokenSource(FakeClient.Patience);
        using var socket = new ClientWebSocket();
        var answer = new byte[100];

        await socket.ConnectAsync(new Uri($"{_app.Urls.Single().Replace("http", "ws")}/_blazor"), patience.Token);
        await socket.SendAsync(
            "{\"protocol\":\"blazorpack\",\"version\":1}\u001e"u8.ToArray(),
            WebSocketMessageType.Text,
            true,
            patience.Token
        );
        var received = await socket.ReceiveAsync(answer, patience.Token);

        Assert.Equal("{}\u001e", Encoding.UTF8.GetString(answer, 0, received.Count));
    }

    public class EchoHub : Hub
    {
        public Task Say(string text) => Clients.All.SendAsync("Said", text);
    }

    public sealed class ReplacedHub : EchoHub;
}
