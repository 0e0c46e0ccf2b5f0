using ActorCluster.ChatRooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>Returns a page of the messages that match a query.</summary>
/// <param name="Room">The room's key; null for all of the caller's rooms.</param>
/// <param name="Query">The text and filters to match.</param>
/// <param name="Limit">The size of the page.</param>
/// <param name="Before">The cursor from the previous page; 0 to start with the newest message.</param>
internal sealed record SearchRequest(string? Room, MessageQuery Query, long Limit, long Before = 0)
    : Request<MessagePage>(Room)
{
    private const int FoundMax = 100;
    private const RoomEffects SearchEffects = RoomEffects.Search | RoomEffects.Read;

    public override RoomEffects Effects => Room is null ? RoomEffects.None : SearchEffects;

    public override Rejection? Validate(Caller caller)
    {
        var textError = $"A search needs a text of 1 to {SearchText.CharactersMax} characters.";
        if (Query is { Typed: "", Author: "", ReplyTo: 0 })
            return Rejection.Invalid("text", textError);
        if (Query.Typed.Length > SearchText.CharactersMax)
            return Rejection.OutOfRange("text", textError);
        if (Query.Author.Length > 0 && !ChatNames.IsUser(Query.Author))
            return Rejection.Invalid("author", "search: 'author' is not a valid user id.");
        if (Query.ReplyTo != 0 && (Room is null || Query.ReplyTo < 0))
            return Rejection.Invalid("reply", "search: 'reply' needs a room, and must be a message's sequence number.");
        if (Query.Since >= Query.Until)
            return Rejection.OutOfRange("until", "search: until must be later than since.");
        return Rejections.ValidatePageSize(Limit, FoundMax, "search");
    }

    public override async Task<Result<MessagePage>> HandleAsync(RequestContext context)
    {
        var search = context.Host.Search;
        if (Room is null)
        {
            RoomFilter? allowed = context.Authorizer is null
                ? null
                : rooms => context.AllowedRoomsAsync(SearchEffects, rooms);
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
