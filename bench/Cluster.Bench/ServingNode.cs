using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Bench;

/// <summary>A node in this process that also serves clients, who name their user in the query.</summary>
internal sealed class ServingNode(WebApplication app) : IAsyncDisposable
{
    public IChatRooms Rooms => app.Services.GetRequiredService<IChatRooms>();

    public Uri Url => new(app.Urls.Single());

    public static async Task<ServingNode> StartAsync(string name, string folder)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        builder.Services.AddClusterGateway();
        builder.Services.AddAkka("bench", akka =>
            akka.WithClusterNode(builder.Configuration.GetSection("Cluster"), options =>
                {
                    options.Node.Name = name;
                    options.Data = folder;
                    options.Secret = "only-for-benches";
                    options.Store.Sqlite = Path.Combine(folder, "cluster.db");
                })
                .WithPresence()
                .WithChatRooms()
                .ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
        );
        var app = builder.Build();
        app.Use(
            (context, next) =>
            {
                context.User = new(
                    new ClaimsIdentity([new(ClaimTypes.Name, $"{context.Request.Query["user"]}")], "bench")
                );
                return next(context);
            }
        );
        app.MapClusterGateway("/ws");
        await app.StartAsync().ConfigureAwait(false);
        return new(app);
    }

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync().ConfigureAwait(false);
        await app.DisposeAsync().ConfigureAwait(false);
    }
}
