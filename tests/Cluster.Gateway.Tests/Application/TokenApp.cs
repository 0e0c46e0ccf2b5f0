using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Net.Http.Headers;
using System.Security.Claims;
using System.Text;
using System.Text.Json.Serialization.Metadata;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Hosting;
using ActorCluster.Users;
using Akka.Hosting;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.BearerToken;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

[assembly: AssemblyFixture(typeof(ActorCluster.Gateway.Tests.TokenApp))]

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// An application as its developer would write it, on two nodes: bearer tokens, a user directory and a filter. Its
/// users are the names that begin with a capital letter. It starts when the first test asks for it.
/// </summary>
public sealed class TokenApp : IAsyncDisposable
{
    private readonly TempFolder _folder = new();
    private readonly List<WebApplication> _nodes = [];
    private readonly ConcurrentDictionary<string, string> _testOfUser = [];
    private readonly Lazy<Task> _started;

    public TokenApp() =>
        _started = new(async () =>
        {
            await AddNodeAsync("one");
            await AddNodeAsync("two");
            await Eventually.IsAsync(
                "both nodes serve",
                () => _nodes.All(IsServing),
                () => string.Join('\n', Log.TakeLast(20))
            );

            // A node's first sign-in derives and loads its keys, which takes seconds on busy cores. That must not count
            // against the timeouts and short-lived tokens of whichever test comes first.
            for (var node = 0; node < _nodes.Count; node++)
                await (await BrowserAsync(Token("WarmUp"), node)).DisposeAsync();
        });

    internal LogLines Log { get; } = [];

    internal IUserDirectory? OwnDirectory { get; init; }

    /// <summary>The filter keeps messages with the text "hold" until it is set.</summary>
    internal TaskCompletionSource Held { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    internal Task StartedAsync() => _started.Value;

    internal void Execute(string sql) => _folder.Execute(sql);

    internal Uri Url(int node = 0) => new(_nodes[node].Urls.Single());

    internal T Get<T>()
        where T : notnull => _nodes[0].Services.GetRequiredService<T>();

    /// <summary>
    /// A user belongs to the first test that asks for a token: tests run at once, and one may sign its users out.
    /// </summary>
    internal string Token(string user, TimeSpan? lasts = null, params Claim[] more)
    {
        if (TestContext.Current.TestMethod?.MethodName is { } test)
            Assert.True(
                _testOfUser.GetOrAdd(user, test) == test,
                $"The user {user} belongs to the test {_testOfUser[user]}. Choose another name."
            );
        var principal = new ClaimsPrincipal(
            new ClaimsIdentity([new(ClaimTypes.NameIdentifier, user), .. more], "test")
        );
        var properties = new AuthenticationProperties
        {
            ExpiresUtc = DateTimeOffset.UtcNow + (lasts ?? TimeSpan.FromHours(1)),
        };
        var scheme = BearerTokenDefaults.AuthenticationScheme;
        return Get<IOptionsMonitor<BearerTokenOptions>>()
            .Get(scheme)
            .BearerTokenProtector.Protect(new(principal, properties, scheme));
    }

    internal HttpClient Http(string? token, int node = 0) =>
        new()
        {
            BaseAddress = new Uri(Url(node), "/api/chat/"),
            DefaultRequestHeaders =
            {
                Authorization = token is null ? null : new AuthenticationHeaderValue("Bearer", token),
            },
        };

    /// <summary>Connects as a browser does, and says hello.</summary>
    internal async Task<RawClient> BrowserAsync(string? token, int node = 0, string hello = """{"op":"hello","v":1}""")
    {
        string[] protocols = token is null
            ? []
            : ["actorcluster.v1", $"actorcluster.bearer.{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(token))}"];
        var client = await RawClient.OpenAsync(
            Url(node),
            user: null,
            origin: Url().GetLeftPart(UriPartial.Authority),
            protocols: protocols
        );
        await client.SendAsync(hello);
        client.Welcome = await client.NextAsync();
        return client;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes)
        {
            await node.StopAsync();
            await node.DisposeAsync();
        }
        _folder.Dispose();
    }

    /// <summary>Applications have it by default; the projects of this repository do not.</summary>
    internal static void WithReflection(JsonHubProtocolOptions json) =>
        json.PayloadSerializerOptions.TypeInfoResolver = new DefaultJsonTypeInfoResolver();

