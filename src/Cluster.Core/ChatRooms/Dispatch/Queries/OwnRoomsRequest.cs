using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>A page of a user's room list.</summary>
/// <param name="Rooms">The rooms, the most recently active first.</param>
/// <param name="Next">How many rooms the next page skips; 0 if this is the last.</param>
internal sealed record OwnRoomsPage(IReadOnlyList<OwnRoom> Rooms, long Next);

/// <summary>
/// Returns a page of the rooms and conferences that the caller is a member of or invited to, after skipping <c>Skip</c>
/// of them. If the list needs several pages, memberships fill the earlier pages and invitations come last. Each page is
/// then sorted by activity.
/// </summary>
internal sealed record OwnRoomsRequest(long Skip = 0) : Request<OwnRoomsPage>(Room: null)
{
    /// <summary>The key of the only room to return; null for all rooms.</summary>
    public string? Only { get; init; }

    /// <summary>Whether entries have their last message, where the policy lets the caller read.</summary>
    public bool WithLast { get; init; }

    public override async Task<Result<OwnRoomsPage>> HandleAsync(RequestContext context)
    {
        var store = context.Host.Store;
        var part = new ListPart(Skip, Only, WithLast);
        var reading = context.Caller.IsTrusted
            ? store.RoomsOfAsync(context.Caller.User, part)
            : store.RoomsForClientAsync(context.Caller.User, part);
        if (await reading.ConfigureAwait(false) is not { } rooms)
            return Rejections.DatabaseUnavailable();
        var page = rooms.Take(OwnRooms.RoomsMax).OrderByDescending(room => room.At).ToList();
        var next = rooms.Count > page.Count ? Skip + page.Count : 0;
        var listed = await context
            .AllowedRoomsAsync(RoomEffects.List, page.Select(room => room.Room))
            .ConfigureAwait(false);
        page.RemoveAll(room => !listed.Contains(room.Room));
        if (!WithLast)
            return Result.Of(new OwnRoomsPage(page, next));

        var readable = await context.AllowedRoomsAsync(RoomEffects.Read, listed).ConfigureAwait(false);
        page = page.ConvertAll(room => readable.Contains(room.Room) ? room : room with { Last = null });
        var lacking = page.FindAll(room => room.Last is null && readable.Contains(room.Room));
        if ((lacking is [] ? [] : await store.WithLastMessagesAsync(lacking).ConfigureAwait(false)) is not { } found)
            return Rejections.DatabaseUnavailable();
        var withLast = found.ToDictionary(room => room.Room);
        page = page.ConvertAll(room => withLast.GetValueOrDefault(room.Room, room));
        return await store.WithVisibleLastAsync(context.Caller.User, page).ConfigureAwait(false) is { } visible
            ? Result.Of(new OwnRoomsPage([.. visible.OrderByDescending(room => room.At)], next))
            : Rejections.DatabaseUnavailable();
    }
}
