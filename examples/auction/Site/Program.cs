using System.Security.Claims;
using ActorCluster.Entities;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using Akka.Hosting;
using Auction;

return await ClusterHost.RunAsync(args, args =>
{
    var builder = WebApplication.CreateBuilder(args);
    builder.WebHost.UseStaticWebAssets();
    builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
    builder.Services.AddAuthentication().AddBearerToken();
    builder.Services.AddDataProtection().PersistKeysToCluster();
    builder.Services.AddClusterGateway();
    builder.Services.AddSingleton<IEntityPolicy<Lot, LotCommand, LotEvent>, LotPolicy>();
    builder.Services.AddAkka("auction", akka =>
        akka.WithClusterNode(builder.Configuration.GetSection("Cluster"))
            .WithPresence()
            .WithChatRooms()
            .WithEntities("lot", new LotRules(builder.Configuration.GetValue<TimeSpan>("SoldAfter")))
    );

    var app = builder.Build();
    app.UseFileServer();
    app.MapClusterGateway("/ws");
    app.MapClusterHealth();
    // For a trial only: anybody gets a token for any name. Replace it with your own sign-in.
    app.MapGet("/token", (string user) => Results.SignIn(new(new ClaimsIdentity([new("sub", user)], "trial"))));
    return app;
});
