namespace ActorCluster.Commands;

/// <summary>Returns the users whom the caller has blocked.</summary>
internal sealed record BlockedUsersRequest() : Request<IReadOnlyList<string>>(Room: null)
{
    public override async Task<Result<IReadOnlyList<string>>> HandleAsync(RequestContext context) =>
        await context.Host.Store.BlockedByAsync(context.Caller.User).ConfigureAwait(false) is { } users
            ? Result.Of(users)
            : Rejections.DatabaseUnavailable();
}
