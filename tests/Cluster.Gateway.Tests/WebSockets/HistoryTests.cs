using System.Text.Json.Nodes;
using ActorCluster.Client;
using ActorCluster.Gateway.Tests.Hosts;
using static ActorCluster.Gateway.Tests.Frames;

namespace ActorCluster.Gateway.Tests;

/// <summary>Pages of what was said: whole, bounded, and marked where they may not be the newest.</summary>
public class HistoryTests(SharedNode shared) : IClassFixture<SharedNode>
{
    private readonly string _room = Guid.NewGuid().ToString("N");

    private Uri Url => shared.Url;

    [Fact]
    public async Task Where_a_history_was_cut_a_page_says_where_it_begins_and_who_was_before_that_is_shown_the_rest()
    {
        const int First = 201,
            Head = 1_501;
        await using var ada = await ChatUser.ConnectAsync("ada", Url);
        await ada.Client.JoinAsync(_room);
        await Task.WhenAll(Enumerable.Range(0, Head - 1).Select(i => ada.Client.SayAsync(_room, $"{i}")));
        shared.Node.Cluster.Room(_room).Keep(Head - First + 1);
        await using var late = await RawClient.GreetAsync(
            Url,
            "ada",
            $$"""{"op":"hello","v":1,"rooms":[{"room":"{{_room}}","after":1}]}"""
        );
        Assert.Equal(First - 1, (long)(await late.NextAsync("skip"))["after"]!);
        for (var next = First; next <= Head; )
            foreach (var item in (await late.NextAsync("items"))["items"]!.AsArray())
                Assert.Equal(next++, (long)item!["seq"]!);

        await using var asks = await RawClient.GreetAsync(Url, "ada");
        var page = await asks.AskAsync(1, $"\"cmd\":\"history\",\"room\":\"{_room}\",\"after\":0,\"limit\":5");
        Assert.Equal((First, Head), ((long)page["begins"]!, (long)page["head"]!));
        Assert.Equal(
            Enumerable.Range(First, 5).Select(i => (long)i),
            page["items"]!.AsArray().Select(i => (long)i!["seq"]!)
        );
        Assert.Null(
            (await asks.AskAsync(2, $"\"cmd\":\"history\",\"room\":\"{_room}\",\"after\":{First - 1},\"limit\":5"))[
                "begins"
            ]
        );
    }

    [Fact]
    public async Task While_the_store_is_away_what_a_node_remembers_of_a_room_is_read_and_marked()
    {
        await using var node = await TestNode.StartAsync();
        await using var ada = await ChatUser.ConnectAsync("ada", node.Url);
        await ada.Client.JoinAsync("r");
        for (var i = 0; i < 5; i++)
            await ada.Client.SayAsync("r", $"{i}");
        await ada.UntilSeenAsync("r", 6);
        await using var stranger = await ChatUser.ConnectAsync("stranger", node.Url);
        Assert.False((await ada.Client.HistoryAsync("r", 2, 10)).IsStale);
        node.Cluster.IsStoreAway = true;
        var page = await ada.Client.HistoryAsync("r", 2, 3).WaitAsync(TimeSpan.FromSeconds(10));
        Assert.True(page.IsStale);
        Assert.Equal(6, page.Head);
        Assert.Equal([3L, 4, 5], page.Items.Select(i => i.Seq));
        // Who is no member is not told more than at other times: it waits for the store.
        var strangers = stranger.Client.HistoryAsync("r", 2, 3);
        Assert.NotSame(strangers, await Task.WhenAny(strangers, Task.Delay(TimeSpan.FromSeconds(1))));
        node.Cluster.IsStoreAway = false;
        Assert.Equal(
            ErrorCodes.NotInRoom,
            (
                await Assert.ThrowsAsync<CommandRefusedException>(() => strangers.WaitAsync(TimeSpan.FromSeconds(20)))
            ).Code
        );
        Assert.Equal(7, await ada.Client.SayAsync("r", "again"));
    }

