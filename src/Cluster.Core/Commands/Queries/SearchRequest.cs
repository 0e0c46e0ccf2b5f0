using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>A page of the messages that match a query.</summary>
/// <param name="Room">The room's key; null for all of the caller's rooms.</param>
/// <param name="Query">What is looked for.</param>
/// <param name="Limit">The size of the page.</param>
/// <param name="Before">The cursor that the page before gave; 0 for the newest message.</param>
internal sealed record SearchRequest(string? Room, MessageQuery Query, long Limit, long Before = 0)
    : Request<MessagePage>(Room)
{
    private const int FoundMax = 100;
    private const RoomEffects Searching = RoomEffects.Search | RoomEffects.Read;

    public override RoomEffects Effects => Room is null ? RoomEffects.None : Searching;

    public override Rejection? Validate(Caller caller)
    {
        var needs = $"search needs a text of 1 to {SearchText.CharactersMax} characters.";
        return Query is { Typed: "", Author: "", ReplyTo: 0 } ? Rejection.Invalid("text", needs)
            : Query.Typed.Length > SearchText.CharactersMax ? Rejection.OutOfRange("text", needs)
            : Query.Author.Length > 0 && !ChatNames.IsUser(Query.Author)
                ? Rejection.Invalid("author", "search: author is not a user's id.")
            : Query.ReplyTo != 0 && (Room is null || Query.ReplyTo < 0)
                ? Rejection.Invalid("reply", "search: reply needs a room, and the seq of a message.")
            : Query.Since >= Query.Until ? Rejection.OutOfRange("until", "search: until must be later than since.")
            : Rejections.UnlessLimit(Limit, FoundMax, "search");
    }

    public override async Task<Result<MessagePage>> HandleAsync(RequestContext context)
    {
        var search = context.Host.Search;
        if (Room is null)
        {
            RoomFilter? allowed = context.Authorizer is null ? null : rooms => context.AllowedAsync(Searching, rooms);
            var page = search.InRoomsOfAsync(context.Caller.User, Query, Math.Max(0, Before), (int)Limit, allowed);
            return Result.Of(await page.ConfigureAwait(false));
        }

        var (access, denied) = await new AccessRequest(Room) { AlsoAfterTheEnd = true }
            .HandleAsync(context)
            .ConfigureAwait(false);
        if (denied is not null)
            return denied;
        var before = Before > 0 ? Math.Min(Before, access.Head + 1) : access.Head + 1;
        return Result.Of(await search.InRoomAsync(Room, Query, before, access.From, (int)Limit).ConfigureAwait(false));
    }
}
