using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Presence;

namespace ActorCluster.Commands;

/// <summary>Sets the caller's availability and status text.</summary>
internal sealed record StatusRequest(Availability Show, string Text) : Request<Nothing>(Room: null)
{
    /// <summary>The maximum length of the status text, in UTF-16 code units.</summary>
    public const int TextCharactersMax = 100;

    /// <inheritdoc cref="SetStatus.Id" />
    public CommandId Id { get; init; }

    public StatusParts Keeps { get; init; }

    /// <summary>Is called once this request has made the user invisible.</summary>
    public Action? OnInvisible { get; init; }

    public override RateCost Cost => RateCost.Change;

    public override Rejection? Validate(Caller caller)
    {
        if (!Enum.IsDefined(Show))
            return Rejection.OutOfRange("show", "The availability value is unknown.");
        if (Rejection.ValidateLine(Text, "text") is not null || Text.Length > TextCharactersMax)
            return Rejection.Invalid(
                "text",
                $"A status text is limited to {TextCharactersMax} characters, with no control characters."
            );
        return null;
    }

    public override async Task<Result<Nothing>> HandleAsync(RequestContext context)
    {
        await context.Host.Presence.SetPresenceAsync(context.Caller.User, Show, Text, Id, Keeps).ConfigureAwait(false);
        if (Show == Availability.Invisible && !Keeps.HasFlag(StatusParts.Show))
            OnInvisible?.Invoke();
        return default;
    }
}
