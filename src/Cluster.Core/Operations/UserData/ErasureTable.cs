using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Users;

namespace ActorCluster.UserData;

/// <summary>Stores one row for each user whose erasure was requested, with its progress.</summary>
/// <remarks>
/// A row may be <c>done</c> although the id has <see cref="Upgrades.RemainingRights"/>. A second table,
/// <see cref="Completions"/>, therefore records whether the rights have been removed too, and up to which journal
/// position the id's events belong to an erased user. In both tables, <c>at</c> is the time of the request.
/// </remarks>
internal sealed class ErasureTable(StoreAddress store)
{
    public const string Requests = "ac_erasure";
    public const string Completions = "ac_erased";

    /// <summary>
    /// The number of newest requests that are kept after completion. It also limits one read of incomplete erasures.
    /// </summary>
    private const int MaxKept = 1_000;
    private const string IsComplete = "coalesce(c.complete, 0) = 1";

    private readonly string _table = store.Table(Requests);
    private readonly string _completions = store.Table(Completions);
    private readonly string _lastPosition =
        $"(SELECT coalesce(max(ordering), 1) FROM {store.Table(JournalSchema.Journal)} WHERE ordering > 0)";

    public IReadOnlyList<string> Statements =>
        [
                // "position" is the journal position that the erasure has reached, "messages" the number of deleted
                // messages, and "remains" a description of the data that could not be erased.
                $"""
                CREATE TABLE IF NOT EXISTS {_table}(
                    user_name TEXT PRIMARY KEY, at BIGINT NOT NULL, position BIGINT NOT NULL,
                    messages BIGINT NOT NULL, done INTEGER NOT NULL, remains TEXT NOT NULL)
                """,
        ];

