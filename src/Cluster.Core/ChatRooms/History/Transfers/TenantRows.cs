using System.Text.RegularExpressions;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Jobs;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.History;

/// <summary>Says which rows of a PostgreSQL database belong to a prefix.</summary>
/// <param name="store">The database.</param>
/// <param name="prefix">The tenant's prefix.</param>
/// <param name="bots">The ids of bots. A conversation with one belongs to the other user's tenant.</param>
internal sealed class TenantRows(StoreAddress store, string prefix, params string[] bots)
{
    /// <summary>
    /// The tables that a transfer copies besides events, snapshots and files, each with its column that has the prefix.
    /// Names and members come first, because the mentions in the events are resolved by them.
    /// </summary>
    public static readonly IReadOnlyList<(string Table, string Column)> Tables =
    [
        (RoomSchema.DisplayNames, User),
        (DirectoryNames.Name, User),
        (RoomSchema.Blocks, User),
        (RoomSchema.Members, Room),
        (RoomSchema.Titles, Room),
        (RoomSchema.Data, Room),
        (RoomSchema.Hidden, Room),
        (RoomSchema.StreamEnds, Room),
        (RoomStarts.Name, Room),
        (DraftTable.Name, Room),
        (NotifyChoices.Name, Room),
        (NotifyCommands.Name, Room),
        (ImportTable.Name, Room),
    ];

    private const string User = "user_name";
    private const string Room = "room";
    private const int IdsPerRead = 5_000;

    public StoreAddress Store => store;

    public string Prefix => prefix;

    public string Journal { get; } = store.Table(JournalSchema.Journal);

    public StoreReader Reader { get; } = new(store, connectionsMax: 1);

    /// <summary>
    /// Returns the SQL condition that a column has one of the users' ids or the rooms' persistence ids.
    /// </summary>
    public static string Owns(string column)
    {
        if (column == User)
            return $"starts_with({column}, @prefix)";
        var (one, other) = UsersIn(column);
        return $"""
            (starts_with({column}, 'room/' || @prefix) OR starts_with({column}, 'private/' || @prefix)
                OR ({IsConversationOfAnyUser(column)}
                    AND (starts_with({one}, @prefix) OR {one} = ANY(@bots))
                    AND (starts_with({other}, @prefix) OR {other} = ANY(@bots) OR {other} = '')))
            """;
    }

    /// <summary>Returns a statement that may use <see cref="Owns"/>.</summary>
    public StoreStatement Statement(string sql, params (string, object)[] values) =>
        new(sql, [("prefix", prefix), ("between", $"{RoomKey.UserSeparator}"), ("bots", bots), .. values]);

    public async Task<long> NumberAsync(string sql, params (string, object)[] values) =>
        (
            await Reader
                .ReadAsync(Statement($"SELECT coalesce(({sql}), 0)", values), row => row.GetInt64(0))
                .ConfigureAwait(false)
        )[0];

    public Task<List<string>> RoomsAsync(CancellationToken cancel) => IdsAsync(Owns("id"), cancel);

    /// <summary>Returns the bots without the prefix that the tenant's users have conversations with.</summary>
    public Task<List<string>> SharedBotsAsync() =>
        Reader.ReadAsync(
            Statement(
                $"""
                SELECT DISTINCT user_name FROM {store.Table(RoomSchema.Members)}
                WHERE user_name = ANY(@bots) AND NOT {Owns(User)} AND starts_with(room, 'direct/') AND {Owns(Room)}
                """
            ),
            row => row.GetString(0)
        );

