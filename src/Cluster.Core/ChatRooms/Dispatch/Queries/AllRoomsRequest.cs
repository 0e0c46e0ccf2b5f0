using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Returns a page of chat rooms. The application sees all rooms, and an administrator those that they administer.
/// </summary>
/// <param name="After">The cursor from the previous page; empty for the first page.</param>
/// <param name="Limit">The size of the page.</param>
internal sealed record AllRoomsRequest(string After, long Limit) : Request<DirectoryPage>(Room: null)
{
    public override bool DependsOnAdmin => true;

    public override Rejection? Validate(Caller caller) =>
        Rejection.ValidateCursor(After, "after") ?? Rejections.ValidatePageSize(Limit, 500, "A list of rooms");

    public override async Task<Result<DirectoryPage>> HandleAsync(RequestContext context)
    {
        if (context.Caller is { IsTrusted: false, IsAdmin: false })
            return new Rejection(nameof(RoomRefusal.NotAllowed), "Only administrators may list all rooms.");
        var pager = new RoomPager(context, context.Host.Store.ListAsync) { Effects = RoomEffects.List, AsAdmin = true };
        return await pager.PageAsync(After, (int)Limit).ConfigureAwait(false);
    }
}
