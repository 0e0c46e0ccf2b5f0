using ActorCluster.Common;
using ActorCluster.Files;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Sample;
using ActorCluster.Sample.SignIn;
using ActorCluster.WebPush;
using Akka.Hosting;

// The server that an operator runs: one node of the cluster, its gateway, and a small chat page.
const string DefaultUrl = "http://localhost:8080";

if (Usage.IsRequested(args))
{
    Console.WriteLine(Usage.Text);
    return 0;
}

return OperatingSystem.IsWindows() && args is ["--service", var folder, .. var rest]
    ? WindowsService.Run(folder, stop => ClusterHost.RunAsync(rest, Build, stop))
    : await ClusterHost.RunAsync(args, Build);

static WebApplication Build(string[] args)
{
    // The pages are found next to the executable. The data folder is relative to the working directory.
    var builder = WebApplication.CreateBuilder(
        new WebApplicationOptions
        {
            // The reload watcher would wake up for each write to a database below the working directory.
            Args = ["--hostBuilder:reloadConfigOnChange=false", .. args],
            WebRootPath = Path.Combine(AppContext.BaseDirectory, "wwwroot"),
        }
    );
    builder.Logging.AddSampleConsole(builder.Configuration);
    builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
    // Without this filter, each connection keeps an activity and a log scope alive.
    builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
    // ClusterHost already reports a failed start, in one line.
    builder.Logging.AddFilter("Microsoft.Extensions.Hosting.Internal.Host", LogLevel.None);
    builder.Logging.AddFilter("Akka.Hosting", LogLevel.None);
    if (builder.Configuration["urls"] is null && builder.Configuration["http_ports"] is null)
        builder.WebHost.UseUrls(DefaultUrl);

    var data = builder.Configuration["Cluster:Data"]?.Trim() ?? "data";
    if (!SecretFiles.IsGiven(builder.Configuration, "Cluster:Secret"))
        builder.Configuration["Cluster:Secret"] = SampleSecret.ReadOrCreate(data);
    builder.Services.AddClusterGateway();
    builder.Services.Configure<ClusterGatewayOptions>(gateway =>
    {
        gateway.UserIdClaim = ClusterGatewayOptions.IdentityName; // Account names are unique, and never change.
        gateway.ListsPublicRooms = true;
        gateway.AllowsGuests = SignInOptions.From(builder.Configuration).Guests;
        gateway.CentreLinks["Chat"] = "./";
        gateway.CentreLinks["Conferences"] = "conference.html";
        gateway.CentreLinks["Account"] = "account.html";
        gateway.CentreLinks["Users"] = "users.html";
    });
    builder.Services.AddSignIn(builder.Configuration);
    builder.Services.AddClusterWebPush(push =>
    {
        push.ShowsText = true;
        push.IsSignedIn = (services, user, _) => services.GetRequiredService<SessionCheck>().IsValidAsync(user);
    });
    builder.Services.AddOperators();
    builder.Services.AddS3FileStore();
    var telemetry = new SampleTelemetry(builder.Configuration);
    telemetry.AddTo(builder.Services);
    builder.Services.AddAkka("collab", akka =>
        akka.WithClusterNode(builder.Configuration.GetSection("Cluster"), defaults =>
            {
                defaults.Data = data;
                defaults.Node.Name = "node1";
                defaults.Inbox.Reports = true;
                defaults.Node.Clients =
                    builder.Configuration["Cluster:PublicUrl"]?.Trim() is { } url && NodeOptions.IsWebUrl(url)
                        ? url
                        : ClientUrl(builder.Configuration["urls"]);
                if (!SecretFiles.IsGiven(builder.Configuration, "Cluster:Store:Postgres"))
                    defaults.Store.Sqlite = Path.Combine(data, "cluster.db");
            })
            .AddHocon("akka.scheduler.tick-duration = 100ms", HoconAddMode.Prepend) // No actor here needs finer timers.
            .WithAccounts()
            .WithPresence()
            .WithChatRooms()
            .WithConferences()
            .WithJob<Announce>()
            .WithBeacon(builder.Configuration)
            .ConfigureLoggers(loggers =>
            {
                loggers.AddLoggerFactory().ClearLoggers().AddLogger<AkkaLog>();
                // Log only Akka's errors. Its warnings describe conditions that recover automatically, and ActorCluster
                // itself logs when a node is downed.
                loggers.LogLevel = Akka.Event.LogLevel.ErrorLevel;
            })
    );

    var app = builder.Build();
    telemetry.MapMetrics(app);
    app.UsePages();
    app.UseWebSockets();
    app.UseSignIn();
    app.MapClusterGateway("/ws");
    app.MapClusterApi();
    app.MapClusterHealth();
    app.MapOperators();
    AccountRoutes.Map(app);
    return app;
}

// Derives the default client URL from the listening address, because clients cannot distinguish nodes that share a URL.
// For a wildcard address it uses localhost, because only the operator knows the machine's public name.
static string ClientUrl(string? urls)
{
    var bound = BindingAddress.Parse(urls is { Length: > 0 } ? urls.Split(';')[0] : DefaultUrl);
    var isWildcard = bound.Host is "*" or "+" or "0.0.0.0" or "[::]";
    return $"{bound.Scheme}://{(isWildcard ? "localhost" : bound.Host)}:{bound.Port}";
}
