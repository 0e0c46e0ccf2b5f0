using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Rooms;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.Time.Testing;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Commands;

public sealed class OpenMessageLimitTests(ITestOutputHelper output)
{
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void A_user_without_a_limit_cannot_take_all_and_the_others_go_on()
    {
        var limits = new OpenMessageLimits(perUser: 0, _time);

        Assert.Equal(OpenMessageLimits.Crowded, OpenAll(limits, "eve"));
        Assert.Equal(OpenMessageLimits.ShareWhenCrowded, OpenAll(limits, "ann"));
    }

    [Fact]
    public void A_message_without_pieces_stops_counting_and_one_with_pieces_does_not()
    {
        var limits = new OpenMessageLimits(perUser: 3, _time);
        Assert.Equal(3, OpenAll(limits, "ann"));

        _time.Advance(TimeSpan.FromSeconds(20));
        Assert.True(limits.TryUse("ann", "lobby", 2));
        _time.Advance(TimeSpan.FromSeconds(20));

        Assert.Equal(2, OpenAll(limits, "ann", room: "other"));
    }

    [Fact]
    public async Task A_client_at_its_limit_can_open_a_message_once_one_has_ended()
    {
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        await node.Rooms.JoinAsync("lobby", "ann");
        var dispatcher = new CommandDispatcher(node.Get<IChatHost>()) { OpenMessages = new(perUser: 1, _time) };
        var ann = new Caller("ann", new());
        await OpenAsync("not joined"); // It is rejected, and so does not count.
        var first = (await OpenAsync("lobby")).Value.Seq;

        Assert.Equal("TooManyOpen", (await OpenAsync("lobby")).Rejection?.Code);
        Assert.Null((await dispatcher.DispatchAsync(ann, new AppendRequest("lobby", first, 1, "a", false))).Rejection);
        Assert.Equal("TooManyOpen", (await OpenAsync("lobby")).Rejection?.Code);
        Assert.Null((await dispatcher.DispatchAsync(ann, new AppendRequest("lobby", first, 2, "b", true))).Rejection);
        Assert.Equal(first + 2, (await OpenAsync("lobby")).Value.Seq);

        ValueTask<Result<RoomReply>> OpenAsync(string room) =>
            dispatcher.DispatchAsync(
                ann,
                new RoomRequest(room, new SayCommand("ann", "") { IsStreamed = true }, new CommandIds().Next())
            );
    }

    private static int OpenAll(OpenMessageLimits limits, string user, string room = "lobby") =>
        Enumerable.Range(1, 5_000).Count(seq => limits.TryUse(user, room, seq));
}
