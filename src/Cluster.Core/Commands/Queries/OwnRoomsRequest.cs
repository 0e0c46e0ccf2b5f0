using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>The rooms and conferences that the caller is a member of or invited to.</summary>
internal sealed record OwnRoomsRequest() : Request<IReadOnlyList<OwnRoom>>(Room: null)
{
    public override async Task<Result<IReadOnlyList<OwnRoom>>> HandleAsync(RequestContext context) =>
        await context.Host.RoomsOfAsync(context.Caller.User).ConfigureAwait(false) is { } rooms ? Result.Of(rooms) : Rejections.DatabaseUnavailable();
}
