using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>Records that the caller has read a room up to an event. The read position never moves back.</summary>
internal sealed record ReadUpToRequest(string Room, long Seq) : Request<Nothing>(Room)
{
    /// <inheritdoc cref="ReadPositionUpdate.Origin" />
    public object? Origin { get; init; }

    /// <summary>Whether the caller's connection receives the room, which the policy has therefore allowed.</summary>
    public bool IsSubscribed { get; init; }

    /// <summary>A page sends this more often than anything else that the policy would be asked about.</summary>
    public override RoomEffects Effects => IsSubscribed ? RoomEffects.None : RoomEffects.Read;

    public override async Task<Result<Nothing>> HandleAsync(RequestContext context)
    {
        var position = new ReadPositionUpdate(context.Caller.User, Room!, Seq) { Origin = Origin };
        var isStored = await context.Host.MarkReadAsync(position).ConfigureAwait(false);
        return isStored ? default(Result<Nothing>) : Rejections.DatabaseUnavailable();
    }
}
