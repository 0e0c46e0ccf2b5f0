using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Sets the caller's availability and status text.</summary>
internal sealed record StatusRequest(Availability Show, string Text) : Request<Nothing>(Room: null)
{
    public const int TextCharactersMax = 100;

    public override Rejection? Validate(Caller caller) =>
        !Enum.IsDefined(Show) ? Rejection.OutOfRange("show", "There is no such availability.")
        : Rejection.UnlessLine(Text, "text")
            ?? (Text.Length > TextCharactersMax ? Rejection.Invalid("text", $"The text has {Text.Length} characters; give {TextCharactersMax} at most.") : null);

    public override async Task<Result<Nothing>> HandleAsync(RequestContext context)
    {
        await context.Host.SetPresenceAsync(context.Caller.User, Show, Text).ConfigureAwait(false);
        return default;
    }
}
