using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>How a request counts against the rate limits.</summary>
internal enum RateCost
{
    /// <summary>The request is not rate limited.</summary>
    None,

    /// <summary>
    /// Counts against the user's limit afterwards, and only if it stored an event, so clients can repeat joins freely.
    /// </summary>
    IfStored,

    /// <summary>Counts only against the user's limit, so that a flooded room can still be moderated.</summary>
    Change,

    /// <summary>Counts against the limits of the user and of the room.</summary>
    Message,
}

/// <summary>
/// Enforces <c>Limits:UserMessages</c> and <c>Limits:RoomMessages</c> on this node. Both are messages per minute, and 0
/// means no limit. Thread-safe.
/// </summary>
internal sealed class RateLimits(int perUser, int perRoom, TimeProvider time)
{
    private readonly MessageRates _userRates = new(perUser);
    private readonly MessageRates _roomRates = new(perRoom);

    public bool LimitsUsers => perUser > 0;

    /// <summary>Counts a request that has taken effect, even if that exceeds the user's limit.</summary>
    public void Charge(string user) => _userRates.Charge(user, time.GetElapsedTime(0));

    /// <summary>
    /// Counts a request and returns null. If the request is over a limit, it is not counted, and the rejection says
    /// when to retry.
    /// </summary>
    public Rejection? Count(string user, string? room, RateCost cost)
    {
        var now = time.GetElapsedTime(0);
        var userWaitMs = _userRates.Take(user, now);
        if (userWaitMs > 0)
            return Busy(
                userWaitMs,
                $"You have sent {perUser} messages and changes within a minute; try again shortly."
            );
        if (cost == RateCost.IfStored)
            _userRates.Refund(user);
        if (cost != RateCost.Message || room is null)
            return null;
        var roomWaitMs = _roomRates.Take(room, now);
        if (roomWaitMs <= 0)
            return null;
        _userRates.Refund(user);
        return Busy(
            roomWaitMs,
            $"{RoomKey.Describe(room, capitalize: true)} allows {perRoom} messages a minute; try again shortly."
        );
    }

    private static Rejection Busy(int afterMs, string message) =>
        new(nameof(CallFailure.Busy), message) { RetryAfterMs = afterMs };
}
