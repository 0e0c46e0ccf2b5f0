using System.Text.Json.Nodes;
using static ActorCluster.Gateway.Tests.Frames;

namespace ActorCluster.Gateway.Tests;

/// <summary>Rooms with owners, invitations and changed messages, as a client's frames show them.</summary>
public class RoomRightsTests(SharedNode shared) : IClassFixture<SharedNode>
{
    private readonly string _room = $"\"room\":\"{Guid.NewGuid():N}\"";
    private readonly string _private = $"\"private\":\"{Guid.NewGuid():N}\"";
    private readonly string _ann = $"ann-{Guid.NewGuid():N}";
    private readonly string _bob = $"bob-{Guid.NewGuid():N}";

    [Fact]
    public async Task A_private_room_is_found_by_who_is_invited_and_by_nobody_else()
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        await using var bob = await RawClient.GreetAsync(shared.Url, _bob);
        Told(await bob.AskAsync(1, $"\"cmd\":\"join\",{_private}"), "err", "NotInvited", "or you are not invited");
        Assert.Equal(
            "ok",
            (string?)(await ann.AskAsync(1, $"\"cmd\":\"create\",\"title\":\"Budget\",{_private}"))["op"]
        );
        Told(await bob.AskAsync(2, $"\"cmd\":\"join\",{_private}"), "err", "NotInvited", "or you are not invited");
        await ann.AskAsync(2, $"\"cmd\":\"say\",\"text\":\"before\",{_private}");
        await ann.AskAsync(3, $"\"cmd\":\"do\",\"act\":\"invite\",\"whom\":\"{_bob}\",{_private}");
        await bob.NextAsync("rooms"); // He is told, and finds it.
        var own = (await RoomsAsync(bob, 3))[0]!;
        Assert.Equal(("Budget", true), ((string?)own["title"], (bool?)own["invited"]));
        Assert.Equal(
            (4, 2),
            (
                (long)(await bob.AskAsync(4, $"\"cmd\":\"join\",{_private}"))["seq"]!,
                (long)(await RoomsAsync(ann, 4))[0]!["since"]! + 1
            )
        );
        var page = await bob.AskAsync(5, $"\"cmd\":\"history\",\"after\":0,\"limit\":10,{_private}");
        Assert.Equal((4, "joined"), ((long)page["begins"]!, (string?)page["items"]![0]!["kind"]));

