using ActorCluster.ChatRooms;
using ActorCluster.Tests.Rooms;
using ActorCluster.Tests.Storage;

namespace ActorCluster.Tests.Commands;

public sealed class ListeningTests
{
    [Fact]
    public async Task A_program_hears_a_room_from_where_it_left_off()
    {
        using var store = new TestStore();
        await using var node = await RoomNode.StartAsync(store.Address);
        var rooms = node.Client;
        await rooms.JoinAsync("raku", "ann");
        for (var i = 2; i <= 300; i++)
            await rooms.SayAsync("raku", "ann", $"{i}");

        var heard = new List<RoomEntry>();
        await foreach (var entry in rooms.ListenAsync("raku", after: 1))
        {
            heard.Add(entry);
            if (entry.Seq == 250)
                _ = rooms.SayAsync("raku", "ann", "301");
            if (entry.Seq == 301)
                break;
        }
        Assert.Equal(Enumerable.Range(2, 300).Select(i => ((long)i, $"{i}")), heard.Select(h => (h.Seq, h.Text)));
    }

    [Fact]
    public async Task Who_begins_now_hears_what_comes()
    {
        using var store = new TestStore();
        await using var node = await RoomNode.StartAsync(store.Address);
        await node.Client.JoinAsync("raku", "ann");

        await using var listening = node.Client.ListenAsync("raku").GetAsyncEnumerator();
        var next = listening.MoveNextAsync().AsTask();
        for (var i = 0; !next.IsCompleted; i++)
            await node.Client.SayAsync("raku", "ann", "hi"); // Until it has begun.
        Assert.True(await next);
        Assert.Equal("hi", listening.Current.Text);
    }
}