    [Fact]
    public async Task A_page_from_memory_needs_the_policys_permission_too()
    {
        var policy = new ChangingPolicy();
        await using var node = await TestNode.StartAsync(new MemoryHost("node1", new MemoryCluster()), policy);
        await using var ada = await ChatUser.ConnectAsync("ada", node.Url);
        await ada.Client.JoinAsync("r");
        await ada.Client.SayAsync("r", "hello");
        await ada.UntilSeenAsync("r", 2);
        node.Cluster.IsStoreAway = true;
        Assert.True((await ada.Client.HistoryAsync("r", 1, 5)).IsStale);

        policy.Forbid("r", RoomWish.Read);

        Assert.Equal(
            ErrorCodes.NotAllowed,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => ada.Client.HistoryAsync("r", 1, 5))).Code
        );
    }

    [Fact]
    public async Task A_client_that_asks_for_much_and_reads_late_gets_all_of_it()
    {
        var room = Guid.NewGuid().ToString("N");
        await using var client = await RawClient.GreetAsync(shared.Url, "reader");
        await client.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{room}\"");
        for (var id = 2; id < 42; id++)
            await client.AskAsync(id, $"\"cmd\":\"say\",\"room\":\"{room}\",\"text\":\"{new string('x', 8000)}\"");
        for (var id = 100; id < 220; id++)
            await client.SendAsync(
                $"{{\"op\":\"cmd\",\"id\":{id},\"cmd\":\"history\",\"room\":\"{room}\",\"after\":0,\"limit\":500}}"
            );
        var pages = new SortedSet<long>(); // Some 30 MiB, in answers of a quarter each.
        while (pages.Count < 120)
        {
            var frame = await client.NextAsync();
            Assert.True(frame is not null, $"Expected 120 pages; the connection ended after {pages.Count}.");
            if ((string)frame["op"]! == "ok" && frame["items"] is JsonArray { Count: > 0 })
                pages.Add((long)frame["id"]!);
        }
    }

    [Fact]
    public async Task A_question_counts_as_unanswered_until_its_page_is_there()
    {
        await using var node = await TestNode.StartAsync();
        await using var client = await RawClient.GreetAsync(node.Url, "eager");
        await client.AskAsync(1, "\"cmd\":\"join\",\"room\":\"r\"");
        node.Cluster.AreReadsHeldUp = true;
        for (var id = 2; id < 402; id++)
            await client.SendAsync(
                $"{{\"op\":\"cmd\",\"id\":{id},\"cmd\":\"history\",\"room\":\"r\",\"after\":0,\"limit\":500}}"
            );
        for (var refused = 0; refused < 400 - GatewayLimits.PendingCommands; refused++)
            Told(await client.NextAsync("err"), "err", "TooManyUnanswered", "wait for their replies");
        node.Cluster.AreReadsHeldUp = false;
        for (var pages = 0; pages < GatewayLimits.PendingCommands; pages++)
            Assert.Single((await client.NextAsync("ok"))["items"]!.AsArray());
        Assert.Single(
            (await client.AskAsync(402, "\"cmd\":\"history\",\"room\":\"r\",\"after\":0,\"limit\":500"))[
                "items"
            ]!.AsArray()
        );
    }

    [Fact]
    public async Task A_page_of_many_rows_is_read_in_parts_and_is_whole()
    {
        var room = Guid.NewGuid().ToString("N");
        await using var client = await RawClient.GreetAsync(shared.Url, "reader");
        await client.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{room}\"");
        for (var id = 2; id <= 230; id++)
            await client.AskAsync(id, $"\"cmd\":\"say\",\"room\":\"{room}\",\"text\":\"{id}\"");
        foreach (var (after, limit) in new[] { (0, 500), (0, 230), (0, 229), (7, 100), (7, 101), (30, 200), (229, 5) })
        {
            var page = await client.AskAsync(
                1000,
                $"\"cmd\":\"history\",\"room\":\"{room}\",\"after\":{after},\"limit\":{limit}"
            );
            Assert.Equal(
                Enumerable.Range(after + 1, Math.Min(limit, 230 - after)),
                page["items"]!.AsArray().Select(i => (int)i!["seq"]!)
            );
        }
    }

    [Fact]
    public async Task An_event_of_a_newer_release_is_named_as_such_not_as_a_store_that_is_away()
    {
        await using var node = await TestNode.StartAsync();
        await using var client = await RawClient.GreetAsync(node.Url, "reader");
        await client.AskAsync(1, "\"cmd\":\"join\",\"room\":\"r\"");
        node.Cluster.Unreadable =
            "Room r: event 1, 'room.danced.v9', cannot be read by this node; a newer release wrote it. Update the node.";
        var refused = await client.AskAsync(2, "\"cmd\":\"history\",\"room\":\"r\",\"after\":0,\"limit\":5");
        Told(
            refused,
            "err",
            "Unavailable",
            "event 1, 'room.danced.v9', cannot be read by this node; a newer release wrote it. Update the node."
        );
        Assert.True((bool)refused["retry"]!);
    }
}
