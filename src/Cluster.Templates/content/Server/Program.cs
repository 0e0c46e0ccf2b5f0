using ActorCluster.Gateway;
using ActorCluster.Hosting;
using Akka.Hosting;
using Microsoft.AspNetCore.Identity;
using Server;

// A node that the others have downed builds the application again, and rejoins.
return await ClusterHost.RunAsync(args, args =>
{
    var builder = WebApplication.CreateBuilder(args);
    builder.Services.AddDbContext<Accounts>(options =>
        Accounts.Use(options, builder.Configuration.GetConnectionString("actorcluster")!)
    );
    builder.Services.AddDefaultIdentity<IdentityUser>().AddEntityFrameworkStores<Accounts>();
    builder.Services.AddDataProtection().PersistKeysToCluster(); // Every node accepts the cookies of all.
    builder.Services.AddRazorPages();
    builder.Services.AddHealthChecks().AddClusterNode();
    builder.Services.AddClusterGateway(gateway => gateway.UserIdClaim = "sub"); // An email address can change; this id cannot.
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
