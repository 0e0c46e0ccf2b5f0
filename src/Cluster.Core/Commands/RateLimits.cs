using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>How a request counts against the rate limits.</summary>
internal enum RateCost
{
    None,

    /// <summary>Against the user's limit, afterwards, and only if it stored something. Clients repeat their joins freely.</summary>
    IfStored,

    /// <summary>Against the user's limit alone, so that a flooded room can still be moderated.</summary>
    Change,

    /// <summary>Against the limits of the user and of the room.</summary>
    Message,
}

/// <summary><c>Limits:UserMessages</c> and <c>Limits:RoomMessages</c> on this node; 0 for no limit. Thread-safe.</summary>
internal sealed class RateLimits(int perUser, int perRoom, TimeProvider time)
{
    private readonly MessageRates _ofUsers = new(perUser);
    private readonly MessageRates _inRooms = new(perRoom);

    public bool LimitsUsers => perUser > 0;

    /// <summary>Counts a request that has taken effect. The user may get into debt.</summary>
    public void Charge(string user) => _ofUsers.Charge(user, time.GetElapsedTime(0));

    /// <summary>Counts a request. If it is over a limit, it is not counted, and the result says when it may be sent again.</summary>
    public Rejection? Count(string user, string? room, RateCost cost)
    {
        var now = time.GetElapsedTime(0);
        if (_ofUsers.Take(user, now) is > 0 and var ofUser)
            return Busy(ofUser, $"You have sent {perUser} messages and changes within a minute; the rest waits.");
        if (cost == RateCost.IfStored)
            _ofUsers.GiveBack(user);
        if (cost != RateCost.Message || room is null)
            return null;
        if (_inRooms.Take(room, now) is not (> 0 and var inRoom))
            return null;
        _ofUsers.GiveBack(user);
        return Busy(
            inRoom,
            $"{RoomKey.Describe(room, asBeginning: true)} takes {perRoom} messages a minute; the rest waits."
        );
    }

    private static Rejection Busy(int afterMs, string message) =>
        new(nameof(HostFailure.Busy), message) { RetryAfterMs = afterMs };
}
