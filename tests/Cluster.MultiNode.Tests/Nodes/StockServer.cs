using System.Globalization;
using ActorCluster.Hosting;
using Akka.Cluster.Hosting;
using Akka.Cluster.Hosting.SBR;
using Akka.Hosting;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>
/// An application with Akka.NET's own remoting, seed nodes and SQL journal on PostgreSQL, which has added our features.
/// </summary>
internal static class StockServer
{
    /// <summary><c>akka</c> for Akka.NET's split-brain resolver, <c>store</c> for our downing provider.</summary>
    public const string Downing = "Stock:Downing";

    public static Task<int> RunAsync(string[] arguments) =>
        ClusterHost.RunAsync(arguments, given =>
            ChatServer.Build(given, "shop", (akka, settings) =>
                WithOwnCluster(akka, settings).WithClusterStore(settings.GetSection("Cluster"))
            )
        );

    private static AkkaConfigurationBuilder WithOwnCluster(AkkaConfigurationBuilder akka, IConfiguration settings)
    {
        var self = settings["Stock:Link"]!;
        var seeds = settings["Stock:Seeds"]!.Split(',');

        // A first seed node that restarts inside a partition would form a second cluster, so it is one only at its
        // first start.
        var started = Path.Combine(settings["Cluster:Data"]!, "started");
        if (File.Exists(started))
            seeds = [.. seeds.Where(seed => seed != self)];
        File.WriteAllText(started, "");

        var cluster = new Akka.Cluster.Hosting.ClusterOptions
        {
            SeedNodes = [.. seeds.Select(seed => $"akka.tcp://shop@{seed}")],
        };
        if (settings[Downing] == "store")
        {
            akka.AddHocon(
                "akka.cluster.downing-provider-class = \"ActorCluster.Standalone.StoreDowningProvider, ActorCluster.Runtime\"",
                HoconAddMode.Prepend
            );
        }
        else
        {
            // Half the default, so that some partitions of a short run outlast it and others heal before.
            akka.AddHocon("akka.cluster.split-brain-resolver.stable-after = 10s", HoconAddMode.Prepend);
            cluster.SplitBrainResolver = new KeepMajorityOption();
        }
        return akka.ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
            .WithRemoting(self.Split(':')[0], int.Parse(self.Split(':')[1], CultureInfo.InvariantCulture))
            .WithClustering(cluster)
            .WithSqlPersistence(settings["Stock:Journal"]!, LinqToDB.ProviderName.PostgreSQL15);
    }
}
