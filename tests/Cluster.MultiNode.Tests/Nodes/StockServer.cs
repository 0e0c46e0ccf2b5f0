using System.Globalization;
using System.Security.Claims;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Sample;
using Akka.Cluster.Hosting;
using Akka.Cluster.Hosting.SBR;
using Akka.Hosting;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;

namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>An application with Akka.NET's own remoting, seed nodes and SQL journal on PostgreSQL, which has added our features.</summary>
internal static class StockServer
{
    /// <summary><c>akka</c> for Akka.NET's split-brain resolver, <c>store</c> for our downing provider.</summary>
    public const string Downing = "Stock:Downing";

    public static Task<int> RunAsync(string[] arguments) => ClusterHost.RunAsync(arguments, given =>
    {
        var builder = WebApplication.CreateSlimBuilder(["--hostBuilder:reloadConfigOnChange=false", .. given]);
        builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning).AddSimpleConsole(console =>
        {
            console.SingleLine = true;
            console.TimestampFormat = "HH:mm:ss.fff ";
        });
        builder.Services.AddClusterGateway();
        builder.Services.AddAkka("shop", akka => WithOwnCluster(akka, builder.Configuration)
            .WithClusterStore(builder.Configuration.GetSection("Cluster"))
            .WithChatRooms().WithPresence().WithConferences().WithController<Beacon>());

        var app = builder.Build();
        app.UseWebSockets();
        app.Use((context, next) =>
        {
            context.User = new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Name, $"{context.Request.Query["user"]}")], "query"));
            return next(context);
        });
        app.MapClusterGateway("/ws");
        app.MapClusterHealth();
        app.MapClusterStatus();
        return app;
    });

    private static AkkaConfigurationBuilder WithOwnCluster(AkkaConfigurationBuilder akka, IConfiguration settings)
    {
        var self = settings["Stock:Link"]!;
        var seeds = settings["Stock:Seeds"]!.Split(',');

        // A first seed node that restarts inside a partition would form a second cluster, so it is one only at its first start.
        var started = Path.Combine(settings["Cluster:Data"]!, "started");
        if (File.Exists(started)) seeds = [.. seeds.Where(seed => seed != self)];
        File.WriteAllText(started, "");

        var cluster = new Akka.Cluster.Hosting.ClusterOptions { SeedNodes = [.. seeds.Select(seed => $"akka.tcp://shop@{seed}")] };
        if (settings[Downing] == "store")
        {
            akka.AddHocon("akka.cluster.downing-provider-class = \"ActorCluster.Standalone.StoreDowningProvider, ActorCluster.Runtime\"", HoconAddMode.Prepend);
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