    public async Task<PrefixContents> CountAsync(CancellationToken cancel)
    {
        var ids = await IdsAsync(
                $"""
                ({Owns("id")} OR starts_with(id, 'conference/' || @prefix)
                    OR (starts_with(id, 'entity/') AND starts_with(split_part(id, '/', 3), @prefix)))
                """,
                cancel
            )
            .ConfigureAwait(false);
        var entities = ids.Count(id => EntityKind.KeyOfPersistenceId(id).Length > 0);
        var conferences = ids.Count(id => RoomTraits.OfId(id).HasAttendance);
        var shared = await NumberAsync(
                $"""
                SELECT count(DISTINCT room) FROM {store.Table(RoomSchema.Members)}
                WHERE {IsConversationOfAnyUser(Room)} AND NOT {Owns(Room)}
                """
            )
            .ConfigureAwait(false);
        var selectJobs = $"""
            SELECT count(*), count(*) FILTER (WHERE state = 'Running' OR due <= {store.Sql.NowMs})
            FROM {store.Table(JobSchema.Jobs)} WHERE state IN ('Queued', 'Running') AND input ~ @word
            """;
        var jobs = await Reader
            .ReadAsync(new(selectJobs, ("word", NameAsWord())), row => (All: row.GetInt64(0), Active: row.GetInt64(1)))
            .ConfigureAwait(false);
        return new(ids.Count - entities - conferences, conferences, entities, jobs[0].All)
        {
            ActiveJobs = jobs[0].Active,
            SharedConversations = shared,
        };
    }

    /// <summary>Deletes a room's events before a sequence number, the oldest first.</summary>
    public async Task DeleteEventsAsync(JournalStore writer, string id, long end, CancellationToken cancel)
    {
        const int RowsPerCommit = 2_000;
        var first = await NumberAsync(
                $"SELECT min(sequence_number) FROM {Journal} WHERE persistence_id = @id",
                ("id", id)
            )
            .ConfigureAwait(false);
        for (; first > 0 && first < end; first += RowsPerCommit)
        {
            var delete = new StoreStatement(
                $"""
                DELETE FROM {Journal}
                WHERE persistence_id = @id AND sequence_number >= @first AND sequence_number < @end
                """,
                ("id", id),
                ("first", first),
                ("end", Math.Min(end, first + RowsPerCommit))
            );
            await writer
                .WriteAsync(new StatementWork(delete, cancel) { ExpectedRows = RowsPerCommit })
                .ConfigureAwait(false);
        }
    }

    private static (string One, string Other) UsersIn(string column) =>
        ($"split_part(substr({column}, {"direct/".Length + 1}), @between, 1)", $"split_part({column}, @between, 2)");

    private static string IsConversationOfAnyUser(string column) =>
        $"""
            (starts_with({column}, 'direct/' || @prefix)
                OR (starts_with({column}, 'direct/') AND starts_with({UsersIn(column).Other}, @prefix)))
            """;

    /// <summary>Returns the regular expression for the tenant's name as a word, also after an escape of JSON.</summary>
    private string NameAsWord()
    {
        var name = prefix.Length > 1 && !char.IsLetterOrDigit(prefix[^1]) ? prefix[..^1] : prefix;
        return $@"(^|[^[:alnum:]_-]|\\u....|\\[nrt])({Regex.Escape(prefix)}|{Regex.Escape(name)}([^[:alnum:]_-]|$))";
    }

    /// <summary>It visits all ids, because a collation need not keep those of one prefix together.</summary>
    private async Task<List<string>> IdsAsync(string condition, CancellationToken cancel)
    {
        var select = $"""
            {JournalSchema.WithIds(Journal, IdsPerRead)}
            SELECT id, {condition}, number = {IdsPerRead} FROM ids
            WHERE id IS NOT NULL AND ({condition} OR number = {IdsPerRead}) ORDER BY number
            """;
        List<string> ids = [];
        for (string? after = ""; after is not null; )
        {
            cancel.ThrowIfCancellationRequested();
            var page = await Reader
                .ReadAsync(Statement(select, ("after", after)), row =>
                    (Id: row.GetString(0), IsWanted: row.GetBoolean(1), HasMore: row.GetBoolean(2))
                )
                .ConfigureAwait(false);
            ids.AddRange(page.Where(row => row.IsWanted).Select(row => row.Id));
            after = page is [.., { HasMore: true } last] ? last.Id : null;
        }

        return ids;
    }
}
