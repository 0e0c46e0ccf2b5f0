using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Notes that the caller has read a room up to an event. The mark never goes back.</summary>
internal sealed record ReadUpToRequest(string Room, long Seq) : Request<Nothing>(Room)
{
    /// <inheritdoc cref="ReadMark.Origin" />
    public object? Origin { get; init; }

    public override async Task<Result<Nothing>> HandleAsync(RequestContext context) =>
        await context
            .Host.MarkReadAsync(new ReadMark(context.Caller.User, Room!, Seq) { Origin = Origin })
            .ConfigureAwait(false)
            ? default(Result<Nothing>)
            : Rejections.DatabaseUnavailable();
}
