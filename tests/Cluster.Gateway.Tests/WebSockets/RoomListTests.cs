using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Presence;

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// What a user's other connections are told when the user reads, and whose typing a connection is shown.
/// </summary>
public sealed class RoomListTests(SharedNode shared) : IClassFixture<SharedNode>
{
    private const string HelloWithReads = """{"op":"hello","v":1,"reads":true}""";

    private long _id;

    [Fact]
    public async Task A_released_client_is_told_to_ask_again_once_in_five_seconds_and_the_reader_never()
    {
        await using var reader = await RawClient.GreetAsync(shared.Url, "ann");
        await using var tab = await RawClient.GreetAsync(shared.Url, "ann");

        for (var seq = 1; seq <= 50; seq++)
            await AskAsync(reader, $""" "cmd":"read","room":"busy","seq":{seq}""");

        Assert.Equal(["rooms"], OpsOf(await SoFarAsync(tab)));
        shared.Node.Host.Time.Advance(ReadPositionsUpdate.ListReloadInterval);
        await tab.NextAsync("rooms");
        Assert.Empty((await SoFarAsync(tab)).Concat(await SoFarAsync(reader)));
    }

    [Fact]
    public async Task Clients_reload_their_lists_after_a_node_has_left()
    {
        var cluster = shared.Node.Cluster;
        var nodes = cluster.Nodes;
        cluster.Nodes = nodes.Add(new("failing", ""));
        await using var reader = await RawClient.GreetAsync(shared.Url, "ida");
        await using var tab = await RawClient.GreetAsync(shared.Url, "ida");
        // The second frame is sent by a tick of the gateway, which has then seen the node.
        for (var seq = 1; seq <= 2; seq++)
            await AskAsync(reader, $""" "cmd":"read","room":"calm","seq":{seq}""");
        shared.Node.Host.Time.Advance(ReadPositionsUpdate.ListReloadInterval);
        await tab.NextAsync("rooms");
        await tab.NextAsync("rooms");

        cluster.Nodes = nodes;

        var frame = reader.NextAsync();
        await Eventually.IsAsync(
            "a frame",
            () =>
            {
                shared.Node.Host.Time.Advance(TimeSpan.FromSeconds(1));
                return frame.IsCompleted;
            },
            () => "none"
        );
        Assert.Equal("rooms", (string?)(await frame)!["op"]);
    }

    [Fact]
    public async Task A_connection_with_a_focus_gets_the_typing_of_that_room_alone()
    {
        await using var typist = await RawClient.GreetAsync(shared.Url, "bob");
        await using var released = await RawClient.GreetAsync(shared.Url, "eve");
        await using var inTwo = await RawClient.GreetAsync(shared.Url, "kim");
        await using var inNone = await RawClient.GreetAsync(shared.Url, "lee");
        await using var inAll = await RawClient.GreetAsync(shared.Url, "ida");
        string[] rooms = ["one", "two"];
        foreach (var client in (RawClient[])[typist, released, inTwo, inNone, inAll])
        {
            foreach (var room in rooms)
                await AskAsync(client, $""" "cmd":"join","room":"{room}" """);
        }

        await AskAsync(inTwo, """ "cmd":"focus","room":"one" """);
        await AskAsync(inTwo, """ "cmd":"focus","room":"two" """);
        await AskAsync(inNone, """ "cmd":"focus" """);
        await AskAsync(inAll, """ "cmd":"focus","room":"one" """);
        await AskAsync(inAll, """ "cmd":"focus","room":"two","allRooms":true """);
        foreach (var room in rooms)
            await AskAsync(typist, $""" "cmd":"typing","room":"{room}" """);

        Assert.Equal(rooms, await TypingAsync(released));
        Assert.Equal(rooms, await TypingAsync(inAll));
        Assert.Equal(["two"], await TypingAsync(inTwo));
        Assert.Empty(await TypingAsync(inNone));

        async Task<IEnumerable<string>> TypingAsync(RawClient client) =>
            (await SoFarAsync(client))
                .Where(frame => (string?)frame["op"] == "typing")
                .Select(frame => (string)frame["room"]!);
    }

