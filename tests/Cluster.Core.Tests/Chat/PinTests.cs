using ActorCluster.ChatRooms;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Chat;

public sealed class PinTests(ITestOutputHelper output)
{
    private static readonly SaidEvent s_message = new("bob", "hello");

    [Theory]
    [InlineData("lobby", "ann", false, RoomRefusal.None)]
    [InlineData("lobby", "bob", false, RoomRefusal.NotAllowed)]
    [InlineData("lobby", "bob", true, RoomRefusal.None)]
    [InlineData("lobby", "eve", false, RoomRefusal.NotInRoom)]
    [InlineData("direct", "bob", false, RoomRefusal.None)]
    public void Owners_administrators_and_both_users_of_a_conversation_may_pin(
        string room,
        string user,
        bool isAdmin,
        RoomRefusal refusal
    )
    {
        var rules = Room(room == "direct" ? RoomKey.Direct("ann", "bob") : room);

        var decision = rules.Decide(new PinCommand(user, 3) { Original = s_message, IsAdmin = isAdmin });

        Assert.Equal(
            (refusal, refusal == RoomRefusal.None ? new PinnedEvent(user, 3, false) : null),
            (decision.Refusal, decision.Event)
        );
    }

    [Fact]
    public void A_room_keeps_its_newest_pins_through_a_snapshot()
    {
        var room = Room("lobby");
        for (var seq = 1000; seq <= 1000 + PinnedMessages.Max; seq++)
            room.Apply(new PinnedEvent("ann", seq, IsOff: false), seq + 100);
        var (_, manifest, bytes) = RoomWire.Serialize(room.Save([]));

        IRoomRules restored = new ChatRoom("lobby");
        restored.Restore(RoomWire.ReadSnapshot(manifest, bytes));

        Assert.Equal(
            Enumerable.Range(1001, PinnedMessages.Max).Select(seq => (long)seq),
            ((PinnedMessages)restored.StateFor("ann")!).Seqs
        );
    }

    [Fact]
    public async Task Pins_show_messages_as_they_read_now_and_outlast_the_crash_of_a_node()
    {
        await using var net = new TestNet(output);
        var nodes = await net.StartInOrderAsync("ann", "bob");
        var rooms = nodes[0].Rooms;
        await rooms.JoinAsync("lobby", "eve");
        var seqs = new List<long>();
        foreach (var text in (string[])["first", "second", "third", "fourth"])
        {
            seqs.Add((await rooms.SayAsync("lobby", "eve", text)).Seq);
            Assert.Equal(seqs[^1] + 1, (await rooms.PinMessageAsync("lobby", "eve", seqs[^1])).Seq);
        }
        Assert.Equal(0, (await rooms.PinMessageAsync("lobby", "eve", seqs[0])).Seq);
        Assert.Equal(RoomRefusal.NoSuchMessage, (await rooms.PinMessageAsync("lobby", "eve", 1)).Refusal);
        await rooms.EditAsync("lobby", "eve", seqs[0], "edited");
        await rooms.DeleteAsync("lobby", "eve", seqs[1]);
        var unpinned = await rooms.UnpinMessageAsync("lobby", "eve", seqs[2]);

        await nodes[0].CrashAsync();
        await nodes[1].ServesWithAsync();

        Assert.Equal(
            ["fourth", "edited"],
            (await nodes[1].Rooms.PinnedMessagesAsync("lobby")).Select(entry => entry.Text)
        );
        var last = Assert.Single(await nodes[1].Rooms.HistoryAsync("lobby", unpinned.Seq - 1));
        Assert.Equal((RoomEntryKind.Pinned, seqs[2], true), (last.Kind, last.Of, last.IsOff));
    }

    private static ChatRoom Room(string key)
    {
        var room = new ChatRoom(key);
        room.Apply(new CreatedEvent("ann") { IsOwned = true }, 1);
        if (RoomKey.KindOf(key) != RoomKind.Direct)
            room.Apply(new JoinedEvent("bob"), 2);
        return room;
    }
}
