using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Client;
using ActorCluster.Entities;

namespace ActorCluster.Gateway.Tests;

/// <summary>Joins and leaves: answered in their order, and streams that end where they should.</summary>
public class LeaveTests(SharedNode shared) : IClassFixture<SharedNode>
{
    private readonly string _room = Guid.NewGuid().ToString("N");

    private Uri Url => shared.Url;

    [Fact]
    public async Task A_slow_client_that_leaves_is_shown_everything_up_to_its_leave()
    {
        await using var node = await TestNode.StartAsync();
        await using var slow = await RawClient.GreetAsync(node.Url, "slow");
        await slow.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{_room}\"");
        await using var ada = await ChatUser.ConnectAsync("ada", node.Url);
        await ada.Client.JoinAsync(_room);
        var text = new string('€', 8000); // 14 MB in all, more than the sockets hold.
        await Task.WhenAll(Enumerable.Range(0, 600).Select(_ => ada.Client.SayAsync(_room, text)));
        await slow.SendAsync($"{{\"op\":\"cmd\",\"id\":2,\"cmd\":\"leave\",\"room\":\"{_room}\"}}");
        await ada.UntilSeenAsync(_room, 603);
        node.Host.Time.Advance(TimeSpan.FromSeconds(4.5)); // The client has read nothing for longer than a stream that stands still is waited for.
        var next = 2L;
        JsonObject? frame;