    [Fact]
    public async Task Unsubscribing_ends_the_stream_and_keeps_the_membership()
    {
        await using var client = await RawClient.GreetAsync(shared.Url, "ora");
        await AskAsync(client, """ "cmd":"join","room":"quiet" """);
        await AskAsync(client, """ "cmd":"unsubscribe","room":"quiet" """);
        await AskAsync(client, """ "cmd":"unsubscribe","room":"never joined" """);

        await using var writer = await RawClient.GreetAsync(shared.Url, "ora");
        await AskAsync(writer, """ "cmd":"say","room":"quiet","text":"not streamed" """);
        Assert.DoesNotContain(await SoFarAsync(client), frame => (string?)frame["op"] == "items");

        var again = await client.AskAsync(++_id, """ "cmd":"join","room":"quiet","newest":1,"ifMember":true """);
        Assert.Equal(1, (long?)again["after"]);
        Assert.Equal("not streamed", (string?)(await client.NextAsync("items"))["items"]![0]!["text"]);
        Assert.Equal(25 * 1024 * 1024, (long?)client.Welcome!["limits"]!["fileBytes"]);
    }

    [Fact]
    public async Task Devices_on_another_node_get_the_counts_of_the_list_and_a_closed_page_loses_no_mark()
    {
        using var folder = new TempFolder();
        await using var second = await RealNode.StartAsync(folder, "second");
        var rooms = second.Get<IChatRooms>();
        foreach (var user in (string[])["max", "uma"])
            await rooms.JoinAsync("raku", user);
        await using var streaming = await RawClient.GreetAsync(second.Url, "uma", HelloWithReads);
        await AskAsync(streaming, """ "cmd":"join","room":"raku","newest":0 """);
        await using var listing = await RawClient.GreetAsync(second.Url, "uma", HelloWithReads);
        List<long> said = [];
        foreach (var text in (string[])["one", "two", "@uma three", "four", "gone", "six"])
            said.Add((await rooms.SayAsync("raku", "max", text)).Seq);
        await rooms.SayAsync("raku", "uma", "her own");
        var head = (await rooms.DeleteAsync("raku", "max", said[4])).Seq;

        await using (var first = await RealNode.StartAsync(folder, "first"))
        {
            await using var phone = await RawClient.GreetAsync(first.Url, "uma");
            foreach (
                var (seq, unread, mentions) in ((long, int, int?)[])
                    [(said[0], 4, 1), (said[2], 2, null), (said[3], 1, null)]
            )
            {
                await AskAsync(phone, $""" "cmd":"read","room":"raku","seq":{seq}""");
                foreach (var device in (RawClient[])[streaming, listing])
                {
                    JsonObject frame;
                    while ((string?)(frame = (await device.NextAsync())!)["op"] == "items") { }
                    Assert.Equal("read", (string?)frame["op"]);
                    Assert.Equal(
                        ("read", "raku", seq, unread, mentions, head),
                        (
                            $"{frame["op"]}",
                            $"{frame["room"]}",
                            (long)frame["read"]!,
                            (int)frame["unread"]!,
                            (int?)frame["mentions"],
                            (long)frame["head"]!
                        )
                    );
                }
            }

            // Until marks gather. Then the page closes without waiting for its answer, and its node stops.
            for (var i = 0; i < ReadMarkWriter.CommitBurst; i++)
                await AskAsync(phone, """ "cmd":"read","room":"raku","seq":1 """);
            await phone.SendAsync(
                $$"""{"op":"cmd","id":{{++_id}},"cmd":"read","room":"raku","seq":{{long.MaxValue}}}"""
            );
            await AskAsync(phone, """ "cmd":"ping" """);
        }

        Assert.Equal([(head, 0L)], (await rooms.RoomsOfAsync("uma")).Select(room => (room.Read, room.Unread)));
    }

    private static IEnumerable<string?> OpsOf(List<JsonObject> frames) => frames.Select(frame => (string?)frame["op"]);

    private async Task AskAsync(RawClient client, string fields) =>
        Assert.Equal("ok", (string?)(await client.AskAsync(++_id, fields))["op"]);

    /// <summary>The frames that come before the answer to a ping.</summary>
    private async Task<List<JsonObject>> SoFarAsync(RawClient client)
    {
        await client.SendAsync($$"""{"op":"cmd","id":{{++_id}},"cmd":"ping"}""");
        List<JsonObject> frames = [];
        while (await client.NextAsync() is { } frame && (long?)frame["id"] != _id)
            frames.Add(frame);
        return frames;
    }
}
