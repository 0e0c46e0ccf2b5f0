using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Users;
using ActorCluster.WebPush;
using Akka.Hosting;
using Microsoft.AspNetCore.Identity;
using Server;

// If the other nodes down this node, ClusterHost builds the application again and the node rejoins.
return await ClusterHost.RunAsync(args, args =>
{
    var builder = WebApplication.CreateBuilder(
        new WebApplicationOptions { Args = args, ContentRootPath = AppContext.BaseDirectory }
    );
    builder.Services.AddDbContext<Accounts>(Accounts.UseClusterDatabase, optionsLifetime: ServiceLifetime.Singleton);
    builder.Services.AddScoped<IUserValidator<IdentityUser>, AccountValidator>(); // AddIdentity then adds none.
    builder
        .Services.AddIdentity<IdentityUser, IdentityRole>(AccountRules.Configure)
        .AddEntityFrameworkStores<Accounts>()
        .AddErrorDescriber<AccountRules>()
        .AddClusterAccounts(); // Signing out, a new password, a lock and a deletion reach the chat.
    builder.Services.AddSingleton<ILookupNormalizer, AccountRules>();
    builder.Services.AddSingleton<IPasswordHasher<IdentityUser>, NormalizedPasswords>();
    builder.Services.AddDataProtection().PersistKeysToCluster(); // Every node accepts the other nodes' cookies.
    builder.Services.AddScoped<IUserDirectory, People>();
    builder.Services.AddAuthorizationBuilder().AddPolicy("operators", policy => policy.RequireRole("admin"));
    builder.Services.AddAntiforgery(forms => forms.Cookie.SameSite = SameSiteMode.Lax); // Survives links from elsewhere.
    builder.Services.AddRazorPages().AddMvcOptions(mvc => mvc.Filters.Add<OutdatedForms>());
    builder.Services.AddHealthChecks().AddClusterNode();
    builder.Services.AddClusterGateway(gateway =>
    {
        gateway.UserIdClaim = "sub"; // The account's id, which never changes.
        gateway.DisplayNameClaim = ""; // Names come from People, because a cookie may hold an outdated one.
        gateway.ListsPublicRooms = true;
    });
    builder.Services.AddClusterWebPush(push => push.ShowsText = true); // Notifies users whose page is closed.
    builder.Services.AddAkka("chat", akka => akka.WithClusterReplica(builder.Configuration)
            .AddHocon("akka.scheduler.tick-duration = 100ms", HoconAddMode.Prepend) // Remove it for finer timers.
            .WithTablesInClusterSchema()
            .WithDatabaseSetup(
                async (services, cancel) =>
                {
                    await Tables.CreateMissingAsync(services, cancel);
                    await Registration.PrepareAsync(services, cancel);
                }
            )
            .WithPresence()
            .WithChatRooms()
            .WithBot(Lobby.Owner.Id)
            .WithConfiguredAssistant(builder.Configuration));

    var app = builder.Build();
    app.UseErrorPages();
    app.Use(
        (context, next) =>
        {
            context.Response.Headers.XFrameOptions = "SAMEORIGIN"; // No other site may show these pages in a frame.
            return next(context);
        }
    );
    app.MapStaticAssets().ShortCircuit().AllowAnonymous();
    app.MapRazorPages().WithStaticAssets(); // Scripts get fingerprints, so browsers need not ask for them again.
    app.MapClusterGateway("/ws");
    app.MapClusterApi();
    app.MapClusterCentre("operators"); // The page /cluster, and the routes of the command-line tool.
    app.MapClusterHealth();
    app.MapHealthChecks("/health").AllowAnonymous();
    return app;
});
