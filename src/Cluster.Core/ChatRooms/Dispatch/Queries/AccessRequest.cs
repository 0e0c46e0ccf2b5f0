using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Returns which events of a room the caller may read right now. Requests that return a room's history or search it
/// make this check first.
/// </summary>
internal sealed record AccessRequest(string Room) : Request<RoomAccess>(Room)
{
    /// <summary>
    /// Whether former participants may read a conference that has ended. Never set it for a subscription. If the
    /// conference were scheduled again, the subscription would deliver the new meeting's events to a user who is not in
    /// it.
    /// </summary>
    public bool AlsoAfterTheEnd { get; init; }

    /// <summary>How long to wait for the room's reply before a <see cref="TimeoutException"/> is thrown.</summary>
    public TimeSpan ReplyTimeout { get; init; } = Timeout.InfiniteTimeSpan;

    public override async Task<Result<RoomAccess>> HandleAsync(RequestContext context)
    {
        var membership = await context
            .Host.MembershipAsync(Room!, context.Caller.User)
            .WaitAsync(ReplyTimeout)
            .ConfigureAwait(false);

        // A user who may read an ended conference is no longer a member. A JoinedSeq above 0 makes Check treat them as
        // one.
        return Check(
            context.Caller,
            Room!,
            AlsoAfterTheEnd && membership.ReadsAfterEnd ? membership with { JoinedSeq = membership.Head } : membership
        );
    }

    /// <summary>
    /// Returns a rejection unless the caller is a member or an administrator. It guards a room's description and
    /// members, not its messages. The application's own calls pass without starting the room's actor.
    /// </summary>
    public static async Task<Rejection?> CheckMemberOrAdminAsync(RequestContext context, string room)
    {
        if (context.Caller.IsTrusted)
            return null;
        var membership = await context.Host.MembershipAsync(room, context.Caller.User).ConfigureAwait(false);
        return context.Caller.IsAdmin && membership.Exists ? null : Check(context.Caller, room, membership).Rejection;
    }

    /// <summary>
    /// Returns what the caller may read with the given membership, or a rejection if that is nothing.
    /// </summary>
    public static Result<RoomAccess> Check(Caller caller, string room, MembershipStatus membership)
    {
        if (caller is { IsTrusted: true, ReadsAsUser: false })
            return Result.Of(new RoomAccess(Since: 1, From: membership.DeletedSeq + 1, membership.Head));
        var access = RoomAccess.Of(membership);
        return access.IsMember ? Result.Of(access) : Rejections.Of(RoomRefusal.NotInRoom, room);
    }
}
