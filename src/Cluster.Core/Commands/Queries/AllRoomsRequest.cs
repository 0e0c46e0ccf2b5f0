using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>A page of all chat rooms for the application itself, and for an administrator of those that they administer.</summary>
/// <param name="After">The cursor that the page before gave; empty for the first page.</param>
/// <param name="Limit">The size of the page.</param>
internal sealed record AllRoomsRequest(string After, long Limit) : Request<DirectoryPage>(Room: null)
{
    public override bool FavoursAdmins => true;

    public override Rejection? Validate(Caller caller) =>
        Rejection.UnlessCursor(After, "after") ?? Rejections.UnlessLimit(Limit, 500, "A list of rooms");

    public override async Task<Result<DirectoryPage>> HandleAsync(RequestContext context)
    {
        if (context.Caller is { IsTrusted: false, IsAdmin: false })
            return new Rejection(nameof(RoomRefusal.NotAllowed), "Only administrators may list all rooms.");
        var scroll = new RoomScroll(context, context.Host.Store.ListAsync)
        {
            Effects = RoomEffects.List,
            AsAdmin = true,
        };
        return await scroll.PageAsync(After, (int)Limit).ConfigureAwait(false);
    }
}
