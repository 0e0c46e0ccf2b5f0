using System.Security.Claims;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Sample;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;

namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>
/// What the fault injection needs of a server other than the sample: rooms, conferences, its controller, and trusted
/// user names.
/// </summary>
internal static class ChatServer
{
    /// <param name="arguments">The command line.</param>
    /// <param name="system">The name of the actor system.</param>
    /// <param name="withCluster">Sets up the cluster from the settings.</param>
    public static WebApplication Build(
        string[] arguments,
        string system,
        Func<AkkaConfigurationBuilder, IConfiguration, AkkaConfigurationBuilder> withCluster
    )
    {
        var builder = WebApplication.CreateSlimBuilder(["--hostBuilder:reloadConfigOnChange=false", .. arguments]);
        builder
            .Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning)
            .AddSimpleConsole(console =>
            {
                console.SingleLine = true;
                console.TimestampFormat = "HH:mm:ss.fff ";
            });
        builder.Services.AddClusterGateway();
        builder.Services.AddAkka(system, akka =>
            withCluster(akka, builder.Configuration)
                .WithChatRooms()
                .WithPresence()
                .WithConferences()
                .WithController<Beacon>()
        );

        var app = builder.Build();
        app.UseWebSockets();
        app.Use(
            (context, next) =>
            {
                context.User = new ClaimsPrincipal(
                    new ClaimsIdentity([new Claim(ClaimTypes.Name, $"{context.Request.Query["user"]}")], "query")
                );
                return next(context);
            }
        );
        app.MapClusterGateway("/ws");
        app.MapClusterHealth();
        app.MapClusterStatus();
        return app;
    }
}
