using ActorCluster.Storage;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace ActorCluster.Persistence;

/// <summary>Writes the journal into an SQLite file, on a thread of its own since SQLite blocks: all that waits by then is one commit.</summary>
internal sealed class SqliteWriter : IStoreWriter
{
    private const int UniqueFault = 2067; // SQLITE_CONSTRAINT_UNIQUE

    private readonly StoreQueue _queue = new();
    private readonly StoreAddress _store;
    private readonly WriteTurnstile _turnstile;
    private SqliteConnection? _connection;
    private sqlite3_stmt? _insert;
    private sqlite3_stmt? _find;
    private sqlite3_stmt? _tag;

    public SqliteWriter(StoreAddress store)
    {
        _store = store;
        _turnstile = WriteTurnstile.Of(store);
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
        while (true)
        {
            _queue.Wait();
            if (_queue.Take() is not { } writes)
                break;
            _store.Health.CommitBegins();
            Write(writes);
            _store.Health.CommitEnded(StoreWork.FailureIn(writes));
            StoreQueue.Tell(writes);
        }
        Close();
        _turnstile.Dispose();
    }

    private void Write(List<StoreWork> writes)
    {
        var left = writes;
        while (left.Count > 0)
        {
            var isIn = false;
            try
            {
                _turnstile.Enter();
                isIn = true;
                Open();
                Run("BEGIN IMMEDIATE");
                var conflict = left.Find(work => !TryWrite(work));
                Run(conflict is null ? "COMMIT" : "ROLLBACK");
                if (conflict is null)
                    return;
                ((EventsWork)conflict).Conflicts();
                left = [.. left.Where(w => w != conflict)]; // It takes nobody with it.
            }
            catch (Exception cause) // The disk is full or away: the next commit opens the file anew.
            {
                Close();
                foreach (var write in left)
                    write.Failure = cause;
                return;
            }
            finally
            {
                if (isIn)
                    _turnstile.Leave();
            }
        }
    }

    private bool TryWrite(StoreWork work)
    {
        if (work is EventsWork write)
        {
            if (!TryInsert(write))
                return false;
            foreach (var statement in write.Beside)
                Run(statement);
            return true;
        }
        foreach (var statement in ((StatementWork)work).Statements)
            Run(statement);
        return true;
    }

    private void Run(in StoreStatement statement)
    {
        using var command = _connection!.CreateCommand();
        statement.Fill(command);
        command.ExecuteNonQuery();
    }

    private bool TryInsert(EventsWork write)
    {
        if (write.Follows > 0)
        {
            raw.sqlite3_bind_text(_find, 1, write.Id);
            raw.sqlite3_bind_int64(_find, 2, write.Follows);
            if (Step(_find!) != raw.SQLITE_ROW)
                return false;
        }
        var now = DateTime.UtcNow.Ticks;
        raw.sqlite3_bind_text(_insert, 1, write.Id);
        raw.sqlite3_bind_int64(_insert, 3, now);
        foreach (var entry in write.Entries)
        {
            raw.sqlite3_bind_int64(_insert, 2, entry.Seq);
            raw.sqlite3_bind_int(_insert, 4, entry.Serializer);
            raw.sqlite3_bind_text(_insert, 5, entry.Manifest);
            if (entry.Message.Length > 0)
                raw.sqlite3_bind_blob(_insert, 6, entry.Message);
            else
                raw.sqlite3_bind_zeroblob(_insert, 6, 0); // An empty span has no address, which SQLite takes for NULL.
            if (Step(_insert!) == UniqueFault)
                return false;
            if (entry.Tags is null)
                continue;
            raw.sqlite3_bind_int64(_tag, 4, raw.sqlite3_last_insert_rowid(_connection!.Handle)); // Now: each tag's row changes it.
            foreach (var tag in entry.Tags)
            {
                raw.sqlite3_bind_text(_tag, 1, tag);
                raw.sqlite3_bind_text(_tag, 2, write.Id);
                raw.sqlite3_bind_int64(_tag, 3, entry.Seq);
                Step(_tag!);
            }
        }
        return true;
    }

    /// <summary>Returns how it went: there is a row, it is done, or the number is taken.</summary>
    private int Step(sqlite3_stmt statement)
    {
        var code = raw.sqlite3_step(statement);
        if (code is not (raw.SQLITE_ROW or raw.SQLITE_DONE))
            code = raw.sqlite3_extended_errcode(_connection!.Handle);
        var fault = code is raw.SQLITE_ROW or raw.SQLITE_DONE or UniqueFault ? null : Fault(code);
        raw.sqlite3_reset(statement);
        return fault is null ? code : throw fault;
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
        Run("PRAGMA busy_timeout=2000; PRAGMA synchronous=FULL; PRAGMA secure_delete=ON"); // Whoever writes without the turnstile: a backup, a node that registers.
        _insert = Prepare(
            $"INSERT INTO {JournalSchema.Journal}(persistence_id, sequence_number, created, identifier, manifest, message, deleted) VALUES(?1, ?2, ?3, ?4, ?5, ?6, 0)"
        );
        _tag = Prepare(
            $"INSERT OR IGNORE INTO {JournalSchema.Tags}(ordering_id, tag, persistence_id, sequence_nr) VALUES(?4, ?1, ?2, ?3)"
        );
        _find = Prepare($"SELECT 1 FROM {JournalSchema.Journal} WHERE persistence_id=?1 AND sequence_number=?2");
    }

    private sqlite3_stmt Prepare(string sql)
    {
        var code = raw.sqlite3_prepare_v3(_connection!.Handle, sql, raw.SQLITE_PREPARE_PERSISTENT, out var statement);
        return code == raw.SQLITE_OK ? statement : throw Fault(code);
    }

    private void Run(string sql)
    {
        var code = raw.sqlite3_exec(_connection!.Handle, sql);
        if (code != raw.SQLITE_OK)
            throw Fault(code);
    }

    private SqliteException Fault(int code) =>
        new(raw.sqlite3_errmsg(_connection!.Handle).utf8_to_string(), code & 0xff, code);

    private void Close()
    {
        _insert?.Dispose();
        _find?.Dispose();
        _tag?.Dispose();
        _connection?.Dispose();
        (_insert, _find, _tag, _connection) = (null, null, null, null);
    }
}
