using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>Returns a page of a room's members, sorted by name.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="After">
/// The last name of the previous page; empty for the first page. Clients and <c>IChatRooms</c> call it <c>behind</c>.
/// </param>
/// <param name="Limit">The size of the page.</param>
internal sealed record MembersRequest(string Room, string After, long Limit) : Request<IReadOnlyList<RoomMember>>(Room)
{
    /// <summary>The maximum page size for a client. The application's own calls may request twice as many.</summary>
    public const int ListMax = 500;

    /// <summary>Whether to list the invited users instead. Members may see them, because members may invite.</summary>
    public bool Invited { get; init; }

    public override bool DependsOnAdmin => true;

    public override Rejection? Validate(Caller caller) =>
        Rejection.ValidateCursor(After, "behind")
        ?? Rejections.ValidatePageSize(Limit, caller.IsTrusted ? 2 * ListMax : ListMax, "members");

    public override async Task<Result<IReadOnlyList<RoomMember>>> HandleAsync(RequestContext context)
    {
        if (await AccessRequest.CheckMemberOrAdminAsync(context, Room!).ConfigureAwait(false) is { } denied)
            return denied;
        var members = await context.Host.Store.MembersAsync(Room!, After, (int)Limit, Invited).ConfigureAwait(false);
        return members is not null ? Result.Of(members) : Rejections.DatabaseUnavailable();
    }
}
