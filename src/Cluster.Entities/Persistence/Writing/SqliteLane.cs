using ActorCluster.Storage;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace ActorCluster.Persistence;

/// <summary>
/// A connection that commits to the journal on SQLite. It blocks, and opens the file again after it was disposed. Not
/// thread-safe.
/// </summary>
internal sealed class SqliteLane(StoreAddress store) : IDisposable
{
    private const int UniqueViolation = 2067; // SQLITE_CONSTRAINT_UNIQUE

    private readonly Dictionary<string, SqliteCommand> _prepared = [];
    private SqliteConnection? _connection;
    private sqlite3_stmt? _insert;
    private sqlite3_stmt? _insertTemporary;
    private sqlite3_stmt? _findEvent;
    private sqlite3_stmt? _insertTag;

    /// <summary>
    /// Commits all writes and returns null, or commits none and returns the first that does not continue its actor's
    /// journal.
    /// </summary>
    public EventsWork? CommitOrFindConflict(List<StoreWork> writes)
    {
        Open();
        Run("BEGIN IMMEDIATE");
        var conflict = (EventsWork?)writes.Find(work => !TryWrite(work));
        Run(conflict is null ? "COMMIT" : "ROLLBACK");
        return conflict;
    }

    public void Dispose()
    {
        foreach (var command in _prepared.Values)
            command.Dispose();
        _prepared.Clear();
        _insert?.Dispose();
        _insertTemporary?.Dispose();
        _findEvent?.Dispose();
        _insertTag?.Dispose();
        _connection?.Dispose();
        _insert = null;
        _insertTemporary = null;
        _findEvent = null;
        _insertTag = null;
        _connection = null;
    }

    private bool TryWrite(StoreWork work)
    {
        if (work is EventsWork write)
        {
            if (!TryInsert(write))
                return false;
            foreach (var statement in write.ExtraStatements)
            {
                if (Run(statement) == 0 && statement.MustChangeARow)
                    return false;
            }
            return true;
        }
        foreach (var statement in ((StatementWork)work).Statements)
            Run(statement);
        return true;
    }

    /// <summary>Runs a statement, and returns how many rows it changed.</summary>
    private int Run(in StoreStatement statement)
    {
        if (statement.ForArrays is null)
        {
            using var command = _connection!.CreateCommand();
            statement.Fill(command);
            return command.ExecuteNonQuery();
        }

        if (!_prepared.TryGetValue(statement.Sql, out var prepared))
            statement.Fill(prepared = _prepared[statement.Sql] = _connection!.CreateCommand());
        for (var i = 0; i < statement.Values.Length; i++)
            prepared.Parameters[i].Value = statement.Values[i].Value;
        return prepared.ExecuteNonQuery();
    }

    private bool TryInsert(EventsWork write)
    {
        if (write.PredecessorSeq > 0)
        {
            raw.sqlite3_bind_text(_findEvent, 1, write.Id);
            raw.sqlite3_bind_int64(_findEvent, 2, write.PredecessorSeq);
            if (Step(_findEvent!) != raw.SQLITE_ROW)
                return false;
        }
        var insert = TemporaryRows.Has(write.Id) ? _insertTemporary! : _insert!;
        var now = DateTime.UtcNow.Ticks;
        raw.sqlite3_bind_text(insert, 1, write.Id);
        foreach (var entry in write.Entries)
        {
            raw.sqlite3_bind_int64(insert, 2, entry.Seq);
            raw.sqlite3_bind_int64(insert, 3, entry.Created ?? now);
            raw.sqlite3_bind_int(insert, 4, entry.Serializer);
            raw.sqlite3_bind_text(insert, 5, entry.Manifest);
            if (entry.Message.Length > 0)
                raw.sqlite3_bind_blob(insert, 6, entry.Message);
            else
                raw.sqlite3_bind_zeroblob(insert, 6, 0); // An empty span has no address, which SQLite takes for NULL.
            if (Step(insert) == UniqueViolation)
                return false;
            if (entry.Tags is null)
                continue;
            // Read the event's row id now, because inserting a tag changes the last row id.
            raw.sqlite3_bind_int64(_insertTag, 4, raw.sqlite3_last_insert_rowid(_connection!.Handle));
            foreach (var tag in entry.Tags)
            {
                raw.sqlite3_bind_text(_insertTag, 1, tag);
                raw.sqlite3_bind_text(_insertTag, 2, write.Id);
                raw.sqlite3_bind_int64(_insertTag, 3, entry.Seq);
                Step(_insertTag!);
            }
        }
        return true;
    }

    /// <summary>
    /// Executes a statement. Returns <c>SQLITE_ROW</c>, <c>SQLITE_DONE</c> or <see cref="UniqueViolation"/>, and throws
    /// for any other result.
    /// </summary>
    private int Step(sqlite3_stmt statement)
    {
        var code = raw.sqlite3_step(statement);
        if (code is not (raw.SQLITE_ROW or raw.SQLITE_DONE))
            code = raw.sqlite3_extended_errcode(_connection!.Handle);
        var error = code is raw.SQLITE_ROW or raw.SQLITE_DONE or UniqueViolation ? null : CreateException(code);
        raw.sqlite3_reset(statement);
        return error is null ? code : throw error;
    }

    private void Open()
    {
        if (_connection is not null)
            return;
        _connection = new SqliteConnection(
            new SqliteConnectionStringBuilder(store.ConnectionString) { Pooling = false }.ConnectionString
        );
        _connection.Open();
        SqliteDurability.Apply(_connection);
        // The nodes' journal writers take turns through WriteTurnstile. The busy timeout covers the writers that do
        // not, such as a backup or a node that adds itself to the membership table.
        Run("PRAGMA busy_timeout=2000; PRAGMA synchronous=FULL; PRAGMA secure_delete=ON");
        _insert = PrepareInsert(position: "NULL");
        _insertTemporary = PrepareInsert(TemporaryRows.SqlitePosition);
        _insertTag = Prepare(
            $"""
            INSERT OR IGNORE INTO {JournalSchema.Tags}(ordering_id, tag, persistence_id, sequence_nr)
            VALUES(?4, ?1, ?2, ?3)
            """
        );
        _findEvent = Prepare($"SELECT 1 FROM {JournalSchema.Journal} WHERE persistence_id=?1 AND sequence_number=?2");
    }

    private sqlite3_stmt PrepareInsert(string position) =>
        Prepare(
            $"""
            INSERT INTO {JournalSchema.Journal}(ordering, persistence_id, sequence_number, created, identifier,
                manifest, message, deleted)
            VALUES({position}, ?1, ?2, ?3, ?4, ?5, ?6, 0)
            """
        );

    private sqlite3_stmt Prepare(string sql)
    {
        var code = raw.sqlite3_prepare_v3(_connection!.Handle, sql, raw.SQLITE_PREPARE_PERSISTENT, out var statement);
        return code == raw.SQLITE_OK ? statement : throw CreateException(code);
    }

    private void Run(string sql)
    {
        var code = raw.sqlite3_exec(_connection!.Handle, sql);
        if (code != raw.SQLITE_OK)
            throw CreateException(code);
    }

    private SqliteException CreateException(int code) =>
        new(raw.sqlite3_errmsg(_connection!.Handle).utf8_to_string(), code & 0xff, code);
}
