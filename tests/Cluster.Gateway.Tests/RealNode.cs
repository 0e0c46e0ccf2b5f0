using System.Security.Claims;
using ActorCluster.Admin;
using ActorCluster.Hosting;
using Akka.Hosting;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// A whole node in this process, on an SQLite file. Its clients sign in as <c>name</c>, <c>name/session</c> or
/// <c>name/session/seconds</c>.
/// </summary>
internal sealed class RealNode : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly string _store;

    private RealNode(WebApplication app, string store) => (_app, _store) = (app, store);

    public Uri Url => new(_app.Urls.Single());

    public static async Task<RealNode> StartAsync(
        TempFolder folder,
        string name = "node1",
        Uri? url = null,
        Action<IServiceCollection>? after = null,
        TimeProvider? clock = null,
        Action<WebApplication>? map = null,
        Func<AkkaConfigurationBuilder, AkkaConfigurationBuilder>? kinds = null,
        Action<ClusterOptions>? configure = null
    )
    {
        var builder = WebApplication.CreateSlimBuilder();
        var (clients, store) = (
            url?.GetLeftPart(UriPartial.Authority) ?? $"http://127.0.0.1:{TestPorts.Next()}",
            folder.At("cluster.db")
        );
        builder.WebHost.UseUrls(clients);
        builder.Logging.ClearProviders();
        builder.Services.AddAuthentication("query").AddScheme<AuthenticationSchemeOptions, QuerySignIn>("query", null);
        builder.Services.AddClusterGateway();
        kinds ??= akka => akka;
        builder.Services.AddAkka("collab", akka => kinds(
                    akka.WithClusterNode(builder.Configuration.GetSection("Cluster"), options =>
                        {
                            (options.Secret, options.Data, options.Store.Sqlite) = (
                                "only for tests",
                                folder.At(name),
                                store
                            );
                            (options.Node.Name, options.Node.Clients) = (name, clients);
                            options.Node.Clock = clock ?? TimeProvider.System;
                            configure?.Invoke(options);
                        })
                        .WithPresence()
                        .WithChatRooms()
                        .WithConferences()
                )
                .WithActors((system, registry) => registry.Register<RealNode>(system.DeadLetters)));
        after?.Invoke(builder.Services);
        var app = builder.Build();
        app.UseWebSockets();
        app.UseAuthentication();
        app.MapClusterGateway("/ws");
        map?.Invoke(app);
        await app.StartAsync();
        var node = new RealNode(app, store);
        await Eventually.IsAsync(
            "the node is ready",
            () => node.Get<IGatewayNode>().Readiness.IsReady,
            () => $"{node.Get<IGatewayNode>().Readiness}"
        );
        return node;
    }

    public T Get<T>()
        where T : notnull => _app.Services.GetRequiredService<T>();

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
        using var own = new SqliteConnection(
            new SqliteConnectionStringBuilder { DataSource = _store }.ConnectionString
        );
        SqliteConnection.ClearPool(own);
    }

    /// <summary>Reports the expiry as the handlers of cookies and bearer tokens do.</summary>
    private sealed class QuerySignIn(IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory logs)
        : AuthenticationHandler<AuthenticationSchemeOptions>(
            options,
            logs,
            System.Text.Encodings.Web.UrlEncoder.Default
        )
    {
        protected override Task<AuthenticateResult> HandleAuthenticateAsync()
        {
            var given = $"{Request.Headers.Authorization}".Split(' ') is ["Bearer", var token]
                ? token
                : $"{Request.Query["user"]}";
            if (given.Split('/') is not [{ Length: > 0 } name, .. var rest])
                return Task.FromResult(AuthenticateResult.NoResult());
            var user = new ClaimsPrincipal(
                new ClaimsIdentity([new(ClaimTypes.Name, name), new("sid", rest.FirstOrDefault("first"))], "query")
            );
            var lasts =
                rest is [_, var seconds] && int.TryParse(seconds, out var count)
                    ? TimeSpan.FromSeconds(count)
                    : (TimeSpan?)null;
            return Task.FromResult(
                AuthenticateResult.Success(
                    new(user, new AuthenticationProperties { ExpiresUtc = DateTimeOffset.UtcNow + lasts }, "query")
                )
            );
        }
    }
}