        await ann.AskAsync(5, $"\"cmd\":\"do\",\"act\":\"remove\",\"whom\":\"{_bob}\",{_private}");
        while ((string?)(await bob.NextAsync())!["op"] is var op && op != "left")
            Assert.True(op is "items" or "rooms", op);
        Told(await bob.AskAsync(6, $"\"cmd\":\"say\",\"text\":\"?\",{_private}"), "err", "NotInRoom", "join it first");
    }

    [Fact]
    public async Task A_conversation_is_called_by_each_by_the_other_ones_name()
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        await using var bob = await RawClient.GreetAsync(shared.Url, _bob);
        await ann.AskAsync(1, $"\"cmd\":\"join\",\"direct\":\"{_bob}\"");
        await ann.AskAsync(2, $"\"cmd\":\"say\",\"text\":\"psst\",\"direct\":\"{_bob}\"");
        await bob.NextAsync("rooms");
        var own = (await RoomsAsync(bob, 1))[0]!;
        Assert.Equal((_ann, 1), ((string?)own["direct"], (long)own["unread"]!));
        Assert.Equal(
            0,
            (long)(await bob.AskAsync(2, $"\"cmd\":\"join\",\"newest\":2,\"direct\":\"{_ann}\""))["after"]!
        );
        var items = await bob.NextAsync("items");
        Assert.Equal((_ann, "psst"), ((string?)items["direct"], (string?)items["items"]![1]!["text"]));
        await bob.AskAsync(3, $"\"cmd\":\"read\",\"seq\":2,\"direct\":\"{_ann}\"");
        Assert.Equal(0, (long)(await RoomsAsync(bob, 4))[0]!["unread"]!);
    }

    [Fact]
    public async Task A_message_that_is_changed_reads_so_in_old_pages_and_in_the_stream()
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        await ann.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        await ann.AskAsync(2, $"\"cmd\":\"say\",\"text\":\"tpyo\",{_room}");
        await ann.AskAsync(3, $"\"cmd\":\"say\",\"text\":\"secret\",\"reply\":2,{_room}");
        Assert.Equal(4, (long)(await ann.AskAsync(4, $"\"cmd\":\"edit\",\"seq\":2,\"text\":\"typo\",{_room}"))["seq"]!);
        await ann.AskAsync(5, $"\"cmd\":\"delete\",\"seq\":3,{_room}");
        await ann.AskAsync(6, $"\"cmd\":\"react\",\"seq\":2,\"text\":\"👍\",{_room}");
        Told(
            await ann.AskAsync(7, $"\"cmd\":\"edit\",\"seq\":3,\"text\":\"again\",{_room}"),
            "err",
            "NoSuchMessage",
            "or it was deleted"
        );
        Told(
            await ann.AskAsync(8, $"\"cmd\":\"react\",\"seq\":2,\"text\":\"<b>\",{_room}"),
            "err",
            "BadCommand",
            "one emoji"
        );

        var page = (await ann.AskAsync(9, $"\"cmd\":\"history\",\"before\":7,\"limit\":5,{_room}"))["items"]!.AsArray();
        Assert.Equal([2, 3, 4, 5, 6], page.Select(i => (long)i!["seq"]!));
        Assert.Equal(
            ("typo", true, _ann),
            ((string?)page[0]!["text"], (bool?)page[0]!["edited"], (string?)page[0]!["reactions"]!["👍"]![0])
        );
        Assert.Equal(("", true, 2), ((string?)page[1]!["text"], (bool?)page[1]!["deleted"], (long)page[1]!["reply"]!));
        Assert.Equal(
            ("edited", 2, "typo"),
            ((string?)page[2]!["kind"], (long)page[2]!["of"]!, (string?)page[2]!["text"])
        );
        Assert.DoesNotContain("secret", page.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_client_that_was_away_for_long_gets_the_newest_and_is_told_what_is_left_out()
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        await ann.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        for (var i = 2; i <= 21; i++)
            await ann.AskAsync(i, $"\"cmd\":\"say\",\"text\":\"{i}\",{_room}");
        await using var again = await RawClient.GreetAsync(
            shared.Url,
            _ann,
            $"{{\"op\":\"hello\",\"v\":1,\"rooms\":[{{{_room},\"after\":3,\"newest\":5}}]}}"
        );
        Assert.Equal(16, (long)(await again.NextAsync("skip"))["after"]!);
        Assert.Equal(
            [17, 18, 19, 20, 21],
            (await again.NextAsync("items"))["items"]!.AsArray().Select(i => (long)i!["seq"]!)
        );
    }

    [Fact]
    public async Task An_id_that_was_used_for_another_command_is_refused_and_a_token_serves_one_connection()
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        await ann.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        await ann.AskAsync(2, $"\"cmd\":\"say\",\"text\":\"first\",{_room}");
        Assert.Equal(2, (long)(await ann.AskAsync(2, $"\"cmd\":\"say\",\"text\":\"first\",{_room}"))["seq"]!);
        await using var second = await RawClient.GreetAsync(
            shared.Url,
            _ann,
            $"{{\"op\":\"hello\",\"v\":1,\"token\":\"{ann.Token}\"}}"
        );
        Told((await ann.RestAsync())[^1], "bye", "BadToken", "Another connection");
        Assert.Equal("ok", (string?)(await second.AskAsync(3, $"\"cmd\":\"say\",\"text\":\"second\",{_room}"))["op"]);
    }

    [Fact]
    public async Task Each_connection_is_answered_in_the_spelling_that_it_used()
    {
        var id = Guid.NewGuid().ToString("N");
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        await using var bob = await RawClient.GreetAsync(shared.Url, _bob);
        await ann.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"caf\u00e9 {id}\"");
        await bob.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"cafe\u0301 {id} \"");
        await ann.AskAsync(2, $"\"cmd\":\"say\",\"text\":\"hi\",\"room\":\"caf\u00e9 {id}\"");
        Assert.Equal($"cafe\u0301 {id} ", (string?)(await bob.NextAsync("items"))["room"]);
    }

    [Fact]
    public async Task Others_are_told_that_somebody_writes()
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        await using var bob = await RawClient.GreetAsync(shared.Url, _bob);
        await ann.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        await bob.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        await bob.AskAsync(2, $"\"cmd\":\"typing\",{_room}");
        JsonObject? frame;
        while ((string?)(frame = await ann.NextAsync())!["op"] == "items")
        {
            // Bob's join.
        }
        Assert.Equal(("typing", _bob), ((string?)frame["op"], (string?)frame["user"]));
        Assert.Equal(
            [_ann, _bob],
            (await bob.AskAsync(3, $"\"cmd\":\"members\",\"limit\":10,{_room}"))["members"]!
                .AsArray()
                .Select(m => (string?)m!["user"])
        );
    }

    private static async Task<JsonArray> RoomsAsync(RawClient client, long id) =>
        (await client.AskAsync(id, "\"cmd\":\"rooms\""))["rooms"]!.AsArray();
}
