using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Messages, the newest first, each with its room's key.</summary>
/// <param name="Found">The messages.</param>
/// <param name="Before">The sequence number before which the next page begins; 0 if this is the last.</param>
internal sealed record MessagePage(IReadOnlyList<(string Room, RoomItem Item)> Found, long Before = 0);

/// <summary>Messages that contain a text.</summary>
/// <param name="Room">The room's key; null for all of the caller's rooms.</param>
/// <param name="Text">Its case does not count.</param>
/// <param name="Limit">The size of the page.</param>
/// <param name="Before">With a room: where the page begins; 0 for the newest message.</param>
internal sealed record SearchRequest(string? Room, string Text, long Limit, long Before = 0) : Request<MessagePage>(Room)
{
    private const int FoundMax = 100;

    public override Rejection? Validate(Caller caller)
    {
        var needs = $"search needs a text of 1 to {RoomSearch.TextCharactersMax} characters.";
        return Text.Length == 0 ? Rejection.Invalid("text", needs)
            : Text.Length > RoomSearch.TextCharactersMax ? Rejection.OutOfRange("text", needs)
            : Rejections.UnlessLimit(Limit, FoundMax, "search");
    }

    public override async Task<Result<MessagePage>> HandleAsync(RequestContext context)
    {
        if (Room is null)
        {
            return await context.Host.SearchAsync(context.Caller.User, Text, (int)Limit).ConfigureAwait(false) is { } all
                ? Result.Of(new MessagePage(all))
                : Rejections.DatabaseUnavailable();
        }

        var (access, denied) = await new AccessRequest(Room).HandleAsync(context).ConfigureAwait(false);
        if (denied is not null) return denied;
        var before = Before > 0 ? Math.Min(Before, access.Head + 1) : access.Head + 1;
        return await context.Host.SearchAsync(Room, Text, before, access.From, (int)Limit).ConfigureAwait(false) is var (found, next)
            ? Result.Of(new MessagePage([.. found.Select(item => (Room, item))], next))
            : Rejections.DatabaseUnavailable();
    }
}
