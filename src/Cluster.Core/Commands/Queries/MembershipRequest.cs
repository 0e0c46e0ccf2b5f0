using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>What a room says of the caller, member or not. A subscription begins with it.</summary>
internal sealed record MembershipRequest(string Room) : Request<MembershipStatus>(Room)
{
    public override async Task<Result<MembershipStatus>> HandleAsync(RequestContext context) =>
        Result.Of(await context.Host.MembershipAsync(Room!, context.Caller.User).ConfigureAwait(false));
}
