using ActorCluster.Hosting;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway.Tests;

/// <summary>Builds the README's server with a test's own startup code.</summary>
internal static class TestApp
{
    /// <summary>A setting with which the application forms the cluster itself.</summary>
    public const string InExistingCluster = "--existing=true";

    /// <summary>A server on a free port, whose node has not been started.</summary>
    public static WebApplicationBuilder Builder(TempFolder folder, params string[] settings) =>
        Builder(folder, _ => { }, settings);

    public static WebApplicationBuilder Builder(
        TempFolder folder,
        Action<AkkaConfigurationBuilder> add,
        params string[] settings
    )
    {
        var builder = WebApplication.CreateSlimBuilder([
            "--urls=http://127.0.0.1:0",
            "--hostBuilder:reloadConfigOnChange=false",
            "--Cluster:Secret=only for tests",
            $"--Cluster:Data={folder.At("data")}",
            $"--Cluster:Store:Sqlite={folder.At("cluster.db")}",
            .. settings,
        ]);
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.Logging.ClearProviders();
        builder.Services.AddClusterGateway();
        var section = builder.Configuration.GetSection("Cluster");
        builder.Services.AddAkka("collab", akka =>
            add(
                (
                    settings.Contains(InExistingCluster)
                        ? ExistingCluster(akka).WithClusterStore(section)
                        : akka.WithClusterNode(section)
                ).WithChatRooms()
            )
        );
        return builder;
    }

    private static AkkaConfigurationBuilder ExistingCluster(AkkaConfigurationBuilder akka) =>
        akka.WithRemoting("127.0.0.1", 0)
            .WithClustering()
            .AddStartup(
                (system, _) => Akka.Cluster.Cluster.Get(system).Join(Akka.Cluster.Cluster.Get(system).SelfAddress)
            );

    /// <summary>Starts the server, runs a test, and stops the server.</summary>
    public static async Task RunAsync(WebApplication app, Func<Task> test)
    {
        await using (app)
        {
            await app.StartAsync();
            try
            {
                await test();
            }
            finally
            {
                await app.StopAsync();
            }
        }
    }
}
