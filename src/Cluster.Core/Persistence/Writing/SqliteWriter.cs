using ActorCluster.Storage;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace ActorCluster.Persistence;

/// <summary>
/// Writes the journal to an SQLite file, on a dedicated thread because SQLite blocks. Writes that were queued during
/// one commit share the next one.
/// </summary>
internal sealed class SqliteWriter : IStoreWriter
{
    private const int UniqueViolation = 2067; // SQLITE_CONSTRAINT_UNIQUE

    private readonly StoreQueue _queue = new();
    private readonly StoreAddress _store;
    private readonly WriteTurnstile _turnstile;
    private readonly Dictionary<string, SqliteCommand> _prepared = [];
    private SqliteConnection? _connection;
    private sqlite3_stmt? _insert;
    private sqlite3_stmt? _insertTemporary;
    private sqlite3_stmt? _findEvent;
    private sqlite3_stmt? _insertTag;

    public SqliteWriter(StoreAddress store)
    {
        _store = store;
        _turnstile = WriteTurnstile.Open(store);
        new Thread(Loop) { IsBackground = true, Name = "journal" }.Start();
    }

    public Task WriteAsync(StoreWork work)
    {
        _queue.Add(work);
        return work.Done;
    }

    public void Dispose() => _queue.Close();

    private void Loop()
    {
        while (_queue.Wait())
        {
            _store.Health.CommitBegins();
            var writes = WriteInTurn();
            _store.Health.CommitEnded(StoreWork.FailureIn(writes));
            StoreQueue.CompleteAll(writes);
        }
        Close();
        _turnstile.Dispose();
    }

    /// <summary>
    /// Waits for the commits of other processes, and only then takes the writes, so that those which arrive meanwhile
    /// share the commit. Returns them, each with its outcome.
    /// </summary>
    private List<StoreWork> WriteInTurn()
    {
        List<StoreWork>? writes = null;
        var holdsTurnstile = false;
        try
        {
            _turnstile.Enter();
            holdsTurnstile = true;
            writes = _queue.Take() ?? [];
            Commit(writes);
        }
        catch (Exception cause) // For example, the disk is full. The next commit reopens the file.
        {
            Close();
            writes ??= _queue.Take() ?? [];
            foreach (var write in writes)
                write.Failure ??= cause;
        }
        finally
        {
            if (holdsTurnstile)
                _turnstile.Leave();
        }

        return writes;
    }

    private void Commit(List<StoreWork> writes)
    {
        while (writes.Count > 0)
        {
            Open();
            Run("BEGIN IMMEDIATE");
            var conflict = writes.Find(work => !TryWrite(work));
            Run(conflict is null ? "COMMIT" : "ROLLBACK");
            if (conflict is null)
                return;
            ((EventsWork)conflict).FailWithConflict();
            writes = writes.FindAll(other => other != conflict);
            // Other processes get a turn before the rest is retried, because a batch may have many conflicts.
            _turnstile.Leave();
            _turnstile.Enter();
        }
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
            new SqliteConnectionStringBuilder(_store.ConnectionString) { Pooling = false }.ConnectionString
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

    private void Close()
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
}
