using System.Security.Claims;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>The first server of the manual, with a cookie sign-in of its developer's.</summary>
public sealed class FirstServerTests
{
    [Fact]
    public async Task A_sign_out_closes_that_browsers_connections_even_after_a_renewal_and_no_others()
    {
        using var folder = new TempFolder();
        var builder = TestApp.Builder(folder);
        builder.Services.AddAuthentication().AddCookie();
        builder.Services.AddDataProtection().PersistKeysToCluster();
        await using var app = builder.Build();
        app.MapClusterGateway("/ws");
        app.MapGet("/in", context =>
            Results.SignIn(new(new ClaimsIdentity([new("sub", "ann")], "own"))).ExecuteAsync(context)
        );
        app.MapGet("/out", context => Results.SignOut().ExecuteAsync(context));
        await app.StartAsync();
        var node = app.Services.GetRequiredService<IGatewayNode>();
        await Eventually.IsAsync("the node is ready", () => node.Readiness.IsReady, () => $"{node.Readiness}");
        var url = new Uri(app.Urls.Single());
        var cookie = await GetAsync(url, "in", "");
        await using var laptop = await ConnectAsync(url, cookie);
        await using var phone = await ConnectAsync(url, await GetAsync(url, "in", ""));

        await GetAsync(url, "out", await GetAsync(url, "in", cookie));

        Assert.Equal("SignedOut", (string?)(await laptop.NextAsync("bye"))["code"]);
        Assert.Equal("ok", (string?)(await phone.AskAsync(1, """ "cmd":"ping" """))["op"]);
        await app.StopAsync();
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
