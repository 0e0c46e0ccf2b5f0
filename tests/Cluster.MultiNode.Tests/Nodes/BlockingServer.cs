using ActorCluster.Controller;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;

namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>An application with a node, a controller, and a route that blocks its thread for a second.</summary>
internal static class BlockingServer
{
    public const string Flag = "--Blocking";

    public static Task<int> RunAsync(string[] arguments) => ClusterHost.RunAsync(arguments, given =>
        {
            var builder = WebApplication.CreateSlimBuilder(given);
            builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
            builder.Services.AddClusterGateway();
            builder.Services.AddAkka("collab", akka =>
                akka.WithClusterNode(builder.Configuration.GetSection("Cluster"))
                    .WithChatRooms()
                    .WithController<Waiter>()
            );
            var app = builder.Build();
            app.MapClusterHealth();
            app.MapClusterStatus();
            app.MapGet("/block", () => Thread.Sleep(TimeSpan.FromSeconds(1)));
            return app;
        });

    internal sealed class Waiter : IController
    {
        public async Task RunAsync(ControllerTerm term, CancellationToken stop)
        {
            using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(500));
            while (await tick.WaitForNextTickAsync(stop)) { }
        }
    }
}
