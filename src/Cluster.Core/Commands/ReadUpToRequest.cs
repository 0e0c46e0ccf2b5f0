namespace ActorCluster.Commands;

/// <summary>Notes that the caller has read a room up to an event. The mark never goes back.</summary>
internal sealed record ReadUpToRequest(string Room, long Seq) : Request<Nothing>(Room)
{
    public override async Task<Result<Nothing>> HandleAsync(RequestContext context)
    {
        if (!await context.Host.Store.ReadUpToAsync(Room!, context.Caller.User, Seq).ConfigureAwait(false)) return Rejections.DatabaseUnavailable();
        context.Host.Notice(context.Caller.User);
        return default;
    }
}
