using System.Collections.Concurrent;
using ActorCluster.Admin;
using ActorCluster.Hosting;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Lifecycle;

/// <summary>
/// Nodes of an application with Akka.NET's own remoting, seed node and SQL journal. The first that starts is the seed.
/// </summary>
internal sealed class StockCluster(ITestOutputHelper output) : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-test-");
    private readonly List<IHost> _hosts = [];
    private int _seed;

    public ConcurrentQueue<string> Log { get; } = [];

    public string File => Path.Combine(_folder.FullName, "shop.db");

    /// <param name="with">What the node adds; null for a member without ActorCluster.</param>
    /// <param name="role">Its role.</param>
    /// <param name="isOwnSeed">It forms a cluster of its own.</param>
    /// <param name="hasServices">It calls <c>AddClusterServices</c>.</param>
    public async Task<IServiceProvider> StartAsync(
        Action<AkkaConfigurationBuilder>? with,
        string role = "shop",
        bool isOwnSeed = false,
        bool hasServices = true
    )
    {
        var port = TestPorts.Next();
        if (_seed == 0)
            _seed = port;
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddProvider(new NodeLogCollector($"{port}", Log.Enqueue));
        if (with is not null && hasServices)
            builder.Services.AddClusterServices();
        builder.Services.AddAkka("shop", akka =>
        {
            akka.ConfigureLoggers(loggers =>
                    loggers.ClearLoggers().AddLoggerFactory().LogLevel = Akka.Event.LogLevel.WarningLevel
                )
                .WithRemoting("127.0.0.1", port)
                .WithClustering(
                    new Akka.Cluster.Hosting.ClusterOptions
                    {
                        SeedNodes = [$"akka.tcp://shop@127.0.0.1:{(isOwnSeed ? port : _seed)}"],
                        Roles = [role],
                    }
                )
                .WithSqlPersistence($"Data Source={File}", LinqToDB.ProviderName.SQLiteMS);
            with?.Invoke(akka);
        });
        var host = builder.Build();
        _hosts.Add(host);
        await host.StartAsync().WaitAsync(TestCluster.DefaultTimeout);
        return host.Services;
    }

    public static Task ReadyAsync(params IServiceProvider[] nodes) =>
        Task.WhenAll(
            nodes.Select(node =>
                TestCluster.UntilAsync(
                    "the node is ready",
                    () => node.GetRequiredService<IGatewayNode>().Readiness,
                    readiness => readiness.IsReady
                )
            )
        );

    public async ValueTask DisposeAsync()
    {
        foreach (var line in Log)
            output.WriteLine(line);
        await Task.WhenAll(_hosts.Select(host => host.StopAsync()))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _hosts.ForEach(host => host.Dispose());
        _folder.Remove();
    }
}
