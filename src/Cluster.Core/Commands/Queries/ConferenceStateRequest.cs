using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Commands;

/// <summary>What the caller may know of a conference, as of an event. The application itself, with the empty name, may know all.</summary>
internal sealed record ConferenceStateRequest(string Room) : Request<(ConferenceState State, long Head)>(Room)
{
    public override async Task<Result<(ConferenceState State, long Head)>> HandleAsync(RequestContext context)
    {
        var standing = await context.Host.MembershipAsync(Room!, context.Caller.User, withState: true).ConfigureAwait(false);
        return standing.Conference is { } state ? Result.Of((state, standing.Head)) : Rejections.Of(RoomRefusal.NotInRoom, Room!);
    }
}
