using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>The description of a chat room that the caller is a member of; null for the application itself if there is no such room.</summary>
internal sealed record RoomInfoRequest(string Room) : Request<RoomInfo?>(Room)
{
    public override async Task<Result<RoomInfo?>> HandleAsync(RequestContext context)
    {
        if (!context.Caller.IsTrusted && await new AccessRequest(Room!).HandleAsync(context).ConfigureAwait(false) is { Rejection: { } denied }) return denied;
        return await context.Host.DescribeAsync(Room!).ConfigureAwait(false) is { } found
            ? Result.Of(found is [var room] ? room : null)
            : Rejections.DatabaseUnavailable();
    }
}

/// <summary>A page of all chat rooms, for the application itself and for administrators.</summary>
/// <param name="After">The key of the last room of the page before; empty for the first page.</param>
/// <param name="Limit">The size of the page.</param>
internal sealed record AllRoomsRequest(string After, long Limit) : Request<IReadOnlyList<RoomInfo>>(Room: null)
{
    public override Rejection? Validate(Caller caller) => caller.IsTrusted || caller.IsAdmin
        ? Rejections.UnlessLimit(Limit, 500, "A list of rooms")
        : new Rejection(nameof(RoomRefusal.NotAllowed), "Only administrators may list all rooms.");

    public override async Task<Result<IReadOnlyList<RoomInfo>>> HandleAsync(RequestContext context) =>
        await context.Host.ListAsync(After, (int)Limit).ConfigureAwait(false) is { } rooms ? Result.Of(rooms) : Rejections.DatabaseUnavailable();
}
