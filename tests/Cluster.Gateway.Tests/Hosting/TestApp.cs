using ActorCluster.Hosting;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway.Tests;

/// <summary>Builds the README's server with a test's own startup code.</summary>
internal static class TestApp
{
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
        builder.Services.AddAkka("collab", akka =>
            add(akka.WithClusterNode(builder.Configuration.GetSection("Cluster")).WithChatRooms())
        );
        return builder;
    }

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
