using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>The next rows of the journal for a task that derives a table from it.</summary>
/// <param name="After">The position up to which the task has processed the journal.</param>
/// <param name="Token">The token of the task's <see cref="JournalProgress"/>.</param>
/// <param name="First">The position of the first row.</param>
/// <param name="Last">The position of the last row.</param>
/// <param name="LastCreated">The time of the last row, by which it is recognized after a rollback.</param>
/// <param name="HasMore">Whether further rows are waiting.</param>
internal sealed record JournalRange(long After, long Token, long First, long Last, long LastCreated, bool HasMore);

/// <summary>
/// The table with a single row that records how far a task has processed the journal: up to <c>position</c>.
/// <c>token</c> changes with each batch. A writer reads it before a batch, and its commit takes effect only if the
/// token is still the same.
/// </summary>
internal sealed class JournalProgress(StoreAddress store, string name)
{
    private readonly string _journal = store.Table(JournalSchema.Journal);

    public string Table { get; } = store.Table(name);

    /// <summary>Creates the table. The column <c>one</c> restricts it to a single row.</summary>
    public IReadOnlyList<string> Statements =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {Table}(
                    one INTEGER PRIMARY KEY CHECK (one = 1), position BIGINT NOT NULL, token BIGINT NOT NULL)
                """,
            $"INSERT INTO {Table}(one, position, token) VALUES(1, 0, 0) ON CONFLICT DO NOTHING",
        ];

    /// <summary>The SQL expression for the position.</summary>
    public string Position => $"(SELECT position FROM {Table} WHERE one = 1)";

    /// <summary>The SQL condition that <see cref="Advance"/> has stored the token <c>@next</c>.</summary>
    public string HasAdvanced => $"EXISTS (SELECT 1 FROM {Table} WHERE token = @next)";

    /// <summary>
    /// Returns the first statement of a batch's commit. It changes nothing if another writer has committed meanwhile,
    /// or if the database has lost the batch's last row.
    /// </summary>
    public StoreStatement Advance(JournalRange range, long nextToken) =>
        new(
            $"""
            UPDATE {Table} SET position = @last, token = @next
            WHERE token = @token AND EXISTS (SELECT 1 FROM {_journal} WHERE ordering = @last AND created = @created)
            """,
            ("token", range.Token),
            ("next", nextToken),
            ("last", range.Last),
            ("created", range.LastCreated)
        );

    /// <summary>Returns the statement that keeps a batch in progress from taking effect.</summary>
    public StoreStatement FenceOff() => new($"UPDATE {Table} SET token = @next", ("next", Random.Shared.NextInt64()));

    /// <summary>Returns the next range once no further row can appear in it; null if all rows are processed.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<JournalRange?> NextAsync(StoreReader reader, int positionsMax, CancellationToken stop)
    {
        // Neither the first nor the last row may be that of a warm-up or probe, because such a row is soon deleted, and
        // SQLite then reuses its position.
        var isPermanent = $"{store.Sql.Position}(persistence_id, '{RoomJournal.ProbePrefix}') <> 1";
        var last = $"""
            SELECT ordering FROM {_journal}
            WHERE ordering >= s.first_row AND ordering < s.first_row + {positionsMax} AND {isPermanent}
            ORDER BY ordering DESC LIMIT 1
            """;
        var statement = new StoreStatement(
            $"""
            SELECT s.position, s.token, s.first_row, j.ordering, j.created, (SELECT max(ordering) FROM {_journal})
            FROM (
                SELECT position, token, (
                    SELECT ordering FROM {_journal}
                    WHERE ordering > t.position AND {isPermanent}
                    ORDER BY ordering LIMIT 1) AS first_row
                FROM {Table} t LIMIT 1) s
            {store.Sql.LookUp(_journal, "j", $"j.ordering = ({last})")}
            """
        );
        if (await reader.ReadAsync(statement, RangeOf).ConfigureAwait(false) is not [var range])
            return null;
        await JournalPositions.SettleAsync(store, reader, stop).ConfigureAwait(false);
        return range;

        JournalRange RangeOf(DbDataReader row) =>
            new(
                After: row.GetInt64(0),
                Token: row.GetInt64(1),
                First: row.GetInt64(2),
                Last: row.GetInt64(3),
                LastCreated: row.GetInt64(4),
                HasMore: row.GetInt64(5) >= row.GetInt64(2) + positionsMax
            );
    }
}
