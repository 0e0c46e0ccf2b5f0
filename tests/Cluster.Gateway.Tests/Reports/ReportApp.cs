using System.Collections.Concurrent;
using System.Security.Claims;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Client;
using ActorCluster.Hosting;
using ActorCluster.Reports;
using ActorCluster.Tests.Shared;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests.Reports;

/// <summary>A node with reports, a handler, and a webhook to itself. The user "admin" is one.</summary>
public class ReportApp : IAsyncLifetime
{
    private readonly TempFolder _folder = new();
    private readonly HttpClient _http = new();
    private WebApplication _app = null!;

    internal Recorder Handler { get; } = new();

    internal ConcurrentQueue<JsonNode> Webhooks { get; } = [];

    internal IChatRooms Rooms => Get<IChatRooms>();

    internal IReports Reports => Get<IReports>();

    private protected virtual string[] Store => [];

    public async ValueTask InitializeAsync()
    {
        var url = $"http://127.0.0.1:{TestPorts.Next()}";
        var builder = TestApp.Builder(
            _folder,
            akka => akka.WithReportHandler<Recorder>("Tickets"),
            [
                $"--urls={url}",
                "--Cluster:Inbox:Reports=true",
                $"--Cluster:Webhooks:desk:Url={url}/hook",
                "--Cluster:Webhooks:desk:Secret=another secret for tests",
                "--Cluster:Webhooks:desk:Events=report.opened,report.decided",
                .. Store,
            ]
        );
        builder.Services.AddSingleton(Handler);
        _app = builder.Build();
        _app.Use(
            (context, next) =>
            {
                var user = $"{context.Request.Query["user"]}";
                context.User = new(
                    new ClaimsIdentity([new(ClaimTypes.Name, user), new(ClaimTypes.Role, user)], "test")
                );
                return next(context);
            }
        );
        _app.MapPost("/hook", async context => Webhooks.Enqueue((await JsonNode.ParseAsync(context.Request.Body))!));
        _app.MapClusterGateway("/ws");
        _app.MapClusterApi();
        await _app.StartAsync();
        await Eventually.IsAsync("the node is ready", () => Get<IGatewayNode>().Readiness.IsReady, () => "it is not");
    }

    public virtual async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
        _http.Dispose();
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    internal T Get<T>()
        where T : notnull => _app.Services.GetRequiredService<T>();

    internal async Task<ClusterClient> ConnectAsync(string user)
    {
        var client = new ClusterClient(new ClusterClientOptions { Hosts = [new(_app.Urls.Single())], User = user });
        await client.ConnectAsync();
        return client;
    }

    internal async Task<JsonNode> PostAsync(string user, string path, string body)
    {
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        using var response = await _http.PostAsync($"{_app.Urls.Single()}/api/chat/{path}?user={user}", content);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync() is { Length: > 0 } text ? text : "{}")!;
    }

    /// <summary>The first user owns the room.</summary>
    internal async Task JoinAsync(string room, params string[] users)
    {
        foreach (var user in users)
            await Rooms.JoinAsync(room, user);
    }

    internal async Task<long> SayAsync(string room, string user, string text) =>
        (await Rooms.SayAsync(room, user, text)).Seq;

    internal async Task<string> TextsAsync(string room) =>
        string.Join(
            ", ",
            (await Rooms.HistoryAsync(room))
                .Where(entry => entry is { Kind: RoomEntryKind.Said, IsOff: false })
                .Select(entry => entry.Text)
        );

    /// <summary>Its first call for a report with the reason "flaky" fails.</summary>
    internal sealed class Recorder : ConcurrentQueue<(string What, Report Report)>, IReportHandler
    {
        private int _flakyCalls;

        public Task HandleOpenedAsync(Report report, CancellationToken cancel)
        {
            if (report.Reason == "flaky" && Interlocked.Increment(ref _flakyCalls) == 1)
                throw new IOException("The ticket system is down.");
            Enqueue(("opened", report));
            return Task.CompletedTask;
        }

        public Task HandleDecidedAsync(Report report, CancellationToken cancel)
        {
            Enqueue(("decided", report));
            return Task.CompletedTask;
        }
    }
}

public sealed class PostgresReportApp : ReportApp
{
    private readonly PostgresServer _server = new();

    private protected override string[] Store =>
        ["--Cluster:Store:Sqlite=", $"--Cluster:Store:Postgres={_server.ConnectionString}"];

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _server.Dispose();
    }
}
