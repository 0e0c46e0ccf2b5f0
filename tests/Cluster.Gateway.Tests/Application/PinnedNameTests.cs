using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

public sealed class PinnedNameTests
{
    [Fact]
    public async Task A_name_that_has_reached_one_user_reaches_no_other_after_a_reconnect()
    {
        using var folder = new TempFolder();
        var directory = new Nicknames { Boss = "ann" };
        await using var node = await RealNode.StartAsync(folder, after: services =>
            services.AddSingleton<IUserDirectory>(directory)
        );
        await using var first = await RawClient.GreetAsync(node.Url, "bob");
        await first.SendAsync("""{"op":"cmd","id":1,"cmd":"say","direct":"Boss","text":"Hello"}""");
        var token = (await first.NextAsync("token"))["token"];
        await node.Get<IChatRooms>().ListenAsync(RoomName.Direct("ann", "bob"), after: 1).FirstAsync();
        var hello = $$"""{"op":"hello","v":1,"token":"{{token}}"}""";
        await using var same = await RawClient.GreetAsync(node.Url, "bob", hello);
        Assert.Equal("ok", (string?)(await same.AskAsync(2, """ "cmd":"say","direct":"Boss","text":"Again" """))["op"]);

        directory.Boss = "eve";
        await using var later = await RawClient.GreetAsync(node.Url, "bob", hello);
        var reply = await later.AskAsync(3, """ "cmd":"say","direct":"Boss","text":"Secret" """);

        Assert.Equal("UnknownUser", (string?)reply["code"]);
        Assert.Empty(await node.Get<IChatRooms>().RoomsOfAsync("eve"));
    }

    [Fact]
    public void A_token_carries_the_newest_hundred_names_and_ignores_what_is_no_name()
    {
        var all = Enumerable.Range(0, 1_000).Aggregate(PinnedNames.None, (names, n) => names.With($"name {n}", $"{n}"));

        var (token, carried) = PinnedNames.Split($"{all.Behind("token")}~~odd");

        Assert.Equal("token", token);
        Assert.Equal(
            Enumerable.Range(900, 100),
            Enumerable.Range(0, 1_000).Where(n => carried.Contradicts($"name {n}", "other"))
        );
        Assert.False(carried.Contradicts("name 999", "999"));
    }

    private sealed class Nicknames : IUserDirectory
    {
        public required string Boss { get; set; }

        public ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel) =>
            new(name == "Boss" ? Boss : name);
    }
}