        // If the clock jumps before the leave's own notice arrives, that is passed on as "rooms".
        while ((string?)(frame = await slow.NextAsync())?["op"] is "items" or "rooms")
        {
            foreach (var item in frame!["items"]?.AsArray() ?? [])
                Assert.Equal(next++, (long)item!["seq"]!);
        }
        Assert.True(
            next > 602,
            $"Expected item {next} of 602; found {frame?.ToJsonString() ?? "the end of the connection"}."
        );
        Assert.Equal(("ok", 603, null), ((string?)frame!["op"], (long)frame["seq"]!, frame["cut"]));
    }

    [Fact]
    public async Task A_leave_whose_stream_stands_still_is_answered_and_says_that_it_was_cut()
    {
        await using var node = await TestNode.StartAsync();
        // Not by a connection: this node would remember what that one was shown.
        var room = node.Cluster.Room("r");
        await room.Execute(new JoinCommand("ada"), new CommandId(new ClientId(1), 1), 0);
        await room.Execute(new SayCommand("ada", "hi"), new CommandId(new ClientId(1), 2), 1);
        node.Cluster.Unreadable = "a newer release wrote it";
        await using var client = await RawClient.GreetAsync(
            node.Url,
            "ada",
            """{"op":"hello","v":1,"rooms":[{"room":"r","after":1}]}"""
        );
        var left = await client.AskAsync(3, "\"cmd\":\"leave\",\"room\":\"r\"");
        Assert.Equal(("ok", 3, true), ((string?)left["op"], (long)left["seq"]!, (bool?)left["cut"]));
    }

    [Fact]
    public async Task A_leave_on_one_session_ends_the_stream_of_the_users_other_one()
    {
        await using var here = await ChatUser.ConnectAsync("ada", Url);
        await using var there = await ChatUser.ConnectAsync("ada", Url);
        await here.Client.JoinAsync(_room);
        Assert.Equal(1, (await there.Client.JoinAsync(_room)).Seq);
        Assert.NotEqual(here.Client.ClientId, there.Client.ClientId);
        await here.Client.SayAsync(_room, "to both of me");
        await there.UntilSeenAsync(_room, 2);
        await here.Client.LeaveAsync(_room);
        await there.UntilAsync("the end of the room", u => u.Ended.Count > 0, u => "none");
        Assert.Equal((_room, ErrorCodes.NotInRoom), (there.Ended[0].Room, there.Ended[0].Code));
        Assert.Empty(here.Ended);
        // The room is open to both again.
        await there.Client.JoinAsync(_room);
        var seq = await there.Client.SayAsync(_room, "back");
        await there.UntilSeenAsync(_room, seq);
    }

    [Fact]
    public async Task Leaves_and_joins_sent_in_one_breath_are_answered_in_order_and_the_last_join_streams()
    {
        await using var client = await RawClient.GreetAsync(Url, "restless");
        await client.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{_room}\"");
        var id = 1L;
        for (var round = 0; round < 100; round++)
        {
            var first = id + 1;
            foreach (var cmd in new[] { "leave", "leave", "join", "leave", "join" })
                await Send(cmd);
            await Send("say", $",\"text\":\"round {round}\"");
            var answered = new List<long>();
            for (var shown = false; !shown || answered.Count < 6; )
            {
                var frame = await client.NextAsync();
                Assert.True(
                    frame is not null && (string)frame["op"]! is "ok" or "items",
                    $"Round {round}: expected answers and items; found {frame?.ToJsonString() ?? "the end"} after the answers {string.Join(',', answered)}."
                );
                if (frame!["items"] is JsonArray items)
                    shown |= items.Any(i => (string?)i!["text"] == $"round {round}");
                else
                    answered.Add((long)frame["id"]!);
            }
            var ofRoomState = answered.Where(a => a < id).ToList();
            Assert.Equal(Enumerable.Range((int)first, 5).Select(i => (long)i), ofRoomState);
        }

        Task Send(string cmd, string more = "")
        {
            id++;
            return client.SendAsync(
                $"{{\"op\":\"cmd\",\"id\":{id},\"prev\":{id - 1},\"cmd\":\"{cmd}\",\"room\":\"{_room}\"{more}}}"
            );
        }
    }

    [Fact]
    public async Task Repeats_of_leaves_and_joins_are_answered_in_the_order_in_which_they_were_sent_again()
    {
        string token;
        await using (var first = await RawClient.GreetAsync(Url, "again"))
        {
            token = first.Token;
            foreach (var (id, cmd) in new[] { (1, "join"), (2, "leave"), (3, "join") })
                await first.AskAsync(id, Room(cmd));
        }
        for (var round = 0; round < 20; round++)
        {
            // Repeats are answered from the journal, what is new from memory: the one may be known before the other.
            await using var client = await RawClient.GreetAsync(
                Url,
                "again",
                $$"""{"op":"hello","v":1,"token":"{{token}}","rooms":[{"room":"{{_room}}","after":1}]}"""
            );
            token = client.Token;
            var next = 4 + (3 * round);
            foreach (
                var (id, prev, cmd) in new[]
                {
                    (2, 0, "leave"),
                    (3, 2, "join"),
                    (next, 3, "leave"),
                    (next + 1, next, "join"),
                }
            )
                await client.SendAsync($"{{\"op\":\"cmd\",\"id\":{id},\"prev\":{prev},{Room(cmd)}}}");
            var answered = new List<long>();
            while (answered.Count < 4)
            {
                var frame = await client.NextAsync();
                Assert.True(
                    frame is not null && (string)frame["op"]! is "ok" or "items" or "left",
                    $"Round {round}: expected four answers; found {frame?.ToJsonString() ?? "the end"} after {string.Join(',', answered)}."
                );
                if ((string)frame!["op"]! == "ok")
                    answered.Add((long)frame["id"]!);
            }
            Assert.Equal([2, 3, next, next + 1], answered);
            // Its item may come before its ok.
            await client.SendAsync($"{{\"op\":\"cmd\",\"id\":{next + 2},{Room("say")},\"text\":\"round {round}\"}}");
            for (var (isAnswered, isShown) = (false, false); !isAnswered || !isShown; )
            {
                var frame = await client.NextAsync();
                Assert.True(
                    frame is not null && (string)frame["op"]! is "ok" or "items" or "left",
                    $"Round {round}: expected the ok and the item of a say; found {frame?.ToJsonString() ?? "the end of the connection"}."
                );
                isAnswered |= (string)frame!["op"]! == "ok";
                isShown |= frame["items"] is JsonArray items && items.Any(i => (string?)i!["text"] == $"round {round}");
            }
        }

        string Room(string cmd) => $"\"cmd\":\"{cmd}\",\"room\":\"{_room}\"";
    }
}
