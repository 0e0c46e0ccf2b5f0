using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>What the caller may know of a conference, as of an event. The application itself, with the empty name, may know all.</summary>
internal sealed record ConferenceStateRequest(string Room)
    : Request<(ConferenceState State, MembershipStatus Status)>(Room)
{
    public override async Task<Result<(ConferenceState State, MembershipStatus Status)>> HandleAsync(
        RequestContext context
    )
    {
        var standing = await context
            .Host.MembershipAsync(Room!, context.Caller.User, withState: true)
            .ConfigureAwait(false);
        return standing.Conference is { } state
            ? Result.Of((state, standing))
            : Rejections.Of(RoomRefusal.NotInRoom, Room!);
    }
}
