using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Rooms;

public sealed class CallOutboxTests
{
    [Fact]
    public async Task What_comes_while_one_is_sent_goes_together_by_room_in_order_and_within_a_frame()
    {
        var (sent, wire) = (
            new ConcurrentQueue<string>(),
            RoomWire.Types.Single(t => t.Type == typeof(EntityCallBundle))
        );
        CallOutbox outbox = null!;
        outbox = new CallOutbox(
            message =>
            {
                var calls = message is RoomCall one
                    ? [one]
                    : ((EntityCallBundle)wire.Read("room.calls.v1", wire.Write(message))).Calls;
                if (sent.IsEmpty)
                    foreach (var number in Enumerable.Range(1, 101))
                        outbox.Add(Call(number <= 100 ? "raku" : "cro", number));
                sent.Enqueue($"{message.Key} {calls[0].Number}-{calls[^1].Number}");
            },
            (_, _) => Assert.Fail("No node was named.")
        );

        outbox.Add(Call("raku", 0));

        await TestCluster.UntilAsync(
            "four messages",
            () => sent,
            all => all.SequenceEqual(["raku 0-0", "raku 1-64", "raku 65-100", "cro 101-101"])
        );
    }

    private static RoomCall Call(string room, int number) =>
        new(room, number, new SayCommand("ann", "hello"), new CommandId(new ClientId(1), number), 0);
}
