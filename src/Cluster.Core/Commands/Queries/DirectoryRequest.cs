using ActorCluster.ChatRooms;
using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>A page of the public rooms that have members, and that the application's policy lets the caller list and join.</summary>
/// <param name="Text">Looked for in name, title and topic, as in a search of messages; empty for all.</param>
/// <param name="After">The cursor that the page before gave; empty for the first page.</param>
/// <param name="Limit">The size of the page.</param>
internal sealed record DirectoryRequest(string Text, string After, long Limit) : Request<DirectoryPage>(Room: null)
{
    public override Rejection? Validate(Caller caller) =>
        Text.Length > SearchText.CharactersMax
            ? Rejection.OutOfRange("text", $"directory needs a text of {SearchText.CharactersMax} characters at most.")
        : After.Length > 0 && !ChatNames.IsLine(After)
            ? Rejection.Invalid("behind", "directory: behind is not the name of a room.")
        : Rejections.UnlessLimit(Limit, 100, "directory");

    public override async Task<Result<DirectoryPage>> HandleAsync(RequestContext context)
    {
        if (!context.Caller.IsTrusted && !context.ListsRooms)
            return new Rejection(nameof(RoomRefusal.NotAllowed), "This server does not list its rooms.");
        var text = new SearchText(Text);
        var scroll = new RoomScroll(context, context.Host.Store.ListPublicAsync)
        {
            Effects = RoomEffects.List | RoomEffects.Join,
            Matches = room => room.Members > 0 && text.IsIn($"{room.Room} {room.Title} {room.Topic}"),
        };
        var (page, rejection) = await scroll.PageAsync(After, (int)Limit).ConfigureAwait(false);
        return rejection
            ?? Result.Of(page with { Rooms = [.. page.Rooms.Select(room => room with { DataText = "" })] });
    }
}
