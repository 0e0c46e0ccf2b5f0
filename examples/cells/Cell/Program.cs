using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Users;
using Akka.Hosting;
using Cell;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.HttpOverrides;

return await ClusterHost.RunAsync(args, args =>
{
    var builder = WebApplication.CreateBuilder(args);
    var settings = builder.Configuration;
    settings.AddIniFile(Required("Site"), optional: false, reloadOnChange: true);
    var tokens = new Tokens(Required("TokenKey"), settings.GetValue("TokenLifetime", TimeSpan.FromMinutes(5)));

    builder.WebHost.UseStaticWebAssets();

    // A cookie must be valid in the tenant's next cell too, so its keys must not be in a cell's database.
    builder
        .Services.AddDataProtection()
        .SetApplicationName("cells")
        .PersistKeysToFileSystem(new(Required("KeyFolder")));
    builder
        .Services.AddOptions<KeyManagementOptions>()
        .Validate(
            keys => keys.XmlRepository?.GetType().Assembly != typeof(ClusterDataProtection).Assembly,
            "With PersistKeysToCluster, a move would sign users out. Keep the keys where all cells can read them."
        )
        .ValidateOnStart();
    builder.Services.AddAuthentication().AddJwtBearer(tokens.Configure);
    builder.Services.AddAuthorizationBuilder().AddPolicy("operators", policy => policy.RequireRole("operator"));
    builder.Services.AddClusterGateway(gateway =>
    {
        gateway.UserIdClaim = "sub";
        gateway.ListsPublicRooms = true;
    });
    builder
        .Services.AddSingleton(new People(settings.GetSection("Guests").Get<Guest[]>() ?? []))
        .AddSingleton<IRoomPolicy>(services => services.GetRequiredService<People>())
        .AddSingleton<IUserDirectory>(services => services.GetRequiredService<People>())
        .AddSingleton(new Peers(settings, Required("CellKey")))
        .AddSingleton<Tenants>()
        .AddSingleton<Gate>()
        .AddSingleton<Arrivals>()
        .AddSingleton<Departures>();
    builder.Services.AddAkka("cell", (akka, services) =>
        akka.WithClusterNode(settings.GetSection("Cluster"))
            .WithDatabasePool(pool => pool.ConnectionStringBuilder.MaxPoolSize = Tenants.PoolSize)
            .WithPresence()
            .WithChatRooms()
            .WithActors((system, _) => services.GetRequiredService<Gate>().Start(system))
    );
    builder.Services.AddHostedService(services => services.GetRequiredService<Departures>());

    var app = builder.Build();

    // Users reach a node only through front ends, so it trusts what any caller says about the user's request.
    var forwarded = new ForwardedHeadersOptions
    {
        ForwardedHeaders =
            ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedHost | ForwardedHeaders.XForwardedProto,
    };
    forwarded.KnownIPNetworks.Clear();
    forwarded.KnownProxies.Clear();
    app.UseForwardedHeaders(forwarded);
    app.Use(app.Services.GetRequiredService<Gate>().PassAsync);
    app.UseStaticFiles();
    app.UseRouting();
    app.UseAuthentication();
    app.UseAuthorization();

    // The gate serves these under /t/TENANT.
    app.MapClusterGateway("/ws").RequireAuthorization();
    app.MapClusterApi().RequireAuthorization();
    app.MapSignIn(tokens);

    // No front end forwards these.
    app.MapClusterHealth();
    app.MapClusterCentre("operators");
    app.MapCellRoutes();
    return app;

    string Required(string key) =>
        settings[key] is { Length: > 0 } value
            ? value
            : throw new InvalidOperationException($"Set {key}; see cells.sh.");
});
