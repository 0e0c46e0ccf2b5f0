using System.Security.Claims;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Hosting;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway.Tests;

/// <summary>The first server of the manual, with a cookie sign-in of its developer's.</summary>
public sealed class FirstServerTests
{
    [Theory]
    [InlineData("out", false)]
    [InlineData("out", true)]
    [InlineData("in?user=bob", false)]
    public async Task The_end_of_a_sign_in_closes_that_browsers_connections_even_after_a_renewal_and_no_others(
        string ending,
        bool hasOwnEvents
    )
    {
        using var folder = new TempFolder();
        await using var app = await StartWithCookieAsync(folder, hasOwnEvents);
        var url = new Uri(app.Urls.Single());
        var cookie = await GetAsync(url, "in?user=ann", "");
        await using var laptop = await ConnectAsync(url, cookie);
        await using var phone = await ConnectAsync(url, await GetAsync(url, "in?user=ann", ""));

        await GetAsync(url, ending, await GetAsync(url, "in?user=ann", cookie));

        Assert.Equal("SignedOut", (string?)(await laptop.NextAsync("bye"))["code"]);
        Assert.Equal("ok", (string?)(await phone.AskAsync(1, """ "cmd":"ping" """))["op"]);
        await app.StopAsync();
    }

    [Fact]
    public async Task Behind_an_HTTPS_proxy_the_cookie_is_secure_without_a_setting()
    {
        using var folder = new TempFolder();
        await using var app = await StartWithCookieAsync(folder, hasOwnEvents: false);
        using var http = new HttpClient { BaseAddress = new(app.Urls.Single()) };
        http.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");

        using var answer = await http.GetAsync("in?user=ann");

        Assert.Contains("; secure", answer.Headers.GetValues("Set-Cookie").Single(), StringComparison.Ordinal);
        await app.StopAsync();
    }

