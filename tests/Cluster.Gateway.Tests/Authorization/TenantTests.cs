using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Hosting;
using ActorCluster.Presence;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests.Authorization;

/// <summary>The example of tenants in docs/authorization.md, with the customers acme and zeta.</summary>
public sealed class TenantTests(TenantTests.App app) : IClassFixture<TenantTests.App>
{
    private const string ForeignAdmin = "zeta.zoe/admin";
    private const string OwnAdmin = "acme.ada/admin";

    private IChatRooms Rooms => app.Get<IChatRooms>();

    [Fact]
    public void The_page_shows_the_code_that_is_tested()
    {
        var code = Read("tests/Cluster.Gateway.Tests/Authorization/TenantExample.cs")
            .Replace("internal ", "", StringComparison.Ordinal);

        Assert.Contains(
            code[code.IndexOf("sealed class", StringComparison.Ordinal)..],
            Read("docs/authorization.md"),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("PUT private/acme.board/members/me", null)]
    [InlineData("GET private/acme.board", null)]
    [InlineData("GET private/acme.board/members", null)]
    [InlineData("GET private/acme.board/messages", null)]
    [InlineData("GET private/acme.board/events", null)]
    [InlineData("DELETE private/acme.board/messages/2", null)]
    [InlineData("POST private/acme.board/actions", """{"act":"close"}""")]
    [InlineData("PUT private/acme.board/data", """{"type":"t","data":1}""")]
    [InlineData("POST rooms/acme.squatted", null)]
    [InlineData("PUT conferences/acme.call/members/me", null)]
    [InlineData("POST conferences/acme.call/actions", """{"act":"end"}""")]
    [InlineData("POST conferences/acme.call/guest-links", null)]
    public async Task An_admin_has_no_power_over_another_customers_rooms(string request, string? body)
    {
        await Rooms.CreateAsync(RoomName.Private("acme.board"), "acme.ann");
        await Rooms.SayAsync(RoomName.Private("acme.board"), "acme.ann", "secret");
        await app.Get<IConferences>().JoinAsync("acme.call", "acme.ann");

        Assert.Equal("NotAllowed", await app.CodeAsync(ForeignAdmin, request, body));
    }

    [Fact]
    public async Task An_admin_lists_and_moderates_the_rooms_of_their_own_customer()
    {
        await Rooms.CreateAsync("acme.lobby", "acme.ann");
        await Rooms.CreateAsync("zeta.lobby", "zeta.zed");
        await Rooms.JoinAsync(RoomName.Direct("acme.ann", "acme.abe"), "acme.ann");

        Assert.Equal(
            "ok",
            await app.CodeAsync(OwnAdmin, "POST rooms/acme.lobby/actions", """{"act":"topic","text":"Be kind"}""")
        );
        Assert.Equal("NotAllowed", await app.CodeAsync("acme.ann", "GET all-rooms"));
        foreach (var list in (string[])["GET all-rooms", "GET directory"])
        {
            var shown = (await app.HttpAsync(ForeignAdmin, list)).ToJsonString();
            Assert.Contains("zeta.lobby", shown, StringComparison.Ordinal);
            Assert.DoesNotContain("acme", shown, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Users_of_another_customer_cannot_be_written_to_invited_or_watched()
    {
        await app.HttpAsync(ForeignAdmin, "POST rooms/zeta.trap");
        await app.Get<IPresence>().SetAsync("acme.ann", Availability.Busy, "secret");

        Assert.Equal("UnknownUser", await app.CodeAsync(ForeignAdmin, "PUT direct/acme.ann/members/me"));
        Assert.Equal(
            "UnknownUser",
            await app.CodeAsync(ForeignAdmin, "POST rooms/zeta.trap/actions", """{"act":"invite","whom":"acme.ann"}""")
        );
        Assert.Equal(
            "acme.ann",
            (string?)(await app.HttpAsync(ForeignAdmin, "GET presence?users=acme.ann"))["unknown"]![0]
        );
    }

    [Fact]
    public async Task A_membership_that_server_code_has_given_by_mistake_shows_nothing()
    {
        await Rooms.CreateAsync("acme.slip", "acme.ann");
        await Rooms.JoinAsync("acme.slip", "zeta.max");
        await Rooms.SayAsync("acme.slip", "acme.ann", "secret");
        await using var socket = await RawClient.GreetAsync(
            app.Url,
            "zeta.max",
            """{"op":"hello","v":1,"rooms":[{"room":"acme.slip","after":1}]}"""
        );

        Assert.Equal("NotAllowed", (string?)(await socket.NextAsync("left"))["code"]);
        Assert.Empty((await app.HttpAsync("zeta.max", "GET rooms"))["rooms"]!.AsArray());
        Assert.Empty((await app.HttpAsync("zeta.max", "GET search?text=secret"))["found"]!.AsArray());
        Assert.Equal(
            "NotAllowed",
            await app.HubAsync("zeta.max", "history", """ "room":"acme.slip","after":0,"limit":5 """)
        );
        Assert.Equal("ok", await app.CodeAsync("zeta.max", "DELETE rooms/acme.slip/members/me"));
    }

    private static string Read(string file) =>
        File.ReadAllText(Path.Combine(Repository.Root, file)).ReplaceLineEndings("\n");

    public sealed class App : PolicyApp
    {
        private protected override void Register(IServiceCollection services) =>
            services.AddScoped<IRoomPolicy, TenantPolicy>().AddScoped<IUserDirectory, TenantUsers>();

        private protected override void SetLimits(LimitOptions limits) =>
            limits.PolicyTimeout = limits.DirectoryTimeout = TimeSpan.FromSeconds(30);
    }
}
