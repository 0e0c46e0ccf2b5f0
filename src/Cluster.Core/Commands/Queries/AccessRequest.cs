using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>What the caller may read of a room right now. Every request that returns a room's content asks it first.</summary>
internal sealed record AccessRequest(string Room) : Request<RoomAccess>(Room)
{
    public override async Task<Result<RoomAccess>> HandleAsync(RequestContext context) =>
        Of(context.Caller, Room!, await context.Host.StandingAsync(Room!, context.Caller.User).ConfigureAwait(false));

    public static Result<RoomAccess> Of(Caller caller, string room, RoomStanding standing) =>
        caller.IsTrusted ? Result.Of(new RoomAccess(Since: 1, From: 1, standing.Head))
        : RoomAccess.Of(standing) is { IsMember: true } access ? Result.Of(access)
        : Rejections.Of(RoomRefusal.NotInRoom, room);
}
