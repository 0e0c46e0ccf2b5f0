using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <param name="Rooms">The most recently active first.</param>
/// <param name="Next">How many rooms the next page skips; 0 if this is the last.</param>
internal sealed record OwnRoomsPage(IReadOnlyList<OwnRoom> Rooms, long Next);

/// <summary>A page of the rooms and conferences that the caller is a member of or invited to. Memberships fill the pages first.</summary>
internal sealed record OwnRoomsRequest(long Skip = 0) : Request<OwnRoomsPage>(Room: null)
{
    public override async Task<Result<OwnRoomsPage>> HandleAsync(RequestContext context)
    {
        if (await context.Host.Store.RoomsOfAsync(context.Caller.User, Skip).ConfigureAwait(false) is not { } rooms) return Rejections.DatabaseUnavailable();
        var page = rooms.Take(OwnRooms.RoomsMax).OrderByDescending(room => room.At).ToList();
        var next = rooms.Count > page.Count ? Skip + page.Count : 0;
        var listed = await context.AllowedAsync(RoomEffects.List, page.Select(room => room.Room)).ConfigureAwait(false);
        return Result.Of(new OwnRoomsPage(page.FindAll(room => listed.Contains(room.Room)), next));
    }
}
