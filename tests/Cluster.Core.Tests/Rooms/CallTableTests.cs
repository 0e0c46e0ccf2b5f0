using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Rooms;

public class CallTableTests
{
    private readonly CallTable _calls = new(perTargetMax: 2, max: 3);

    [Fact]
    public void Too_many_calls_to_one_room_or_in_all_are_refused_until_one_is_answered()
    {
        Assert.True(_calls.TryAdd(Call(1, "a")));
        Assert.True(_calls.TryAdd(Call(2, "a")));
        Assert.False(_calls.TryAdd(Call(3, "a")));
        Assert.True(_calls.TryAdd(Call(4, "b")));
        Assert.False(_calls.TryAdd(Call(5, "c")));
        Assert.NotNull(_calls.Remove(1));
        Assert.Null(_calls.Remove(1));
        Assert.True(_calls.TryAdd(Call(6, "a")));
    }

    [Fact]
    public void A_call_is_sent_again_after_longer_and_longer_pauses_until_it_is_given_up()
    {
        var call = Call(1, "a");
        Assert.True(_calls.TryAdd(call));
        call.RecordAttempt(0);
        var again = new List<long>();
        for (var now = 0; now < 5_000; now += 50)
        {
            var (due, over) = _calls.CollectDue(now);
            Assert.Empty(over);
            foreach (var late in due)
            {
                again.Add(now);
                late.RecordAttempt(now);
            }
        }
        Assert.Equal([250, 650, 1_250, 2_100, 3_100, 4_100], again);
        Assert.Equal([call], _calls.CollectDue(5_000).Over);
        Assert.Null(_calls.Find(1));
    }

    private static PendingCall<RoomReply> Call(long number, string room) =>
        new(number, room, new RoomQuery(room, number, "ann")) { GiveUpAtMs = 5_000 };
}
