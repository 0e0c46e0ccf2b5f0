using System.Data.Common;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Counts the unread messages and mentions of a list's entries, as of each entry's head. Thread-safe.
/// </summary>
/// <remarks>
/// It reads only the events that the background tasks have not processed yet, which are normally those of the last
/// second.
/// </remarks>
internal sealed class UnreadCounts(
    StoreAddress store,
    StoreReader reader,
    JournalBacklog backlog,
    UserMentions mentions,
    BlockedAuthors? hidden = null
)
{
    // Other fields may contain the author's bytes, so the rows that match are parsed to make sure.
    private readonly string _uncountedSql = $"""
        SELECT {UncountedMessage.Columns} FROM {JournalBacklog.Rows(store)}
        WHERE j.manifest = '{RoomWire.Deleted}'
            OR (j.manifest = '{RoomWire.Message}' AND {store.Sql.HasBytes("j.message", "author")})
        """;

    /// <summary>Returns whether a message after a user's read position counts as unread.</summary>
    public static bool Counts(SaidEvent message, string user) => !message.IsDeleted && message.User != user;

    /// <summary>Returns the entries with their counts.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<OwnRoom>> WithCountsAsync(string user, List<ListedRoom> rooms)
    {
        HashSet<string> blocked = [];
        if (
            hidden is not null
            && rooms.Exists(room =>
                room.Entry.Unread + room.HalfRead.Count > 0 && BlockedAuthors.HideIn(room.Entry.Room)
            )
        )
        {
            blocked = await hidden.OfAsync(user).ConfigureAwait(false);
            await hidden.UncountAsync(blocked, rooms).ConfigureAwait(false);
        }

        var entries = await CountLaterMessagesAsync(user, rooms).ConfigureAwait(false);
        for (var i = 0; i < rooms.Count; i++)
        {
            if (rooms[i].HalfRead.Count > 0)
                entries[i] = await WithHalfReadAsync(user, entries[i], rooms[i].HalfRead, blocked)
                    .ConfigureAwait(false);
        }
        return entries;
    }

    /// <summary>These messages were all open at one moment, so there are few.</summary>
    private async Task<OwnRoom> WithHalfReadAsync(
        string user,
        OwnRoom entry,
        IReadOnlyList<long> halfRead,
        HashSet<string> blocked
    )
    {
        var messages = await mentions.FindAsync(entry.Room, halfRead).ConfigureAwait(false);
        messages.RemoveAll(message => !Counts(message.Content, user));
        messages.RemoveAll(message => BlockedAuthors.HideIn(entry.Room) && blocked.Contains(message.Content.User));
        var mentioned = 0;
        foreach (var message in messages.Where(mentions.MayMention))
            mentioned += (await mentions.UnreadByAsync(message).ConfigureAwait(false)).Contains(user) ? 1 : 0;
        return entry with { Unread = entry.Unread + messages.Count, Mentions = entry.Mentions + mentioned };
    }

    private async Task<List<OwnRoom>> CountLaterMessagesAsync(string user, List<ListedRoom> rooms)
    {
        if (rooms.FindAll(room => room.Entry.Unread > 0) is not [var any, ..] unread)
            return rooms.ConvertAll(room => room.Entry);
        await AddUncountedAsync(user, unread, any.UncountedUpTo).ConfigureAwait(false);
        var tail = await mentions
            .TailAsync(user, UnprocessedOf(unread.FindAll(HasMentions), any.MentionsUpTo))
            .ConfigureAwait(false);
        var found = tail.Found.ToLookup(message => message.Id);
        var changed = tail.Changed.ToHashSet();
        return rooms.ConvertAll(room =>
        {
            var count = Math.Max(0, room.Entry.Unread - room.Uncounted.CountAfter(room.Unread.After));
            var mentioned =
                room.Mentions.Count(position => !changed.Contains(position)) + found[room.Unread.Id].Count();
            return room.Entry with { Unread = count, Mentions = (int)Math.Min(count, mentioned) };
        });
    }

    private static bool HasMentions(ListedRoom room) => RoomAccess.Of(room.Entry).IsMember;

    private static UnprocessedEvents UnprocessedOf(List<ListedRoom> rooms, long position)
    {
        var active = rooms.FindAll(room => room.HeadPosition > position);
        var newest = active.Count == 0 ? position : active.Max(room => room.HeadPosition);
        return new(position, newest, active.ConvertAll(room => room.Unread));
    }

    private Task<bool> AddUncountedAsync(string user, List<ListedRoom> rooms, long position) =>
        backlog.ReadAsync(UnprocessedOf(rooms, position), async spans =>
        {
            var author = new Wire.RoomEvent { User = user }.ToByteArray();
            (string, object)[] values = [.. JournalBacklog.ValuesOf(store, position, spans), ("author", author)];
            var candidates = await reader
                .ReadAsync(new StoreStatement(_uncountedSql, values) { IsLookup = true }, row =>
                    UncountedMessage.Of(row, withLaterDeletion: false)
                )
                .ConfigureAwait(false);
            var messages = candidates
                .OfType<UncountedMessage>()
                .Where(message => message.User == user || message.User == UncountedMessage.Everyone)
                .ToLookup(message => message.Id);
            foreach (var room in rooms)
            {
                foreach (var message in messages[room.Unread.Id])
                    room.Uncounted.Add(message.Seq);
            }
        });
}