    [Fact]
    public async Task A_message_to_an_email_address_is_rejected_where_no_id_can_be_one()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder);
        await using var ann = await RawClient.GreetAsync(node.Url, "ann");

        var reply = await ann.AskAsync(1, """ "cmd":"say","direct":"bob@example.com","text":"Hello" """);

        Assert.Equal("UnknownUser", (string?)reply["code"]);
    }

    [Fact]
    public async Task Guessing_ids_reveals_no_names()
    {
        using var folder = new TempFolder();
        await using var app = await StartWithCookieAsync(folder, hasOwnEvents: false);
        var url = new Uri(app.Urls.Single());
        var random = Guid.NewGuid().ToString();
        await using var customer = await ConnectAsync(url, await GetAsync(url, "in?user=41&name=Ann", ""));
        await using var other = await ConnectAsync(url, await GetAsync(url, $"in?user={random}&name=Bob", ""));
        await using var eve = await ConnectAsync(url, await GetAsync(url, "in?user=42", ""));
        var question = $""" "cmd":"users","users":["41","{random}"] """;

        var apart = (await eve.AskAsync(1, question)).ToJsonString();
        foreach (var user in (string[])["41", "42"])
            await app.Services.GetRequiredService<IChatRooms>().JoinAsync("lobby", user);
        var together = (await eve.AskAsync(2, question)).ToJsonString();

        Assert.Equal((false, true, true), (apart.Contains("Ann"), apart.Contains("Bob"), together.Contains("Ann")));
        await app.StopAsync();
    }

    [Fact]
    public async Task A_clean_start_logs_none_of_Akkas_own_steps_and_all_of_the_applications()
    {
        using var folder = new TempFolder();
        var (builder, log) = (TestApp.Builder(folder), new LogLines());
        builder.Logging.AddProvider(log);
        var app = builder.Build();

        await TestApp.RunAsync(app, async () =>
        {
            var node = app.Services.GetRequiredService<IGatewayNode>();
            await Eventually.IsAsync("the node is ready", () => node.Readiness.IsReady, () => $"{node.Readiness}");
            app.Services.GetRequiredService<Akka.Actor.ActorSystem>()
                .Log.Log(Akka.Event.LogLevel.InfoLevel, null, "Mine");
            await Eventually.IsAsync("it is logged", () => log.Any(line => line.Contains("Mine")), () => "");

            Assert.DoesNotContain(log, line => line.StartsWith("[INFO]") && !line.Contains("Mine"));
        });
    }

    [Fact]
    public async Task The_first_visitor_of_a_page_does_not_own_its_room()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder);
        await using var eve = await RawClient.GreetAsync(node.Url, "eve");
        await eve.AskAsync(1, """ "cmd":"join","room":"lobby","unowned":true """);
        await node.Get<IChatRooms>().JoinAsync("lobby", "ann");

        var reply = await eve.AskAsync(2, """ "cmd":"do","room":"lobby","act":"ban","whom":"ann" """);

        Assert.Equal("NotAllowed", (string?)reply["code"]);
        Assert.Equal(RoomRole.Member, Assert.Single(await node.Get<IChatRooms>().RoomsOfAsync("eve")).Role);
    }

    [Theory]
    [InlineData("ann@example.com", null, null)]
    [InlineData("ann@example.com", ClusterGatewayOptions.IdentityName, "ann@example.com")]
    [InlineData("ann", null, "ann")]
    public void An_email_address_becomes_the_id_that_all_see_only_by_choice(string name, string? claim, string? id)
    {
        var request = new DefaultHttpContext { User = new(new ClaimsIdentity([new(ClaimTypes.Name, name)], "own")) };

        var credentials = Credentials.FromRequest(request, new() { UserIdClaim = claim });

        Assert.Equal(id, credentials.User);
        Assert.Equal(id is null, credentials.Error.Contains("email address", StringComparison.Ordinal));
    }

    [Fact]
    public void An_email_address_is_no_default_id_in_any_claim()
    {
        var user = new ClaimsIdentity([new(ClaimTypes.NameIdentifier, "ann@example.com")], "own");

        Assert.Null(Credentials.FromRequest(new DefaultHttpContext { User = new(user) }, new()).User);
    }

    [Theory]
    [InlineData("sub", ClaimTypes.Name)]
    [InlineData(ClaimTypes.Name, ClaimTypes.NameIdentifier)]
    public async Task All_default_ids_come_from_the_claim_of_the_first_sign_in(string first, string later)
    {
        using var folder = new TempFolder();
        foreach (var (claim, status) in new[] { (first, 200), (later, 401), (first, 200) })
        {
            await using var node = await RealNode.StartAsync(folder, map: app =>
            {
                app.Use(
                    (context, next) =>
                    {
                        context.User = new(new ClaimsIdentity([new(claim, "2")], "own"));
                        return next(context);
                    }
                );
                app.MapClusterApi();
            });
            using var http = new HttpClient { BaseAddress = node.Url };

            Assert.Equal(status, (int)(await http.GetAsync("api/chat/rooms")).StatusCode);
        }
    }

    [Fact]
    public async Task Identity_without_the_accounts_call_stops_the_start()
    {
        using var folder = new TempFolder();
        var builder = TestApp.Builder(folder);
        builder.Services.AddIdentity<IdentityUser, IdentityRole>();
        await using var app = builder.Build();

        var failure = await Assert.ThrowsAsync<ClusterStartException>(() => app.StartAsync());

        Assert.Contains("AddClusterAccounts", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_conversation_that_a_page_has_only_shown_is_not_listed_for_the_other_user()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder);
        await using var eve = await RawClient.GreetAsync(node.Url, "eve");
        var rooms = node.Get<IChatRooms>();

        await eve.AskAsync(1, """ "cmd":"join","direct":"fay","unowned":true """);
        Assert.Empty(await rooms.RoomsOfAsync("fay"));
        await using var fay = await RawClient.GreetAsync(node.Url, "fay");
        await fay.AskAsync(1, """ "cmd":"rooms" """);
        await eve.AskAsync(2, """ "cmd":"say","direct":"fay","text":"Hello" """);

        await fay.NextAsync("rooms");
        Assert.Equal(1, Assert.Single(await rooms.RoomsOfAsync("fay")).Unread);
    }

    [Fact]
    public async Task Server_code_gets_no_guest_link_that_the_gateway_would_reject()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder);
        await node.Get<IConferences>().ScheduleAsync("weekly", "ann", new());

        var failure = await Assert.ThrowsAsync<ChatRoomException>(() =>
            node.Get<IConferences>().CreateGuestLinkAsync("weekly", "ann")
        );

        Assert.Contains("AllowsGuests", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_conversation_is_not_created_without_the_title_that_it_was_given()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder);
        await using var ann = await RawClient.GreetAsync(node.Url, "ann");

        var reply = await ann.AskAsync(1, """ "cmd":"create","direct":"bob","title":"Plans" """);

        Assert.Contains("title", (string?)reply["message"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Keys_in_the_cluster_do_not_replace_the_applications_own(bool isClusterLast)
    {
        using var folder = new TempFolder();
        var builder = TestApp.Builder(folder);
        var keys = builder.Services.AddDataProtection();
        _ = isClusterLast
            ? keys.PersistKeysToFileSystem(new(folder.At("keys"))).PersistKeysToCluster()
            : keys.PersistKeysToCluster().PersistKeysToFileSystem(new(folder.At("keys")));

        var failure = await Record.ExceptionAsync(() => TestApp.RunAsync(builder.Build(), () => Task.CompletedTask));

        Assert.Equal(isClusterLast, failure is ClusterStartException);
        Assert.Equal(isClusterLast, failure is not null);
    }

    private static async Task<WebApplication> StartWithCookieAsync(TempFolder folder, bool hasOwnEvents)
    {
        var builder = TestApp.Builder(folder);
        builder.Services.AddScoped<CookieAuthenticationEvents>();
        builder
            .Services.AddAuthentication()
            .AddCookie(cookie => cookie.EventsType = hasOwnEvents ? typeof(CookieAuthenticationEvents) : null);
        builder.Services.AddDataProtection().PersistKeysToCluster();
        var app = builder.Build();
        app.MapClusterGateway("/ws");
        app.MapGet("/in", (string user, string? name) =>
            Results.SignIn(new(new ClaimsIdentity([new("sub", user), new("name", name ?? user)], "own")))
        );
        app.MapGet("/out", context => Results.SignOut().ExecuteAsync(context));
        await app.StartAsync();
        var node = app.Services.GetRequiredService<IGatewayNode>();
        await Eventually.IsAsync("the node is ready", () => node.Readiness.IsReady, () => $"{node.Readiness}");
        return app;
    }

    private static async Task<string> GetAsync(Uri url, string path, string cookie)
    {
        using var handler = new SocketsHttpHandler { UseCookies = false };
        using var http = new HttpClient(handler);
        http.DefaultRequestHeaders.TryAddWithoutValidation("Cookie", cookie);
        using var answer = await http.GetAsync(new Uri(url, path));
        return answer.Headers.GetValues("Set-Cookie").Single().Split(';')[0];
    }

    private static async Task<RawClient> ConnectAsync(Uri url, string cookie)
    {
        var client = await RawClient.OpenAsync(url, user: null, cookie: cookie);
        await client.SendAsync("""{"op":"hello","v":1}""");
        await client.NextAsync("welcome");
        return client;
    }
}
