using ActorCluster.Gateway;
using ActorCluster.Hosting;
using Akka.Hosting;
using Microsoft.AspNetCore.Identity;
using Server;

// If the other nodes down this node, ClusterHost builds the application again and the node rejoins.
return await ClusterHost.RunAsync(args, args =>
{
    var builder = WebApplication.CreateBuilder(args);
    builder.Services.AddDbContext<Accounts>(options =>
        Accounts.Use(options, builder.Configuration.GetConnectionString("actorcluster")!)
    );
    builder.Services.AddDefaultIdentity<IdentityUser>().AddEntityFrameworkStores<Accounts>();
    builder.Services.AddDataProtection().PersistKeysToCluster(); // Every node accepts the other nodes' cookies.
    builder.Services.AddRazorPages();
    builder.Services.AddHealthChecks().AddClusterNode();
    // Users are identified by their account id, because an email address can change.
    builder.Services.AddClusterGateway(gateway => gateway.UserIdClaim = "sub");
    builder.Services.AddAkka("chat", akka =>
        akka.WithClusterReplica(builder.Configuration).WithPresence().WithChatRooms()
    );

    var app = builder.Build();
    Accounts.CreateTables(app.Services);
    app.MapStaticAssets();
    app.MapRazorPages();
    app.MapClusterGateway("/ws");
    app.MapClusterApi();
    app.MapHealthChecks("/health");
    return app;
});
