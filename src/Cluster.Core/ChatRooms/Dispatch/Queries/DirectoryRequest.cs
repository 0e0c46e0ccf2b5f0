using ActorCluster.ChatRooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>
/// Returns a page of the public rooms that have members, and that the policy lets the caller list and join.
/// </summary>
/// <param name="Text">The text to find in name, title and topic, as in a message search; empty for all rooms.</param>
/// <param name="After">The cursor from the previous page; empty for the first page.</param>
/// <param name="Limit">The size of the page.</param>
internal sealed record DirectoryRequest(string Text, string After, long Limit) : Request<DirectoryPage>(Room: null)
{
    public override Rejection? Validate(Caller caller)
    {
        if (Text.Length > SearchText.CharactersMax)
            return Rejection.OutOfRange(
                "text",
                $"A search for rooms needs a text of at most {SearchText.CharactersMax} characters."
            );

        // Clients send the cursor in a field named "behind".
        if (After.Length > 0 && !ChatNames.IsLine(After))
            return Rejection.Invalid("behind", "directory: the cursor in 'behind' is not the name of a room.");
        return Rejections.ValidatePageSize(Limit, 100, "directory");
    }

    public override async Task<Result<DirectoryPage>> HandleAsync(RequestContext context)
    {
        if (!context.Caller.IsTrusted && !context.ListsRooms)
            return new Rejection(nameof(RoomRefusal.NotAllowed), "This server does not list its rooms.");
        var text = new SearchText(Text);
        var pager = new RoomPager(context, (after, count) =>
            context.Host.Store.ListPublicAsync(after, count, Text.Length > 0 ? HasText : null)
        )
        {
            Effects = RoomEffects.List | RoomEffects.Join,
            Matches = room => room.Members > 0 && HasText(room),
        };
        var (page, rejection) = await pager.PageAsync(After, (int)Limit).ConfigureAwait(false);

        // The directory does not show the application's data of a room.
        return rejection
            ?? Result.Of(page with { Rooms = [.. page.Rooms.Select(room => room with { DataText = "" })] });

        bool HasText(RoomInfo room) => text.IsIn($"{room.Room} {room.Title} {room.Topic}");
    }
}
