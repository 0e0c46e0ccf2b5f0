namespace ActorCluster.Commands;

/// <summary>Returns the stored text so far of an open message. Only the application's own code sends it.</summary>
internal sealed record StoredDraftRequest(string Room, long Seq) : Request<string>(Room)
{
    public override async Task<Result<string>> HandleAsync(RequestContext context) =>
        await context.Host.Store.DraftAsync(Room!, Seq, context.Caller.User).ConfigureAwait(false) is { } drafts
            ? Result.Of(drafts is [var draft] ? draft.Text : "")
            : Rejections.DatabaseUnavailable();
}
