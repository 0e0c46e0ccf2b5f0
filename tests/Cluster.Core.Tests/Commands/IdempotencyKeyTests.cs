using ActorCluster.ChatRooms;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Commands;

public sealed class IdempotencyKeyTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_key_of_server_code_repeats_its_message_and_rejects_any_other()
    {
        await using var net = new TestNet(output);
        var rooms = (await net.StartInOrderAsync("ann"))[0].Rooms;
        await rooms.JoinAsync("order", "clerk");
        await rooms.JoinAsync("order", "driver");
        var key = Guid.NewGuid();

        var paid = await rooms.SayAsync("order", "clerk", "Paid", once: key);
        RoomReply[] others =
        [
            await rooms.SayAsync("order", "clerk", "Shipped", once: key),
            await rooms.SayAsync("order", "driver", "Paid", once: key),
            await rooms.SendAsync("order", "clerk", new("Paid") { Type = "receipt" }, once: key),
            await rooms.PostSystemMessageAsync("order", new("Paid"), once: key),
        ];

        Assert.All(others, reply => Assert.Equal("IdUsed 0", $"{reply.Refusal} {reply.Seq}"));
        Assert.Equal(paid, await rooms.SayAsync("order", "clerk", "Paid", once: key));
        Assert.Equal(["Paid"], (await rooms.MessagesAsync("order")).Select(entry => entry.Text));
    }
}
