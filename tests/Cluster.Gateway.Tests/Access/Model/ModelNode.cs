using System.Security.Claims;
using System.Text.Encodings.Web;
using System.Text.Json.Serialization.Metadata;
using ActorCluster.Admin;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using Akka.Hosting;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>A real node with all transports, a policy and feed handlers, which can be restarted.</summary>
/// <param name="postgres">The connection string of an empty database; null for SQLite.</param>
/// <param name="coverage">Gets each route of the HTTP API that is called.</param>
internal sealed class ModelNode(string? postgres, Coverage coverage) : IAsyncDisposable
{
    public static readonly TimeSpan Retention = TimeSpan.FromDays(30);

    private const string Api = "/api/chat";

    private readonly TempFolder _folder = new();
    private readonly System.Collections.Concurrent.ConcurrentBag<string> _bots = [];
    private WebApplication? _app;

    public Uri Url { get; } = new($"http://127.0.0.1:{TestPorts.Next()}");

    public HttpClient Http { get; } = new(new SocketsHttpHandler { UseProxy = false });

    public ModelClock Clock { get; } = new();

    public TenantPolicy Policy { get; } = new();

    public FeedRecorder Feed { get; } = new();

    public LogLines Warnings { get; } = [];

    public IEntities<Note, Note, Note> Notes => Get<IEntities<Note, Note, Note>>();

    public T Get<T>()
        where T : notnull => _app!.Services.GetRequiredService<T>();

    public void AddBot(string user)
    {
        _bots.Add(user);
        if (_app is not null)
            Get<AkkaConfigurationBuilder>().WithBot(user);
    }

    public async Task StartAsync()
    {
        _app = Builder().Build();
        _app.UseAuthentication();
        _app.Use(
            (context, next) =>
            {
                var pattern = (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText ?? "";
                if (pattern.StartsWith(Api, StringComparison.Ordinal))
                    coverage.AddRoute(context.Request.Method, pattern[Api.Length..]);
                return next(context);
            }
        );
        _app.MapClusterGateway("/ws");
        _app.MapClusterApi(Api);
        _app.MapClusterHub();
        foreach (var bot in _bots)
            Get<AkkaConfigurationBuilder>().WithBot(bot);
        var state = ActorCluster.Lifecycle.ClusterNode.GetOrAdd(Get<AkkaConfigurationBuilder>()).State;
        state.Times = state.Times with { RoomAwaitedMax = TimeSpan.Zero }; // No later step runs while an effect waits.
        await _app.StartAsync();
        await Eventually.IsAsync(
            "the node is ready",
            () => Get<IGatewayNode>().Readiness.IsReady,
            () => $"{Get<IGatewayNode>().Readiness}"
        );
    }

    public async Task StopAsync()
    {
        if (_app is null)
            return;
        await _app.StopAsync();
        await _app.DisposeAsync();
        _app = null;
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await StopAsync();
        using var own = new SqliteConnection(
            new SqliteConnectionStringBuilder { DataSource = _folder.At("cluster.db") }.ConnectionString
        );
        SqliteConnection.ClearPool(own);
        _folder.Dispose();
    }

    private WebApplicationBuilder Builder()
    {
        var builder = WebApplication.CreateSlimBuilder(["--hostBuilder:reloadConfigOnChange=false"]);
        var clients = Url.GetLeftPart(UriPartial.Authority);
        builder.WebHost.UseUrls(clients);
        builder.Logging.ClearProviders().AddProvider(Warnings).SetMinimumLevel(LogLevel.Warning);
        builder.Services.AddAuthentication("token").AddScheme<AuthenticationSchemeOptions, TokenSignIn>("token", null);
        builder.Services.AddSingleton<IRoomPolicy>(Policy).AddSingleton(Feed);
        builder
            .Services.AddSignalR()
            .AddJsonProtocol(json =>
                json.PayloadSerializerOptions.TypeInfoResolver = new DefaultJsonTypeInfoResolver()
            );
        builder.Services.AddClusterGateway(gateway =>
        {
            gateway.AllowsGuests = gateway.ListsPublicRooms = true;
            gateway.DisplayNameClaim = "nickname";
        });
        builder.Services.AddAkka("collab", akka =>
            akka.WithClusterNode(builder.Configuration.GetSection("Cluster"), options =>
                {
                    options.Secret = "only for tests";
                    options.Data = _folder.At("node");
                    if (postgres is null)
                        options.Store.Sqlite = _folder.At("cluster.db");
                    else
                        options.Store.Postgres = postgres;
                    options.Node.Name = "node1";
                    options.Node.Clients = clients;
                    options.Node.Clock = Clock;
                    options.Inbox.Receipts = options.Inbox.ClientsDeleteRooms = true;
                    options.Inbox.Reports = true;
                    options.Inbox.NoticeDelay = TimeSpan.FromSeconds(5);
                    options.Retention.JournalAge = Retention;
                    options.Limits.AskTimeout = ModelRun.Patience;
                })
                .WithPresence()
                .WithChatRooms()
                .WithConferences()
                .WithEntities("note", new Notes())
                .WithFeedHandler<FeedRecorder>("events")
                .WithNoticeHandler<FeedRecorder>("notices", feed => feed.Concurrency = 256)
                .WithMissedMessageHandler<FeedRecorder>("missed", feed => feed.Concurrency = 256)
        );
        return builder;
    }

    /// <summary>A token is the user's id and display name, with a dash between.</summary>
    private sealed class TokenSignIn(IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory logs)
        : AuthenticationHandler<AuthenticationSchemeOptions>(options, logs, UrlEncoder.Default)
    {
        protected override Task<AuthenticateResult> HandleAuthenticateAsync() =>
            Task.FromResult(
                $"{Request.Headers.Authorization}".Split(' ', '-') is ["Bearer", var id, var name]
                    ? AuthenticateResult.Success(
                        new(
                            new(new ClaimsIdentity([new(ClaimTypes.Name, id), new("nickname", name)], "token")),
                            "token"
                        )
                    )
                    : AuthenticateResult.NoResult()
            );
    }
}