    private static bool IsServing(WebApplication node) =>
        node.Services.GetRequiredService<IGatewayNode>().Readiness.IsReady
        && node.Services.GetRequiredService<IChatHost>().Nodes.Length == 2;

    private async Task AddNodeAsync(string name)
    {
        var home = Directory.CreateDirectory(_folder.At(name)).FullName;
        var builder = WebApplication.CreateSlimBuilder(new WebApplicationOptions { ContentRootPath = home });
        builder.WebHost.UseUrls($"http://127.0.0.1:{TestPorts.Next()}");
        builder.Logging.ClearProviders().AddProvider(Log).SetMinimumLevel(LogLevel.Trace);
        builder.Services.AddAuthentication().AddBearerToken();
        builder.Services.AddAuthorization();
        builder.Services.AddDataProtection().PersistKeysToCluster();
        builder
            .Services.AddClusterGateway()
            .AddScoped(_ => OwnDirectory ?? new People())
            .AddSingleton<IMessageFilter>(new NoSpam(Held.Task));
        builder
            .Services.AddSignalR()
            .AddMessagePackProtocol()
            .AddJsonProtocol(WithReflection)
            .AddHubOptions<OwnHub>(hub => hub.AddClusterPresence());
        builder.Services.AddAkka("collab", akka =>
            akka.WithClusterNode(builder.Configuration.GetSection("Cluster"), options =>
                {
                    (options.Secret, options.Data, options.Store.Sqlite) = (
                        "only for tests",
                        home,
                        _folder.At("cluster.db")
                    );
                    (options.Node.Name, options.Limits.FilterTimeout) = (name, TimeSpan.FromSeconds(30));
                    options.Inbox.Reports = true;
                })
                .WithPresence()
                .WithChatRooms()
                .WithConferences()
        );
        var app = builder.Build();
        app.MapClusterGateway("/ws")
            .RequireAuthorization(policy =>
                policy.RequireAssertion(asked =>
                    asked.User.Identity?.IsAuthenticated == true && !asked.User.IsInRole("locked")
                )
            );
        app.MapClusterApi();
        app.MapClusterHub();
        app.MapHub<OwnHub>("/hubs/own");
        _nodes.Add(app);
        await app.StartAsync();
    }

    /// <summary>Users whom the directory no longer knows.</summary>
    public static ConcurrentDictionary<string, bool> DeletedAccounts { get; } = new();

    private sealed class OwnHub : Hub
    {
        public override Task OnConnectedAsync() =>
            Context.UserIdentifier == "Unwanted" ? throw new HubException("Go away.") : Task.CompletedTask;
    }

    private sealed class People : IUserDirectory
    {
        public ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel) =>
            name switch
            {
                "outage" => throw new InvalidOperationException("The directory is down."),
                "nobody" or "Deleted" => new((string?)null),
                _ when DeletedAccounts.ContainsKey(name) => new((string?)null),
                _ => new(char.ToUpperInvariant(name[0]) + name[1..]),
            };

        public ValueTask<IReadOnlyList<UserProfile>> DescribeAsync(
            ClaimsPrincipal caller,
            IReadOnlyList<string> ids,
            CancellationToken cancel
        ) => new(ids.Contains("Boss") ? [new("Boss", "The Boss") { AvatarUrl = "/boss.png" }] : []);

        public ValueTask<IReadOnlyList<UserProfile>> SearchAsync(
            ClaimsPrincipal caller,
            string text,
            int limit,
            CancellationToken cancel
        ) =>
            new([.. Enumerable.Range(1, 100).Select(number => new UserProfile($"{text}{number}", $"{text} {number}"))]);
    }

    private sealed class NoSpam(Task held) : IMessageFilter
    {
        public async ValueTask<FilterResult> FilterAsync(OutgoingMessage message, CancellationToken cancel)
        {
            if (message.Text == "hold")
                await held.WaitAsync(cancel);
            return Decide(message);
        }

        private static FilterResult Decide(OutgoingMessage message) =>
            message.Text switch
            {
                "spam" => FilterResult.Reject(
                    $"No spam, {message.Principal?.FindFirstValue(ClaimTypes.NameIdentifier)}."
                ),
                "stamp" => FilterResult.Rewrite($"stamp {Guid.NewGuid()}"),
                _ when message.Attachments is [.., { Name: "spam.exe" } file] => FilterResult.Reject(
                    $"No {file.Name} of {file.Bytes} bytes."
                ),
                _ => FilterResult.Pass,
            };
    }
}
