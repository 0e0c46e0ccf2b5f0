using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.Time.Testing;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Commands;

public sealed class OpenMessageLimitTests(ITestOutputHelper output)
{
    private const long DefaultBytes = 128 << 20;

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void A_user_without_a_limit_can_have_thousands_of_short_messages_open() =>
        Assert.Equal(5_000, OpenAll(new OpenMessageLimits(perUser: 0, DefaultBytes, _time), "bot", characters: 1_000));

    [Fact]
    public void A_user_without_a_limit_cannot_take_all_and_the_others_go_on()
    {
        var limits = new OpenMessageLimits(perUser: 0, DefaultBytes, _time);

        Assert.InRange(OpenAll(limits, "eve", characters: 32_000), 450, 550);
        Assert.Equal(4, OpenAll(limits, "ann", characters: 32_000));
    }

    [Fact]
    public void Messages_that_were_opened_empty_cannot_grow_beyond_what_the_node_allows()
    {
        var limits = new OpenMessageLimits(perUser: 0, DefaultBytes, _time);
        Assert.Equal(5_000, OpenAll(limits, "eve"));

        Assert.InRange(OpenAll(limits, "eve", characters: 32_000), 150, 250);
    }

    [Fact]
    public void A_message_without_pieces_stops_counting_and_one_with_pieces_does_not()
    {
        var limits = new OpenMessageLimits(perUser: 3, DefaultBytes, _time);
        Assert.Equal(3, OpenAll(limits, "ann"));

        _time.Advance(TimeSpan.FromSeconds(20));
        Assert.Null(limits.TryAdd("ann", "lobby", 2, characters: 5));
        _time.Advance(TimeSpan.FromSeconds(20));

        Assert.Equal(2, OpenAll(limits, "ann", room: "other"));
    }

    [Fact]
    public async Task A_client_at_its_limit_can_open_a_message_once_one_has_ended()
    {
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        await node.Rooms.JoinAsync("lobby", "ann");
        var dispatcher = new CommandDispatcher(node.Get<IChatHost>())
        {
            OpenMessages = new(perUser: 1, DefaultBytes, _time),
        };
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

    private static int OpenAll(OpenMessageLimits limits, string user, string room = "lobby", int characters = 0) =>
        Enumerable.Range(1, 5_000).Count(seq => limits.TryAdd(user, room, seq, characters) is null);
}
