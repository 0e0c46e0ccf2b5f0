using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>Returns a page of the users who are banned from a chat room, to those who can lift a ban.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="After">The last user of the previous page; empty for the first page.</param>
/// <param name="Limit">The size of the page.</param>
internal sealed record BansRequest(string Room, string After, long Limit) : Request<IReadOnlyList<RoomMember>>(Room)
{
    public override RoomEffects Effects => RoomEffects.Moderate;

    public override bool DependsOnAdmin => true;

    public override Rejection? Validate(Caller caller) =>
        RoomKey.KindOf(Room!) is RoomKind.Public or RoomKind.Private
            ? new MembersRequest(Room!, After, Limit).Validate(caller)
            : Rejection.Invalid("banned", "Only a public or a private room has bans.");

    public override async Task<Result<IReadOnlyList<RoomMember>>> HandleAsync(RequestContext context)
    {
        var store = context.Host.Store;
        if (await store.RoomsOfAsync(context.Caller.User, new(Room: Room)).ConfigureAwait(false) is not { } own)
            return Rejections.DatabaseUnavailable();
        if (!context.Caller.IsAdmin && own is not [{ Role: RoomRole.Moderator or RoomRole.Owner }])
            return Rejections.Of(RoomRefusal.NotAllowed, Room!);
        if (await store.BannedAsync(Room!).ConfigureAwait(false) is not { } banned)
            return Rejections.DatabaseUnavailable();
        var page = banned.Where(user => string.CompareOrdinal(user, After) > 0).Take((int)Limit);
        return Result.Of<IReadOnlyList<RoomMember>>([.. page.Select(user => new RoomMember(user, 0))]);
    }
}
