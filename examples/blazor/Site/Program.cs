using System.Security.Claims;
using ActorCluster.AI;
using ActorCluster.ChatRooms;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using Akka.Hosting;
using Microsoft.Extensions.AI;

return await ClusterHost.RunAsync(args, args =>
{
    var builder = WebApplication.CreateBuilder(args);
    builder.WebHost.UseStaticWebAssets();
    builder.Services.AddAuthentication().AddBearerToken();
    builder.Services.AddDataProtection().PersistKeysToCluster();
    builder.Services.AddClusterGateway();
    builder.Services.AddSingleton<IChatClient, Parrot>(); // Register your model's client here.
    builder.Services.AddAkka("chat", akka =>
        akka.WithClusterReplica(builder.Configuration).WithPresence().WithChatRooms().WithAssistant("parrot")
    );

    var app = builder.Build();
    app.Lifetime.ApplicationStarted.Register(() =>
        app.Services.GetRequiredService<IChatRooms>().JoinAsync("lobby", "parrot")
    );
    app.MapStaticAssets();
    app.MapFallbackToFile("index.html");
    app.MapClusterGateway("/ws");
    app.MapClusterHealth();
    // For a trial only: anybody gets a token for any name.
    app.MapGet("/token", (string user) => Results.SignIn(new(new ClaimsIdentity([new("sub", user)], "trial"))));
    return app;
});
