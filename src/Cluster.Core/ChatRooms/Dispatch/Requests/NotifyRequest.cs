using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>Changes of which messages in a room the caller is notified. A null value stays as it is.</summary>
internal sealed record NotifyRequest(string Room, NotifyLevel? Level, long? MutedUntilUnixMs) : Request<Nothing>(Room)
{
    /// <summary>The id of a WebSocket's command; the default for other callers.</summary>
    public CommandId Id { get; init; }

    /// <summary>A member whom the policy keeps from reading must still be able to stop the notices.</summary>
    public override RoomEffects Effects => RoomEffects.None;

    public override RateCost Cost => RateCost.Change;

    public override Rejection? Validate(Caller caller)
    {
        if (Level is { } level && !Enum.IsDefined(level))
            return Rejection.OutOfRange("level", "There is no such level.");
        return MutedUntilUnixMs > DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()
            ? Rejection.OutOfRange("until", "until must be before the year 10000.")
            : null;
    }

    public override async Task<Result<Nothing>> HandleAsync(RequestContext context)
    {
        var user = context.Caller.User;

        // A room that is moving answers in any order, and the choice of a page that has closed must not win.
        using var turn = context.Writes.Enter((user, Room!));
        var membership = context.Host.MembershipAsync(Room!, user);
        await turn.Ready.ConfigureAwait(false);
        if ((await membership.ConfigureAwait(false)).JoinedSeq == 0)
            return Rejections.Of(RoomRefusal.NotInRoom, Room!);
        if (!await context.Host.Store.SetNotifyAsync(Room!, user, Level, MutedUntilUnixMs, Id).ConfigureAwait(false))
            return Rejections.DatabaseUnavailable();
        context.Host.NotifyRoomsChanged(user);
        return default;
    }
}
