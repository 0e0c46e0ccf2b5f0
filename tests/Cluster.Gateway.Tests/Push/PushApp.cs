using System.Collections.Concurrent;
using System.Net;
using System.Security.Claims;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.WebPush;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway.Tests.Push;

/// <summary>A node that pushes only to its own mock. The header X-User signs in.</summary>
public sealed class PushApp : IAsyncLifetime
{
    private readonly TempFolder _folder = new();
    private readonly HttpClient _http = new();
    private WebApplication _app = null!;

    internal MockPushService Service { get; } = new();

    internal LogLines Log { get; } = [];

    internal ConcurrentDictionary<string, bool> SignedOut { get; } = [];

    internal ConcurrentDictionary<string, bool> MayNotRead { get; } = [];

    internal string[] Settings { get; init; } = [];

    internal IChatRooms Rooms => Get<IChatRooms>();

    public async ValueTask InitializeAsync()
    {
        await Service.StartAsync();
        await StartAsync([]);
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await Service.DisposeAsync();
        _http.Dispose();
        _folder.Dispose();
    }

    internal T Get<T>()
        where T : notnull => _app.Services.GetRequiredService<T>();

    internal async Task RestartAsync(params string[] settings)
    {
        await StopAsync();
        await StartAsync(settings);
    }

    internal async Task<(HttpStatusCode Status, string Body)> CallAsync(string user, string method, string? body = null)
    {
        using var request = new HttpRequestMessage(new(method), $"{_app.Urls.Single()}/api/chat/push");
        request.Headers.Add("X-User", user);
        request.Content = body is null ? null : new StringContent(body, Encoding.UTF8, "application/json");
        using var response = await _http.SendAsync(request);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    internal async Task<string> KeyAsync() => (string)JsonNode.Parse((await CallAsync("anyone", "GET")).Body)!["key"]!;

    internal async Task<MockPushService.Device> SubscribeAsync(string user, int status = 201)
    {
        var device = Service.NewDevice(await KeyAsync());
        device.Status = status;
        Assert.Equal((HttpStatusCode.NoContent, ""), await CallAsync(user, "PUT", device.Json));
        return device;
    }

    /// <summary>Sends a direct message, and returns its sequence number.</summary>
    internal async Task<long> TellAsync(string user, string text, string author = "ann")
    {
        await Rooms.JoinAsync(RoomName.Direct(author, user), author);
        return (await Rooms.SayAsync(RoomName.Direct(author, user), author, text)).Seq;
    }

    /// <summary>Returns once the user's pushes so far have been sent or dropped.</summary>
    internal async Task SettleAsync(string user)
    {
        await Eventually.IsAsync(
            "the feed has passed all messages",
            async () =>
                await CountAsync("ac_feed_cursor", $"position >= (SELECT max(ordering) FROM {Table("ac_journal")})")
                > 0,
            () => "it lags"
        );
        await Eventually.IsAsync(
            "no push waits",
            async () => await CountAsync("ac_push", $"user_name = '{user}'") == 0,
            Logged
        );
    }

    /// <summary>Ends the pause of the user's pushes, once they have failed.</summary>
    internal async Task RetryAsync(string user)
    {
        await Eventually.IsAsync(
            "a push has failed",
            async () => await CountAsync("ac_push", $"user_name = '{user}' AND attempts > 0") > 0,
            Logged
        );
        await Get<NodeState>()
            .AdminConnection.TransactAsync(db =>
                db.RunAsync($"UPDATE {Table("ac_push")} SET due = 0 WHERE user_name = '{user}'")
            );
    }

    internal Task<long> CountAsync(string table, string condition = "TRUE") =>
        Get<NodeState>()
            .AdminConnection.ReadAsync(db => db.CountAsync($"SELECT count(*) FROM {Table(table)} WHERE {condition}"));

    internal Task RenameAsync(string table, string name) =>
        Get<NodeState>()
            .AdminConnection.TransactAsync(db => db.RunAsync($"ALTER TABLE {Table(table)} RENAME TO {name}"));

    internal string Logged() => string.Join('\n', Log);

    private string Table(string name) => Get<NodeState>().Store.Table(name);

    private async Task StartAsync(string[] settings)
    {
        var builder = TestApp.Builder(
            _folder,
            akka => akka.WithPresence(),
            [
                "--Cluster:Inbox:NoticeDelay=00:00:01",
                $"--WebPush:Services={Service.Url}",
                "--environment=Development",
                .. Settings,
                .. settings,
            ]
        );
        builder.Logging.AddProvider(Log).SetMinimumLevel(LogLevel.Warning);
        builder.Services.AddAuthentication("cookie").AddScheme<AuthenticationSchemeOptions, AsCookie>("cookie", null);
        builder.Services.AddSingleton<IRoomPolicy>(new Policy(this));
        builder.Services.AddClusterWebPush(push =>
        {
            push.ShowsText = true;
            push.IsSignedIn = (_, user, _) => Task.FromResult(!SignedOut.ContainsKey(user.Identity!.Name!));
        });
        _app = builder.Build();
        _app.UseAuthentication();
        _app.MapClusterApi();
        await _app.StartAsync();
        await Eventually.IsAsync("the node is ready", () => Get<IGatewayNode>().Readiness.IsReady, Logged);
    }

    private async Task StopAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
    }

    /// <summary>The cookie of the user "visitor" is not persistent. A user's name is also their role.</summary>
    private sealed class AsCookie(IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory logs)
        : AuthenticationHandler<AuthenticationSchemeOptions>(options, logs, UrlEncoder.Default)
    {
        protected override Task<AuthenticateResult> HandleAuthenticateAsync()
        {
            var user = $"{Request.Headers["X-User"]}";
            var properties = new AuthenticationProperties
            {
                IsPersistent = user != "visitor",
                ExpiresUtc = DateTimeOffset.UtcNow.AddDays(14),
            };
            var principal = new ClaimsPrincipal(new ClaimsIdentity([new(ClaimTypes.Name, user)], "test"));
            principal.Identities.Single().AddClaim(new(ClaimTypes.Role, user));
            return Task.FromResult(AuthenticateResult.Success(new(principal, properties, Scheme.Name)));
        }
    }

    private sealed class Policy(PushApp app) : IRoomPolicy
    {
        public ValueTask<string?> AuthorizeAsync(
            ClaimsPrincipal user,
            RoomWish wish,
            string room,
            CancellationToken cancel
        ) => new(wish == RoomWish.Read && app.MayNotRead.ContainsKey(user.Identity!.Name!) ? "No." : null);
    }
}
