using ActorCluster.ChatRooms;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Chat;

public sealed class ReplyTargetTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_reply_must_name_a_message_which_may_be_a_deleted_one()
    {
        await using var net = new TestNet(output);
        var rooms = (await net.StartInOrderAsync("ann"))[0].Rooms;
        var joined = await rooms.JoinAsync("lobby", "eve");
        var first = await rooms.SayAsync("lobby", "eve", "first");
        await rooms.DeleteAsync("lobby", "eve", first.Seq);

        Assert.Equal(RoomRefusal.NoSuchMessage, await ReplyAsync("eve", joined.Seq));
        Assert.Equal(RoomRefusal.NoSuchMessage, await ReplyAsync("eve", 99));
        Assert.Equal(RoomRefusal.NotInRoom, await ReplyAsync("stranger", 99));
        Assert.Equal(RoomRefusal.None, await ReplyAsync("eve", first.Seq));

        async Task<RoomRefusal> ReplyAsync(string user, long seq) =>
            (await rooms.SendAsync("lobby", user, new("a reply") { ReplyTo = seq })).Refusal;
    }
}
