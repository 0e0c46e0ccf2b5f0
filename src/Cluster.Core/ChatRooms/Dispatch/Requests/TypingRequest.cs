using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Notifies a room's subscribers that the caller is typing. The room drops the notification unless the caller is a
/// member, and delivery is not guaranteed.
/// </summary>
internal sealed record TypingRequest(string Room) : Request<Nothing>(Room)
{
    public override RoomEffects Effects => RoomEffects.Speak;

    public override Task<Result<Nothing>> HandleAsync(RequestContext context)
    {
        context.Host.NotifyTyping(Room!, context.Caller.User);
        return Task.FromResult<Result<Nothing>>(default);
    }
}
