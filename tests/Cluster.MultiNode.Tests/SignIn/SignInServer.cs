using System.Collections.Concurrent;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Sample;
using ActorCluster.Sample.SignIn;
using ActorCluster.Sessions;
using ActorCluster.Storage;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>The sample's sign-in on a port of its own, without a cluster behind it.</summary>
internal sealed class SignInServer : IAsyncDisposable
{
    private readonly WebApplication _app;

    private SignInServer(WebApplication app) => _app = app;

    public Uri Url => new(_app.Urls.Single());

    /// <summary>The one-time code, as in the log.</summary>
    public string? Code => _app.Services.GetRequiredService<Accounts>().GetFirstAdminCode();

    /// <param name="folder">Where the database is, if no setting says otherwise.</param>
    /// <param name="settings">Keys and values.</param>
    public static Task<SignInServer> StartAsync(TestFolder folder, params (string Key, string Value)[] settings) =>
        StartAsync(folder, TimeProvider.System, settings);

    /// <param name="folder">Where the database is, if no setting says otherwise.</param>
    /// <param name="time">By which failures and answers grow old.</param>
    /// <param name="settings">Keys and values.</param>
    public static async Task<SignInServer> StartAsync(
        TestFolder folder,
        TimeProvider time,
        params (string Key, string Value)[] settings
    )
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        builder.Configuration["Cluster:Secret"] = "the secret of the tests";
        builder.Configuration[SampleIdentity.TrialKey] = "true";
        foreach (var (key, value) in settings)
            builder.Configuration[key] = value;
        builder.Services.AddSingleton(time);
        var store = StoreLocation.Resolve(
            new StoreOptions
            {
                Postgres = builder.Configuration["Cluster:Store:Postgres"] ?? "",
                Sqlite = folder.At("cluster.db"),
            }
        );
        await StorePreparation.RunAsync(store, SampleStore.Migrations, onWait: _ => { });
        builder.Services.AddSignIn(builder.Configuration);
        builder
            .Services.AddSingleton(new SampleStore(store))
            .AddSingleton(new SecretBox(builder.Configuration["Cluster:Secret"]!, SignInSetup.KeyPurpose));
        builder.Services.AddSingleton<IClientSessions, NoConnections>();
        builder.Services.Configure<Microsoft.AspNetCore.Identity.PasswordHasherOptions>(hashing =>
            hashing.IterationCount = 100
        );
        builder.Services.AddOperators();
        var app = builder.Build();
        app.UseSignIn();
        app.UseAuthorization();
        app.MapGet("/for-operators", () => "").RequireAuthorization("operators");
        AccountRoutes.Map(app);
        await app.StartAsync();
        return new SignInServer(app);
    }

    public T Get<T>()
        where T : notnull => _app.Services.GetRequiredService<T>();

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
    }

    /// <summary>The users whose profiles were reported as changed since the last call.</summary>
    public List<string> TakeChangedProfiles()
    {
        var changed = ((NoConnections)Get<IClientSessions>()).Changed;
        List<string> users = [.. changed.Order(StringComparer.Ordinal)];
        changed.Clear();
        return users;
    }

    private sealed class NoConnections : IClientSessions
    {
        public ConcurrentQueue<string> Changed { get; } = [];

        public void NotifyProfileChanged(string user) => Changed.Enqueue(user);

        public Task<DisconnectResult> DisconnectUserAsync(string user, CancellationToken cancel = default) =>
            Task.FromResult(new DisconnectResult(0, []));

        public Task<DisconnectResult> RecheckUserAsync(string user, CancellationToken cancel = default) =>
            DisconnectUserAsync(user, cancel);

        public Task<DisconnectResult> DisconnectSessionAsync(
            string user,
            string session,
            CancellationToken cancel = default
        ) => DisconnectUserAsync(user, cancel);
    }
}
