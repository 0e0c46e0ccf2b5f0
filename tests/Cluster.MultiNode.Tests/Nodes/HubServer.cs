using System.Text.Json.Serialization.Metadata;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.SignalR;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>An application with a hub of its own on the backplane, in a cluster that ActorCluster runs.</summary>
internal static class HubServer
{
    public const string Flag = "--Hub";

    public static Task<int> RunAsync(string[] arguments) => ClusterHost.RunAsync(arguments, given =>
        {
            var builder = WebApplication.CreateSlimBuilder(["--hostBuilder:reloadConfigOnChange=false", .. given]);
            builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
            builder.Services.AddClusterGateway();
            builder
                .Services.AddSignalR(hubs => hubs.MaximumParallelInvocationsPerClient = 2)
                .AddJsonProtocol(WithReflection)
                .AddClusterBackplane();
            builder.Services.AddAkka("collab", akka =>
                akka.WithClusterNode(builder.Configuration.GetSection("Cluster")).WithClusterBackplane()
            );
            var app = builder.Build();
            app.MapHub<TalkHub>("/hub");
            app.MapClusterHealth();
            app.MapClusterStatus();
            return app;
        });

    /// <summary>Applications have it by default; the projects of this repository do not.</summary>
    public static void WithReflection(JsonHubProtocolOptions json) =>
        json.PayloadSerializerOptions.TypeInfoResolver = new DefaultJsonTypeInfoResolver();

    private sealed class TalkHub(IHubDirectory<TalkHub> directory) : Hub
    {
        public Task Join() => Groups.AddToGroupAsync(Context.ConnectionId, "all");

        public Task Say(int sender, int number) => Clients.Group("all").SendAsync("Said", sender, number);

        public Task<int> Count() => directory.CountConnectionsAsync("all");

        public async Task<string> Ask(string connection) =>
            $"{await Record.ExceptionAsync(() => Clients.Client(connection).InvokeAsync<int>("Ask", default))}";
    }
}
