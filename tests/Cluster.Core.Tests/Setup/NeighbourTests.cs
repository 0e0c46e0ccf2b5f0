using System.Collections.Concurrent;
using ActorCluster.Common;
using ActorCluster.Hosting;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Hosting;

/// <summary>A node beside what an application sets up in Akka.NET for itself.</summary>
public sealed class NeighbourTests(ITestOutputHelper output) : IDisposable, ILoggerProvider, ILogger
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-test-");
    private readonly ConcurrentQueue<string> _logged = [];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task WithRemoting_may_stand_before_or_after_it(bool isBefore)
    {
        Action<AkkaConfigurationBuilder> remoting = akka => akka.WithRemoting("127.0.0.1", 0);
        await RunAsync(isBefore ? remoting : null, isBefore ? null : remoting, system =>
            Assert.Single(Akka.Cluster.Cluster.Get(system).State.Members)
        );
    }

    [Fact]
    public Task WithClustering_before_it_leaves_our_times_of_sharding_and_the_applications_own() =>
        RunAsync(
            akka =>
                akka.WithClustering()
                    .AddHocon("akka.cluster.sharding.shard-failure-backoff = 7s", HoconAddMode.Prepend),
            null,
            system =>
                Assert.Equal(
                    (TimeSpan.FromMilliseconds(190), TimeSpan.FromSeconds(7)),
                    ClusterShardingSettings.Create(system).TuningParameters is var tuning
                        ? (tuning.RetryInterval, tuning.ShardFailureBackoff)
                        : default
                )
        );

    [Theory]
    [InlineData("akka.cluster.seed-nodes", "[\"akka.ssl.tcp://collab@127.0.0.1:1\"]")]
    [InlineData("akka.cluster.min-nr-of-members", "2")]
    [InlineData("akka.cluster.downing-provider-class", "\"Akka.Cluster.SBR.SplitBrainResolverProvider, Akka.Cluster\"")]
    [InlineData("akka.persistence.journal.actorcluster.replay-filter.mode", "warn")]
    public async Task A_setting_that_could_split_the_cluster_or_lose_events_stops_the_start(string key, string value)
    {
        await using var net = new TestNet(output)
        {
            With = akka => akka.AddHocon($"{key} = {value}", HoconAddMode.Prepend),
        };

        Assert.Equal(ExitCodes.Rejected, await net.Start("ann").Ended.WaitAsync(TestCluster.DefaultTimeout));
        await net.NotedAsync($"{key} is ");
    }

    [Fact]
    public async Task Akka_logs_through_ILogger_and_a_start_makes_no_dead_letter()
    {
        await RunAsync(null, null, system =>
        {
            Akka.Event.LoggingExtensions.Warning(system.Log, "from Akka");
            Assert.True(
                SpinWait.SpinUntil(
                    () => _logged.Any(line => line.Contains("from Akka", StringComparison.Ordinal)),
                    TimeSpan.FromSeconds(10)
                )
            );
            Assert.DoesNotContain(_logged, line => line.Contains("dead letter", StringComparison.OrdinalIgnoreCase));
        });
    }

    [Fact]
    public async Task The_applications_remembered_entities_start_again_after_a_restart()
    {
        var starts = new ConcurrentQueue<string>();
        await using var net = new TestNet(output)
        {
            With = akka =>
                akka.WithShardRegion<Order>(
                    "order",
                    id => Props.Create(() => new Order(id, starts)),
                    HashCodeMessageExtractor.Create(2, message => message as string),
                    new() { RememberEntities = true }
                ),
        };
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await ann.Region<Order>().Ask("order-17", TestCluster.DefaultTimeout);

        await ann.StopAsync();
        await net.Start("ann").ServesWithAsync();

        await TestCluster.UntilAsync(
            "it starts unasked",
            () => starts.Count,
            count => count == 2,
            TimeSpan.FromSeconds(20)
        );
    }

    public void Dispose()
    {
        foreach (var line in _logged)
            output.WriteLine(line);
        _folder.Remove();
    }

    ILogger ILoggerProvider.CreateLogger(string categoryName) => this;

    IDisposable? ILogger.BeginScope<TState>(TState state) => null;

    bool ILogger.IsEnabled(LogLevel logLevel) => true;

    void ILogger.Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    ) => _logged.Enqueue(formatter(state, exception));

    private async Task RunAsync(
        Action<AkkaConfigurationBuilder>? before,
        Action<AkkaConfigurationBuilder>? after,
        Action<ActorSystem> check
    )
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddProvider(this);
        builder.Services.AddClusterServices();
        builder.Services.AddAkka("collab", akka =>
        {
            before?.Invoke(akka);
            akka.WithClusterNode(builder.Configuration.GetSection("Cluster"), options =>
                {
                    (options.Secret, options.Data, options.Store.Sqlite) = (
                        "only for tests",
                        _folder.FullName,
                        Path.Combine(_folder.FullName, "cluster.db")
                    );
                    (options.Node.Name, options.Node.Link) = ("ann", $"127.0.0.1:{TestPorts.Next()}");
                })
                .WithChatRooms();
            after?.Invoke(akka);
        });
        using var host = builder.Build();
        await host.StartAsync().WaitAsync(TestCluster.DefaultTimeout);
        try
        {
            check(host.Services.GetRequiredService<ActorSystem>());
        }
        finally
        {
            await host.StopAsync();
        }
    }

    private sealed class Order : UntypedActor
    {
        public Order(string id, ConcurrentQueue<string> starts) => starts.Enqueue(id);

        protected override void OnReceive(object message) => Sender.Tell(message);
    }
}