    public IReadOnlyList<string> CompletionStatements =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {_completions}(
                    user_name TEXT PRIMARY KEY, at BIGINT NOT NULL, position BIGINT NOT NULL, complete INTEGER NOT NULL)
                """,
        ];

    private string Joined => $"{_table} e LEFT JOIN {_completions} c ON c.user_name = e.user_name AND c.at = e.at";

    /// <summary>
    /// Requests an erasure. One that is in progress continues, and a finished one starts again. It also deletes
    /// completed requests beyond the newest 1,000.
    /// </summary>
    public Task RequestAsync(StoreSession db, string user) =>
        db.RunAllAsync([
            new(
                $"""
                DELETE FROM {_table} WHERE done = 1 AND (user_name = @user OR user_name IN (
                    SELECT e.user_name FROM {Joined}
                    WHERE {IsComplete} AND e.at < (SELECT at FROM {_table} ORDER BY at DESC LIMIT 1 OFFSET {MaxKept})))
                """,
                ("user", user)
            ),
            new(
                $"""
                INSERT INTO {_table}(user_name, at, position, messages, done, remains)
                VALUES(@user, {store.Sql.NowMs}, 0, 0, 0, '')
                ON CONFLICT DO NOTHING
                """,
                ("user", user)
            ),
            new(
                $"""
                INSERT INTO {_completions}(user_name, at, position, complete)
                SELECT user_name, at, 0, 0 FROM {_table} WHERE user_name = @user
                ON CONFLICT (user_name) DO UPDATE SET at = excluded.at, complete = 0
                """,
                ("user", user)
            ),
        ]);

    public async Task<UserErasure?> FindAsync(StoreSession db, string user) =>
        (await ReadAsync(db, "WHERE e.user_name = @user", ("user", user)).ConfigureAwait(false)).FirstOrDefault();

    /// <summary>
    /// Reads the incomplete erasures, the oldest first. Those that are not yet reported as done come before the others,
    /// because a caller may be waiting for them.
    /// </summary>
    public Task<List<UserErasure>> ReadIncompleteAsync(StoreSession db) =>
        ReadAsync(db, $"WHERE NOT {IsComplete} ORDER BY e.done, e.at LIMIT {MaxKept}");

    public Task<List<UserErasure>> NewestAsync(StoreSession db, int limit) =>
        ReadAsync(db, $"ORDER BY e.at DESC LIMIT {limit}");

    /// <summary>Returns all users whose erasure was ever requested.</summary>
    public Task<List<string>> UsersAsync(StoreReader reader) =>
        reader.ReadAsync(new($"SELECT user_name FROM {_completions} UNION SELECT user_name FROM {_table}"), row =>
            row.GetString(0)
        );

    /// <summary>
    /// Returns the journal position up to which the events of an id belong to an erased user, or 0 for none.
    /// </summary>
    public async Task<long> ErasedUpToAsync(StoreReader reader, string user)
    {
        var query = new StoreStatement(
            $"""
            SELECT position FROM {_completions} WHERE user_name = @user
            UNION ALL SELECT position FROM {_table} WHERE user_name = @user AND done = 1
            """,
            ("user", user)
        );
        var positions = await reader.ReadAsync(query, row => row.GetInt64(0)).ConfigureAwait(false);
        return positions.DefaultIfEmpty().Max();
    }

    /// <summary>
    /// Returns the statement that records the journal position reached, and adds to the number of deleted messages.
    /// </summary>
    public StoreStatement Advance(UserErasure erasure, long position, long messages) =>
        new(
            $"""
            UPDATE {_table} SET position = @position, messages = messages + @messages
            WHERE user_name = @user AND at = @at AND position < @position
            """,
            [("position", position), ("messages", messages), .. KeyOf(erasure)]
        );

    /// <summary>Returns the statements that record an erasure as done and as complete.</summary>
    /// <param name="erasure">The erasure.</param>
    /// <param name="remains">The description, for the operator, of the data that could not be erased.</param>
    public StoreStatement[] MarkDone(UserErasure erasure, string remains) =>
        [
            new(
                $"""
                UPDATE {_table} SET done = 1, remains = @remains, position = {_lastPosition}
                WHERE user_name = @user AND at = @at
                """,
                [("remains", remains), .. KeyOf(erasure)]
            ),
            MarkRightsRemoved(erasure),
        ];

    /// <summary>Returns the statement that records an erasure whose remnants a transfer has just brought.</summary>
    public StoreStatement MarkErasedElsewhere(string user, long at) =>
        new(
            $"""
            INSERT INTO {_completions}(user_name, at, position, complete) VALUES(@user, @at, {_lastPosition}, 1)
            ON CONFLICT (user_name) DO UPDATE SET position = excluded.position
            """,
            ("user", user),
            ("at", at)
        );

    /// <summary>Returns the statement that records that the id's rights have been removed too.</summary>
    public StoreStatement MarkRightsRemoved(UserErasure erasure) =>
        new(
            $"""
            INSERT INTO {_completions}(user_name, at, position, complete)
            SELECT user_name, at, position, 1 FROM {_table} WHERE user_name = @user AND at = @at
            ON CONFLICT (user_name) DO UPDATE SET at = excluded.at, position = excluded.position, complete = 1
            """,
            [.. KeyOf(erasure)]
        );

    private static (string, object)[] KeyOf(UserErasure erasure) =>
        [("user", erasure.User), ("at", erasure.RequestedAt.ToUnixTimeMilliseconds())];

    private static UserErasure ReadErasure(DbDataReader row)
    {
        // A finished request without a completion row was already reported as done. It stays so
        // while the id's rights are removed in the background.
        var isDone = row.GetInt32(4) == 1 && (row.IsDBNull(6) || row.GetInt32(6) == 1);
        return new UserErasure(row.GetString(0), DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1)))
        {
            Position = row.GetInt64(2),
            Messages = row.GetInt64(3),
            IsContentErased = row.GetInt32(4) == 1,
            IsDone = isDone,
            Remains = row.GetString(5),
            Progress = isDone ? 1 : Math.Min(0.99, (double)row.GetInt64(2) / row.GetInt64(7)),
        };
    }

    private Task<List<UserErasure>> ReadAsync(StoreSession db, string clauses, params (string, object?)[] values) =>
        db.ReadAsync(
            ReadErasure,
            $"""
            SELECT e.user_name, e.at, e.position, e.messages, e.done, e.remains, c.complete, {_lastPosition}
            FROM {Joined} {clauses}
            """,
            values
        );
}
