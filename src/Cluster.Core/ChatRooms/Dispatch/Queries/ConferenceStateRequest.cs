using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Commands;

/// <summary>
/// Returns the part of a conference's state that the caller may see, and the membership status, which names the last
/// event included. The application itself, whose user name is empty, sees everything.
/// </summary>
internal sealed record ConferenceStateRequest(string Room)
    : Request<(ConferenceState State, MembershipStatus Status)>(Room)
{
    public override async Task<Result<(ConferenceState State, MembershipStatus Status)>> HandleAsync(
        RequestContext context
    )
    {
        var membership = await context
            .Host.MembershipAsync(Room!, context.Caller.User, withState: true)
            .ConfigureAwait(false);
        return membership.Conference is { } state
            ? Result.Of((state, membership))
            : Rejections.Of(RoomRefusal.NotInRoom, Room!);
    }
}
