using System.Security.Claims;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Membership;
using ActorCluster.Sessions;
using ActorCluster.Users;

namespace ActorCluster.Gateway.Tests;

public sealed class UserDirectoryTests(TokenApp app) : IAsyncLifetime
{
    public async ValueTask InitializeAsync() => await app.StartedAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_name_in_another_spelling_reaches_its_user()
    {
        await using var lena = await app.BrowserAsync(app.Token("Lena"));
        await using var omar = await app.BrowserAsync(app.Token("Omar"), node: 1);

        await lena.AskAsync(1, """ "cmd":"join","direct":"omar" """);
        await lena.AskAsync(2, """ "cmd":"say","direct":"omar","text":"call me" """);
        await lena.AskAsync(3, """ "cmd":"create","private":"lenas" """);
        await lena.AskAsync(4, """ "cmd":"do","private":"lenas","act":"invite","whom":" omar" """);
        await lena.AskAsync(5, """ "cmd":"join","room":"yard" """);
        await lena.AskAsync(6, """ "cmd":"do","room":"yard","act":"ban","whom":"omar" """);

        Assert.Contains(
            "call me",
            (await omar.AskAsync(1, """ "cmd":"history","direct":"Lena","after":0,"limit":5 """)).ToJsonString(),
            StringComparison.Ordinal
        );
        Assert.Equal("ok", (string?)(await omar.AskAsync(2, """ "cmd":"join","private":"lenas" """))["op"]);
        Assert.Equal("Removed", (string?)(await omar.AskAsync(3, """ "cmd":"join","room":"yard" """))["code"]);
        await using var again = await app.BrowserAsync(
            app.Token("Lena"),
            node: 1,
            """{"op":"hello","v":1,"rooms":[{"direct":"omar","after":1}]}"""
        );
        await again.NextAsync("token"); // It has the name.
        Assert.Equal("omar", (string?)(await again.NextAsync("items"))["direct"]);
        var (id, presence) = (7, new JsonObject());
        await Eventually.IsAsync(
            "Omar is online",
            async () =>
                $"{(presence = await lena.AskAsync(id++, """ "cmd":"presence","users":["omar","nobody"] """))["online"]}".Contains(
                    "Omar"
                ),
            () => $"{presence}"
        );
        Assert.Equal("""["nobody"]""", presence["unknown"]!.ToJsonString());
    }

    [Theory]
    [InlineData(""" "cmd":"join","direct":"nobody" """, "UnknownUser", false)]
    [InlineData(""" "cmd":"do","room":"hall","act":"invite","whom":"nobody" """, "UnknownUser", false)]
    [InlineData(""" "cmd":"do","room":"hall","act":"ban","whom":"nobody" """, "UnknownUser", false)]
    [InlineData(""" "cmd":"do","room":"hall","act":"owner","whom":"nobody" """, "NobodyThere", false)]
    [InlineData(""" "cmd":"join","direct":"outage" """, "Unavailable", true)]
    public async Task A_name_that_nobody_has_is_rejected(string command, string code, bool retry)
    {
        await using var hal = await app.BrowserAsync(app.Token("Hal"));
        await hal.AskAsync(1, """ "cmd":"join","room":"hall" """);

        var answer = await hal.AskAsync(2, command);

        Assert.Equal((code, retry), ((string?)answer["code"], (bool)answer["retry"]!));
    }

    [Fact]
    public async Task A_directory_that_is_down_does_not_keep_a_client_from_its_other_rooms()
    {
        await app.Get<IChatRooms>().JoinAsync("open", "Gil");
        await app.Get<IChatRooms>().SayAsync("open", "Gil", "hello");

        await using var gil = await app.BrowserAsync(
            app.Token("Gil"),
            hello: """{"op":"hello","v":1,"rooms":[{"direct":"outage","after":1},{"room":"open","after":1}]}"""
        );

        Assert.Equal("open", (string?)(await gil.NextAsync("items"))["room"]);
    }

    [Fact]
    public async Task A_conversation_with_a_deleted_user_can_be_read_but_not_continued()
    {
        await app.Get<IChatRooms>().JoinAsync(RoomName.Direct("Ida", "Deleted"), "Deleted");
        await using var ida = await app.BrowserAsync(app.Token("Ida"));

        Assert.Equal("ok", (string?)(await ida.AskAsync(1, """ "cmd":"join","direct":"Deleted" """))["op"]);
        Assert.Equal(
            "UnknownUser",
            (string?)(await ida.AskAsync(2, """ "cmd":"say","direct":"Deleted","text":"hello?" """))["code"]
        );
    }

    [Fact]
    public async Task The_id_of_a_deleted_partner_is_not_taken_for_a_user_with_a_similar_name()
    {
        var rooms = app.Get<IChatRooms>();
        await rooms.JoinAsync(RoomName.Direct("Annika", "bertil"), "Annika");
        await rooms.SayAsync(RoomName.Direct("Annika", "bertil"), "Annika", "to the deleted one");
        await rooms.JoinAsync(RoomName.Direct("Annika", "Bertil"), "Annika");
        await using var annika = await app.BrowserAsync(app.Token("Annika"));

        var said = await annika.AskAsync(1, """ "cmd":"say","direct":"bertil","text":"hello?" """);
        var history = await annika.AskAsync(2, """ "cmd":"history","direct":"bertil","after":0,"limit":5 """);

        Assert.Equal("UnknownUser", (string?)said["code"]);
        Assert.Contains("to the deleted one", history.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_open_conversation_takes_no_message_once_its_partner_is_erased_and_deleted()
    {
        await using var wilma = await app.BrowserAsync(app.Token("Wilma"), node: 1);
        await wilma.AskAsync(1, """ "cmd":"join","direct":"xaver" """);
        await wilma.AskAsync(2, """ "cmd":"say","direct":"xaver","text":"my own" """);

        await app.Get<IUserData>().EraseAsync("Xaver", TestContext.Current.CancellationToken);
        TokenApp.DeletedAccounts["Xaver"] = true;
        var toNobody = await wilma.AskAsync(3, """ "cmd":"say","direct":"xaver","text":"for the former owner" """);
        var history = await wilma.AskAsync(4, """ "cmd":"history","direct":"xaver","after":0,"limit":9 """);
        TokenApp.DeletedAccounts.TryRemove("Xaver", out _);
        var toNextOwner = await wilma.AskAsync(5, """ "cmd":"say","direct":"xaver","text":"welcome" """);

        Assert.Equal(("UnknownUser", "ok"), ((string?)toNobody["code"], (string?)toNextOwner["op"]));
        Assert.Contains("my own", history.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_user_who_signs_in_again_after_an_erasure_has_a_display_name_again()
    {
        var token = app.Token("Ulla", null, new Claim("name", "Ulla Berg"));
        await (await app.BrowserAsync(token, node: 1)).DisposeAsync();
        await using var vera = await app.BrowserAsync(app.Token("Vera"));
        await app.Get<IChatRooms>().JoinAsync("ullas", "Ulla");

        await app.Get<IUserData>().EraseAsync("Ulla", TestContext.Current.CancellationToken);
        var erased = await vera.AskAsync(1, """ "cmd":"users","users":["Ulla"] """);
        await using var again = await app.BrowserAsync(token, node: 1);

        Assert.DoesNotContain("Ulla Berg", erased.ToJsonString(), StringComparison.Ordinal);
        var id = 2;
        await Eventually.IsAsync(
            "her name is stored",
            async () => $"{await vera.AskAsync(id++, """ "cmd":"users","users":["Ulla"] """)}".Contains("Ulla Berg"),
            () => "it is not"
        );
    }

    [Fact]
    public async Task A_new_display_name_is_announced_on_other_nodes_to_those_who_have_asked()
    {
        await using var asker = await app.BrowserAsync(app.Token("Asker"), node: 1);
        await using var other = await app.BrowserAsync(app.Token("Bystander"), node: 1);
        await asker.AskAsync(1, """ "cmd":"users","users":["renamed","Asker"] """);
        await other.AskAsync(1, """ "cmd":"users","users":["Asker"] """);

        await using var renamed = await app.BrowserAsync(app.Token("Renamed", null, new Claim("name", "Rita New")));

        Assert.Equal("""["Renamed"]""", (await asker.NextAsync("profiles"))["users"]!.ToJsonString());
        Assert.Equal(
            "Rita New",
            (string?)
                (await asker.AskAsync(2, """ "cmd":"users","users":["Renamed"] """))["profiles"]![0]!["displayName"]
        );
        await other.SendAsync("""{"op":"cmd","id":2,"cmd":"ping"}""");
        await other.NextAsync("ok");
    }

    [Fact]
    public async Task A_changed_profile_reaches_a_node_that_has_joined_since_the_membership_table_was_read()
    {
        await using var cluster = new TokenApp();
        await cluster.StartedAsync();
        await using var asker = await cluster.BrowserAsync(cluster.Token("Asker"), node: 1);
        await asker.AskAsync(1, """ "cmd":"users","users":["Asker"] """);
        cluster.Execute("UPDATE ac_life SET state = 'Starting' WHERE id = (SELECT max(id) FROM ac_life)");
        await Eventually.IsAsync(
            "an outdated view",
            () => cluster.Get<NodeState>().Snapshot.Members.Count() == 1,
            () => "two members"
        );

        cluster.Get<IClientSessions>().NotifyProfileChanged("Asker");

        Assert.Equal("""["Asker"]""", (await asker.NextAsync("profiles"))["users"]!.ToJsonString());
    }

    [Fact]
    public async Task Users_are_described_by_the_directory_or_else_by_their_last_sign_in()
    {
        await using var jon = await app.BrowserAsync(app.Token("Jon", null, new Claim("name", " <b>Jon</b>\nDoe ")));
        await using var kay = await app.BrowserAsync(app.Token("Kay"), node: 1);

        var described = await kay.AskAsync(1, """ "cmd":"users","users":["jon","Boss","Kay","nobody"] """);
        var found = await kay.AskAsync(2, """ "cmd":"users","text":" Jo ","limit":2 """);

        Assert.Equal(
            ["The Boss", "<b>Jon</b> Doe"],
            described["profiles"]!.AsArray().Select(profile => (string?)profile!["displayName"])
        );
        Assert.Equal(["Jo1", "Jo2"], found["profiles"]!.AsArray().Select(profile => (string?)profile!["user"]));
    }
}
