using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Returns the caller's membership status in a room, also for a non-member. A subscription begins with this request.
/// </summary>
internal sealed record MembershipRequest(string Room) : Request<MembershipStatus>(Room)
{
    /// <summary>The status if it was read from the database, so that only the policy is asked.</summary>
    public MembershipStatus? Known { get; init; }

    public override async Task<Result<MembershipStatus>> HandleAsync(RequestContext context) =>
        Result.Of(Known ?? await context.Host.MembershipAsync(Room!, context.Caller.User).ConfigureAwait(false));
}
