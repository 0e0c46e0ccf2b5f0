using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary><c>Limits:UserMessages</c> and <c>Limits:RoomMessages</c> on this node; 0 for no limit. Thread-safe.</summary>
internal sealed class RateLimits(int perUser, int perRoom, TimeProvider time)
{
    private readonly MessageRates _ofUsers = new(perUser);
    private readonly MessageRates _inRooms = new(perRoom);

    /// <summary>Counts a message. If it is over a limit, it is not counted, and the result says when it may be sent again.</summary>
    public Rejection? Count(string user, string room)
    {
        var now = time.GetElapsedTime(0);
        if (_ofUsers.Take(user, now) is > 0 and var ofUser) return Busy(ofUser, $"You have sent {perUser} messages within a minute; the rest waits.");
        if (_inRooms.Take(room, now) is not (> 0 and var inRoom)) return null;
        _ofUsers.GiveBack(user);
        return Busy(inRoom, $"{RoomKey.Describe(room, asBeginning: true)} takes {perRoom} messages a minute; the rest waits.");
    }

    private static Rejection Busy(int afterMs, string message) => new(nameof(HostFailure.Busy), message) { RetryAfterMs = afterMs };
}
