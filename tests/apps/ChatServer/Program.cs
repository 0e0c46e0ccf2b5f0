using System.Security.Claims;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using Akka.Hosting;

namespace ChatServer;

/// <summary>
/// The README's server, for tests with <c>WebApplicationFactory</c>. With <c>--Run=plain</c> it does without
/// <c>ClusterHost</c>.
/// </summary>
public sealed class Program
{
    public static async Task<int> Main(string[] args)
    {
        if (!args.Contains("--Run=plain"))
            return await ClusterHost.RunAsync(args, Build);
        await Build(args).RunAsync();
        return 0;
    }

    private static WebApplication Build(string[] args)
    {
        var builder = WebApplication.CreateBuilder(args);
        if (builder.Configuration["LastSource"] is { } file)
            builder.Configuration.AddIniFile(file);
        builder.WebHost.UseStaticWebAssets();
        builder.Services.AddAuthentication().AddBearerToken();
        builder.Services.AddDataProtection().PersistKeysToCluster();
        builder.Services.AddClusterGateway();
        builder.Services.AddAkka("collab", akka =>
            akka.WithClusterNode(builder.Configuration.GetSection("Cluster"))
                .WithPresence()
                .WithChatRooms()
                .WithConferences()
        );

        var app = builder.Build();
        app.UseFileServer();
        app.MapClusterGateway("/ws");
        app.MapClusterApi();
        app.MapClusterHealth();
        app.MapClusterStatus();
        app.MapGet("/token", (string user) => Results.SignIn(new(new ClaimsIdentity([new("sub", user)], "trial"))));
        return app;
    }
}
