using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>What a room says of the caller, member or not. A subscription begins with it.</summary>
internal sealed record StandingRequest(string Room) : Request<RoomStanding>(Room)
{
    public override async Task<Result<RoomStanding>> HandleAsync(RequestContext context) =>
        Result.Of(await context.Host.StandingAsync(Room!, context.Caller.User).ConfigureAwait(false));
}
