using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using Akka.Hosting;
using Moderation;

return await ClusterHost.RunAsync(args, args =>
{
    var builder = WebApplication.CreateBuilder(args);
    builder.Services.AddAuthentication().AddBearerToken();
    builder.Services.AddDataProtection().PersistKeysToCluster();
    builder.Services.AddSingleton<IMessageFilter, HouseRules>().AddSingleton<Archive>();
    builder.Services.AddClusterGateway();
    builder.Services.AddAkka("forum", akka =>
        akka.WithClusterNode(builder.Configuration.GetSection("Cluster"))
            .WithPresence()
            .WithChatRooms()
            .WithFeedHandler<RulesBot>("rules-bot")
    );

    var app = builder.Build();
    app.MapClusterApi();
    app.MapClusterHealth();

    // Stands for your sign-in. It asks for no password.
    app.MapGet("/token", (string user) => Results.SignIn(new(new ClaimsIdentity([new("sub", user)], "example"))));

    // The receiver would be another service.
    app.MapPost("/webhook", (HttpRequest request, Archive archive) => archive.ReceiveAsync(request));
    app.MapGet("/archive", (Archive archive) => archive.Lines);
    return app;
});
