using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>
/// Sends a client's command to one of the application's entities. The policy of the entity's kind has already allowed
/// it.
/// </summary>
internal sealed record EntityCommandRequest(EntityCalls Calls, string Key, CommandId Id, NamedJson Command)
    : Request<JsonResult>(Room: null)
{
    public override RateCost Cost => RateCost.Change;

    public override async Task<Result<JsonResult>> HandleAsync(RequestContext context)
    {
        var call = new JsonCall(Key, Calls.NextNumber(), Id, Command, context.Caller.User);
        return Result.Of(await Calls.CallAsync<JsonResult>(call, isFromClient: true).ConfigureAwait(false));
    }
}
