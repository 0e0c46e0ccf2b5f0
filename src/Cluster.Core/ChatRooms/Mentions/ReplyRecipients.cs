using System.Data.Common;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Finds the users whom replies reach as a mention does (<see cref="ChatRooms.InboxOptions.ReplyNotices"/>).
/// Thread-safe.
/// </summary>
internal sealed class ReplyRecipients(StoreAddress store, StoreReader reader, ThreadReader threads)
{
    /// <summary>In a direct conversation, every message reaches the other user anyway.</summary>
    public static bool AppliesTo(string id, SaidEvent message) =>
        message is { Reply: > 0, IsDeleted: false } && RoomKey.KindOf(RoomJournal.RoomOf(id)) != RoomKind.Direct;

    /// <summary>
    /// Returns the members who have begun a reply's thread or written in it before, during their present membership.
    /// </summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<Mention>> ResolveAsync(IEnumerable<JournalMessage> messages)
    {
        List<Mention> found = [];
        foreach (var room in messages.Where(one => AppliesTo(one.Id, one.Content)).GroupBy(one => one.Id))
        {
            var replies = room.ToLookup(message => message.Content.Reply);
            var last = room.Max(message => message.Item.Seq);
            foreach (var roots in replies.Select(thread => thread.Key).Chunk(ThreadReader.ThreadsMax))
            {
                var read = await threads.ReadAsync(room.Key, roots, last).ConfigureAwait(false);
                var writers = read.SelectMany(thread => thread.Replies.Append(thread.First)).Select(row => row.User);
                var since = await JoinsAsync(room.Key, writers.Distinct()).ConfigureAwait(false);
                found.AddRange(
                    from thread in read
                    from reply in replies[thread.First.Seq]
                    from user in UsersOf(thread, reply, since)
                    select new Mention(reply, user)
                );
            }
        }

        return found;
    }

    /// <summary>The first message's author comes first, and then those who have written last.</summary>
    private static IEnumerable<string> UsersOf(
        MessageThread thread,
        JournalMessage reply,
        Dictionary<string, long> since
    ) =>
        thread
            .Replies.Reverse()
            .Prepend(thread.First)
            .Where(row => row.Seq < reply.Item.Seq && row.Seq > since.GetValueOrDefault(row.User, long.MaxValue))
            .Select(row => row.User)
            .Where(user => user != reply.Content.User)
            .Distinct()
            .Take(MentionParser.UsersMax);

    private async Task<Dictionary<string, long>> JoinsAsync(string id, IEnumerable<string> users)
    {
        var statement = new StoreStatement(
            $"""
            SELECT m.user_name, m.since FROM {store.Sql.Rows("users", "id")} w
            {store.Sql.LookUp(store.Table(RoomSchema.Members), "m", "m.user_name = w.id AND m.room = @room")}
            WHERE m.since > 0
            """,
            ("room", id),
            ("users", store.Sql.List(users))
        );
        var rows = await reader.ReadAsync(statement, row => (row.GetString(0), row.GetInt64(1))).ConfigureAwait(false);
        return rows.ToDictionary();
    }
}
