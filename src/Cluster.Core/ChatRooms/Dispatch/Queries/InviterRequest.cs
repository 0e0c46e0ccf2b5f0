namespace ActorCluster.Commands;

/// <summary>Returns who has invited the caller to a room; empty if nobody has, or if that is not known.</summary>
internal sealed record InviterRequest(string Room) : Request<string>(Room)
{
    public override async Task<Result<string>> HandleAsync(RequestContext context) =>
        await context.Host.Store.InvitersAsync(context.Caller.User, Room!).ConfigureAwait(false) is { } inviters
            ? Result.Of(inviters is [var inviter, ..] ? inviter : "")
            : Rejections.DatabaseUnavailable();
}
