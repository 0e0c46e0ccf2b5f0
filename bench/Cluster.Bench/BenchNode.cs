using ActorCluster.Admin;
using ActorCluster.Bench.Rows;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Presence;
using ActorCluster.Storage;
using ActorCluster.Users;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Bench;

/// <summary>A node as a program starts it, with its default settings.</summary>
internal sealed class BenchNode : IAsyncDisposable
{
    private readonly IHost _host;

    private BenchNode(IHost host) => _host = host;

    /// <summary>What a program calls.</summary>
    public IChatRooms Rooms => _host.Services.GetRequiredService<IChatRooms>();

    /// <inheritdoc cref="Rooms" />
    public IPresence Presence => _host.Services.GetRequiredService<IPresence>();

    /// <inheritdoc cref="Rooms" />
    public IJobs Jobs => _host.Services.GetRequiredService<IJobs>();

    /// <inheritdoc cref="Rooms" />
    public IUserData Users => _host.Services.GetRequiredService<IUserData>();

    /// <inheritdoc cref="Rooms" />
    public IEntities<Account, Deposit, Deposited> Accounts =>
        _host.Services.GetRequiredService<IEntities<Account, Deposit, Deposited>>();

    public StoreAddress Store => _host.Services.GetRequiredService<NodeState>().Store;

    /// <summary>It is a member when this returns.</summary>
    /// <param name="name">Of the node.</param>
    /// <param name="folder">For its data.</param>
    /// <param name="postgres">Connection string; null: an SQLite file in the folder.</param>
    /// <param name="settings">As on a command line; with <see cref="BenchJob.Wanted"/> it runs jobs.</param>
    public static async Task<BenchNode> StartAsync(
        string name,
        string folder,
        string? postgres,
        params string[] settings
    )
    {
        var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.Logging.AddSimpleConsole(console => console.SingleLine = true).SetMinimumLevel(LogLevel.Warning);
        builder.Logging.AddFilter("Akka.Hosting", LogLevel.None);
        builder.Services.Configure<Microsoft.Extensions.Logging.Console.ConsoleLoggerOptions>(console =>
            console.LogToStandardErrorThreshold = LogLevel.Trace
        );
        builder
            .Configuration.AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["Cluster:Node:Name"] = name,
                    ["Cluster:Data"] = folder,
                    ["Cluster:Secret"] = "only-for-benches",
                    [postgres is null ? "Cluster:Store:Sqlite" : "Cluster:Store:Postgres"] = postgres
                        ?? Path.Combine(folder, "cluster.db"),
                }
            )
            .AddCommandLine(settings);
        builder.Services.AddClusterServices();
        builder.Services.AddAkka("bench", akka =>
            WithWork(akka.WithClusterNode(builder.Configuration.GetSection("Cluster")))
                .WithChatRooms()
                .WithPresence()
                .ConfigureLoggers(loggers =>
                {
                    loggers.ClearLoggers();
                    loggers.AddLoggerFactory();
                    loggers.LogLevel = Akka.Event.LogLevel.WarningLevel;
                })
        );
        var host = builder.Build();
        await host.StartAsync().ConfigureAwait(false);
        return new BenchNode(host);

        AkkaConfigurationBuilder WithWork(AkkaConfigurationBuilder akka) =>
            settings.Contains(BenchJob.Wanted) ? akka.WithJob<BenchJob>(BenchJob.Kind)
            : settings.Contains(Feeds.Wanted) ? akka.WithFeedHandler<Feeds.Handler>("bench")
            : settings.Contains(SlowFeeds.Wanted) ? akka.WithFeedHandler<SlowFeeds.Handler>("bench")
            : settings.Contains(EntityCommands.Wanted) ? akka.WithEntities("account", new AccountRules())
            : settings.Contains(EffectRuns.Wanted)
                ? akka.WithEntities("account", new AccountRules()).WithEntities("payer", new PayerRules())
            : settings.Contains(KeyLookUps.Wanted) ? akka.WithEntities("ticket", new TicketRules())
            : akka;
    }

    public T Get<T>()
        where T : notnull => _host.Services.GetRequiredService<T>();

    /// <summary>Returns when all its shards are on other nodes.</summary>
    public async Task EmptyAsync()
    {
        var node = _host.Services.GetRequiredService<IGatewayNode>();
        await _host.Services.GetRequiredService<IDrains>().DrainAsync(node.Name).ConfigureAwait(false);
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        do await Task.Delay(TimeSpan.FromSeconds(1.5), limit.Token).ConfigureAwait(false); // The coordinator's node reads the order within a second.
        while (node.Status().Shards is var shards && (shards.IsEmpty || shards.Any(s => s.Owner == node.Name)));
    }

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync().ConfigureAwait(false);
        _host.Dispose();
    }
}
