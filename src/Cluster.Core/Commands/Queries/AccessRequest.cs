using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>What the caller may read of a room right now. Every request that returns a room's content asks it first.</summary>
internal sealed record AccessRequest(string Room) : Request<RoomAccess>(Room)
{
    /// <summary>For reading what is there, and never for a stream: that would go on into the conference's next meeting.</summary>
    public bool AlsoAfterTheEnd { get; init; }

    /// <summary>A room that takes longer to answer causes a <see cref="TimeoutException"/>.</summary>
    public TimeSpan Patience { get; init; } = Timeout.InfiniteTimeSpan;

    public override async Task<Result<RoomAccess>> HandleAsync(RequestContext context)
    {
        var standing = await context
            .Host.MembershipAsync(Room!, context.Caller.User)
            .WaitAsync(Patience)
            .ConfigureAwait(false);
        return Of(
            context.Caller,
            Room!,
            AlsoAfterTheEnd && standing.ReadsAfterEnd ? standing with { JoinedSeq = standing.Head } : standing
        );
    }

    /// <summary>For what describes a room, as opposed to its messages. The application's own calls wake no room.</summary>
    public static async Task<Rejection?> UnlessMemberOrAdminAsync(RequestContext context, string room)
    {
        if (context.Caller.IsTrusted)
            return null;
        var standing = await context.Host.MembershipAsync(room, context.Caller.User).ConfigureAwait(false);
        return context.Caller.IsAdmin && standing.Head > 0 ? null : Of(context.Caller, room, standing).Rejection;
    }

    public static Result<RoomAccess> Of(Caller caller, string room, MembershipStatus standing) =>
        caller is { IsTrusted: true, ReadsAsUser: false } ? Result.Of(new RoomAccess(Since: 1, From: 1, standing.Head))
        : RoomAccess.Of(standing) is { IsMember: true } access ? Result.Of(access)
        : Rejections.Of(RoomRefusal.NotInRoom, room);
}
