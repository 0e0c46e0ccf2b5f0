using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Returns a chat room's description to its members and administrators. The application gets null if there is no such
/// room.
/// </summary>
internal sealed record RoomInfoRequest(string Room) : Request<RoomInfo?>(Room)
{
    public override bool DependsOnAdmin => true;

    public override async Task<Result<RoomInfo?>> HandleAsync(RequestContext context)
    {
        if (await AccessRequest.CheckMemberOrAdminAsync(context, Room!).ConfigureAwait(false) is { } denied)
            return denied;
        return await context.Host.Store.DescribeAsync(Room!).ConfigureAwait(false) is { } found
            ? Result.Of(found is [var room] ? room with { IsForAdmin = context.Caller.IsAdmin } : null)
            : Rejections.DatabaseUnavailable();
    }
}
