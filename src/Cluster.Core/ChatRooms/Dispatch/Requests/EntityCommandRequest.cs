using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>
/// Sends a client's command to one of the application's entities. The policy of the entity's kind has already allowed
/// it.
/// </summary>
internal sealed record EntityCommandRequest(EntityCalls Calls, string Key, CommandId Id, NamedJson Command)
    : Request<JsonResult>(Room: null)
{
    /// <summary>The command as the client sent it.</summary>
    public required NamedJson Sent { get; init; }

    public override RateCost Cost => RateCost.Change;

    public override async Task<Result<JsonResult>> HandleAsync(RequestContext context)
    {
        var asSent = new JsonCall(Key, Calls.NextNumber(), Id, Sent, context.Caller.User);
        var call = asSent with { Command = Command, SentFingerprint = asSent.Fingerprint };
        return Result.Of(await Calls.CallAsync<JsonResult>(call, isFromClient: true).ConfigureAwait(false));
    }
}
