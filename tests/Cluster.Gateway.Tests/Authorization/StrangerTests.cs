using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Presence;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests.Authorization;

/// <summary>The tenants' policy, without their directory.</summary>
public sealed class StrangerTests(StrangerTests.App app) : IClassFixture<StrangerTests.App>
{
    [Theory]
    [InlineData("acme.ann", true)]
    [InlineData("zeta.roommate", true)]
    [InlineData("zeta.invited", false)]
    [InlineData("zeta.zoe", false)]
    public async Task Presence_and_names_are_shown_to_roommates_and_where_the_policy_allows_a_conversation(
        string user,
        bool isShown
    )
    {
        var (rooms, presence) = (app.Get<IChatRooms>(), app.Get<IPresence>());
        await rooms.JoinAsync("acme.hall", "acme.bob");
        await rooms.JoinAsync("acme.hall", "zeta.roommate");
        await app.HttpAsync("acme.bob", "POST rooms/acme.hall/actions", """{"act":"invite","whom":"zeta.invited"}""");
        await app.Get<IChatHost>().Store.SetDisplayNameAsync(user, "Real Name");
        await presence.SetAsync(user, Availability.Away, "At the dentist");
        using var online = presence.Hold(user);
        await Eventually.IsAsync("it is online", async () => (await presence.OfAsync([user]))[0].IsOnline, () => user);
        await using var bob = await RawClient.GreetAsync(app.Url, "acme.bob");

        var asked = await bob.AskAsync(1, $$""" "cmd":"presence","users":["{{user}}"] """);
        var described = await bob.AskAsync(2, $$""" "cmd":"users","users":["{{user}}"] """);
        await bob.AskAsync(3, $$""" "cmd":"watch","users":["{{user}}"] """);
        var watched = await bob.NextAsync("presence");

        Assert.Equal(
            (isShown, isShown, isShown),
            (
                asked["online"]!.AsArray().Count > 0,
                described.ToJsonString().Contains("Real Name", StringComparison.Ordinal),
                watched.ToJsonString().Contains("dentist", StringComparison.Ordinal)
            )
        );
    }

    public sealed class App : PolicyApp
    {
        private protected override void Register(IServiceCollection services) =>
            services.AddScoped<IRoomPolicy, TenantPolicy>();
    }
}
