using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Feed;

/// <summary>
/// The values of <c>ac_feed_stuck.request</c>. The node that serves an operator sets a request, and the node that runs
/// the handler replies by changing the value.
/// </summary>
internal static class StuckRequest
{
    public const string None = "";

    /// <summary>Requests an immediate retry. The reply is <see cref="None"/>.</summary>
    public const string Retry = "retry";

    /// <summary>Requests that the event be skipped. The reply is <see cref="Skipped"/>.</summary>
    public const string Skip = "skip";

    public const string Skipped = "skipped";
}

/// <summary>
/// Stores the oldest stuck events of each feed handler, so that operators can see, retry and skip them through any
/// node.
/// </summary>
internal sealed class StuckEventTable(StoreAddress store)
{
    public const int RowsPerHandler = 100;

    private const string Columns = "position, id, room, seq, since, attempts, cause";

    private readonly string _table = store.Table("ac_feed_stuck");
    private readonly string _cursors = store.Table(FeedCursorTable.Name);

    public string Statement =>
            // "name" is the handler's name, and "request" a StuckRequest. The other columns are those of StuckEvent;
            // "since" is the time of the first failure, in Unix milliseconds.
            $"""
            CREATE TABLE IF NOT EXISTS {_table}(
                name TEXT NOT NULL, position BIGINT NOT NULL, id TEXT NOT NULL, room TEXT NOT NULL, seq BIGINT NOT NULL,
                since BIGINT NOT NULL, attempts INTEGER NOT NULL, cause TEXT NOT NULL, request TEXT NOT NULL,
                PRIMARY KEY(name, id))
            """;

    /// <summary>
    /// The statement that clears all causes. An erasure runs it, because a cause may quote an event. A running handler
    /// writes the cause again at its next failure.
    /// </summary>
    public StoreStatement ForgetCauses => new($"UPDATE {_table} SET cause = ''");

    /// <summary>
    /// The SQL condition that a row is still stuck. It excludes handlers that are no longer in use. It also excludes
    /// events that the cursor has passed.
    /// </summary>
    private string IsStuck =>
        $"""
            request <> '{StuckRequest.Skipped}' AND {_table}.position > (
                SELECT c.position FROM {_cursors} c WHERE c.name = {_table}.name AND {FeedCursorTable.IsInUse(store)})
            """;

    /// <summary>
    /// Deletes the handler's skipped rows and the rows of unused handlers, and returns the handler's remaining rows.
    /// </summary>
    public async Task<List<StuckEvent>> LoadAsync(StoreSession db, string name)
    {
        await db.RunAsync(
                $"""
                DELETE FROM {_table}
                WHERE (name = @name AND request = '{StuckRequest.Skipped}')
                    OR name NOT IN (SELECT name FROM {_cursors} WHERE name = @name OR {FeedCursorTable.IsInUse(store)})
                """,
                ("name", name)
            )
            .ConfigureAwait(false);
        return await db.ReadAsync(
                Read,
                $"SELECT {Columns} FROM {_table} WHERE name = @name ORDER BY position",
                ("name", name)
            )
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Updates a handler's rows from the stuck events that were saved last to the current ones. The row of a skipped
    /// event is kept, so that the node which serves the operator sees the reply.
    /// </summary>
    public Task SaveAsync(StoreSession db, string name, List<StuckEvent> before, List<StuckEvent> now) =>
        db.RunAllAsync([
            .. before
                .ExceptBy(now.Select(stuck => stuck.Id), stuck => stuck.Id)
                .Select(resolved => new StoreStatement(
                    $"DELETE FROM {_table} WHERE name = @name AND id = @id AND request <> '{StuckRequest.Skipped}'",
                    ("name", name),
                    ("id", $"{resolved.Id}")
                )),
            .. now.Except(before)
                .Select(stuck => new StoreStatement(
                    $"""
                    INSERT INTO {_table}(name, {Columns}, request)
                    VALUES(@name, @position, @id, @room, @seq, @since, @attempts, @cause, '{StuckRequest.None}')
                    ON CONFLICT (name, id) DO UPDATE SET attempts = excluded.attempts, cause = excluded.cause
                    """,
                    ("name", name),
                    ("position", stuck.Position),
                    ("id", $"{stuck.Id}"),
                    ("room", stuck.Room),
                    ("seq", stuck.Seq),
                    ("since", stuck.Since.ToUnixTimeMilliseconds()),
                    ("attempts", stuck.Attempts),
                    ("cause", stuck.Cause)
                )),
        ]);

    /// <summary>
    /// Reads the open requests and locks them, so that none is withdrawn while it is being carried out.
    /// </summary>
    public Task<List<(Guid Id, string Request)>> RequestsAsync(StoreSession db, string name) =>
        db.ReadAsync(
            row => (Guid.Parse(row.GetString(0)), row.GetString(1)),
            $"""
            SELECT id, request FROM {_table}
            WHERE name = @name AND request IN ('{StuckRequest.Retry}', '{StuckRequest.Skip}') {store.Sql.ForUpdate}
            """,
            ("name", name)
        );

    /// <summary>Changes an event's request by compare-and-set.</summary>
    public async Task<bool> TrySetAsync(StoreSession db, string name, Guid id, string from, string to) =>
        await db.RunAsync(
                $"UPDATE {_table} SET request = @to WHERE name = @name AND id = @id AND request = @from",
                ("name", name),
                ("id", $"{id}"),
                ("from", from),
                ("to", to)
            )
            .ConfigureAwait(false) == 1;

    /// <summary>Returns an event's <see cref="StuckRequest"/> value, or null if the event has no row.</summary>
    public async Task<string?> RequestOfAsync(StoreSession db, string name, Guid id) =>
        (string?)
            await db.ScalarAsync(
                    $"SELECT request FROM {_table} WHERE name = @name AND id = @id",
                    ("name", name),
                    ("id", $"{id}")
                )
                .ConfigureAwait(false);

    public Task DeleteSkippedAsync(StoreSession db, string name, Guid id) =>
        db.RunAsync(
            $"DELETE FROM {_table} WHERE name = @name AND id = @id AND request = '{StuckRequest.Skipped}'",
            ("name", name),
            ("id", $"{id}")
        );

    /// <summary>Returns an event, or null if it is not stuck.</summary>
    public async Task<StuckEvent?> FindAsync(StoreSession db, string name, Guid id) =>
        (
            await db.ReadAsync(
                    Read,
                    $"SELECT {Columns} FROM {_table} WHERE name = @name AND id = @id AND {IsStuck}",
                    ("name", name),
                    ("id", $"{id}")
                )
                .ConfigureAwait(false)
        ).FirstOrDefault();

    /// <summary>Returns the oldest stuck events of all handlers, the oldest first.</summary>
    public Task<List<(string Handler, StuckEvent Event)>> OldestAsync(StoreSession db, int limit) =>
        db.ReadAsync(
            row => (row.GetString(7), Read(row)),
            $"SELECT {Columns}, name FROM {_table} WHERE {IsStuck} ORDER BY position, name LIMIT {limit}"
        );

    private static StuckEvent Read(DbDataReader row) =>
        new(
            row.GetInt64(0),
            Guid.Parse(row.GetString(1)),
            row.GetString(2),
            row.GetInt64(3),
            DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(4)),
            row.GetInt32(5),
            row.GetString(6)
        );
}
