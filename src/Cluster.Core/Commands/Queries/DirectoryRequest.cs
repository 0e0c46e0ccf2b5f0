using ActorCluster.ChatRooms;
using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>A page of the public rooms that have members, and that the application's policy lets the caller join.</summary>
/// <param name="Text">Looked for in name, title and topic, as in a search of messages; empty for all.</param>
/// <param name="After">The cursor that the page before gave; empty for the first page.</param>
/// <param name="Limit">The size of the page.</param>
internal sealed record DirectoryRequest(string Text, string After, long Limit) : Request<DirectoryPage>(Room: null)
{
    private const int ReadAtOnce = 250;
    private const int ReadMax = 5_000;

    public override Rejection? Validate(Caller caller) =>
        Text.Length > SearchText.CharactersMax ? Rejection.OutOfRange("text", $"directory needs a text of {SearchText.CharactersMax} characters at most.")
        : After.Length > 0 && !ChatNames.IsLine(After) ? Rejection.Invalid("behind", "directory: behind is not the name of a room.")
        : Rejections.UnlessLimit(Limit, 100, "directory");

    public override async Task<Result<DirectoryPage>> HandleAsync(RequestContext context)
    {
        if (!context.Caller.IsTrusted && !context.ListsRooms) return new Rejection(nameof(RoomRefusal.NotAllowed), "This server does not list its rooms.");
        var (text, found, last) = (new SearchText(Text), new List<RoomInfo>(), After);
        for (var read = 0; read < ReadMax; read += ReadAtOnce)
        {
            if (await context.Host.ListPublicAsync(last, ReadAtOnce).ConfigureAwait(false) is not { } rooms) return Rejections.DatabaseUnavailable();
            foreach (var room in rooms)
            {
                last = room.Room;
                if (room.Members > 0 && text.IsIn($"{room.Room} {room.Title} {room.Topic}") && await MayJoinAsync(context, room.Room).ConfigureAwait(false))
                    found.Add(room with { DataText = "" });
                if (found.Count == Limit) return Result.Of(new DirectoryPage(found, last));
            }

            if (rooms.Count < ReadAtOnce) return Result.Of(new DirectoryPage(found, ""));
        }

        // The cursor is a name, so one that the caller must not know ends the list.
        return Result.Of(new DirectoryPage(found, await MayJoinAsync(context, last).ConfigureAwait(false) ? last : found.LastOrDefault()?.Room ?? ""));
    }

    private static async ValueTask<bool> MayJoinAsync(RequestContext context, string room) => context is not { Policy: { } policy, Caller.Principal: { } user }
        || await policy(user, CommandIntent.Join, room).ConfigureAwait(false) is null;
}
