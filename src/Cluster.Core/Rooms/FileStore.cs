using System.Data.Common;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Files of rooms in the store. Thread-safe.</summary>
/// <remarks>It writes beside the journal, not through it: who speaks does not wait for another one's pieces. Only what changes with a message is written with it.</remarks>
internal sealed class FileStore(StoreAddress store, Func<long>? oldest = null) : IRoomFiles, IDisposable
{
    public const string Files = "ac_file";
    private const string Pieces = "ac_file_part";

    /// <summary>Most files of one user that no message names.</summary>
    public const int WaitingMax = 100;

    /// <summary>So long a file may wait for its message.</summary>
    public static readonly TimeSpan Waiting = TimeSpan.FromDays(1);

    public const int OverdueMax = 1_000;
    private const int PiecesAtOnce = 10;
    private const int ReadersMax = PostgresSources.PoolSize / 2;
    private const int SpeakingMax = 2;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan FirstTidying = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan TidyEvery = TimeSpan.FromHours(1);
    private static readonly TimeSpan Margin = TimeSpan.FromHours(1); // A message must not name what another node is about to remove.

    private readonly StoreReader _reader = new(store, ReadersMax);
    private readonly StoreReader _speaking = new(store, SpeakingMax); // Who speaks does not wait for those who look at pictures.
    private readonly SemaphoreSlim _dropping = new(1);
    private readonly Lazy<IStoreWriter> _writer = new(() => IStoreWriter.For(store, lanes: 1));
    private readonly string _files = store.Table(Files);
    private readonly string _pieces = store.Table(Pieces);
    private readonly string _journal = store.Table(JournalSchema.Journal);
    private readonly string _kept = store.Sql.IsFalse("j.deleted");
    private Timer? _clock;

    /// <summary>Statements that make what is missing and leave what is there.</summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
    [
        // message: the sequence of the one that names it, 0 for none, -1 while it is not whole.
        $"""
        CREATE TABLE IF NOT EXISTS {store.Table(Files)}(
            id TEXT PRIMARY KEY, room TEXT NOT NULL, user_name TEXT NOT NULL, name TEXT NOT NULL, type TEXT NOT NULL, bytes BIGINT NOT NULL, at BIGINT NOT NULL, message BIGINT NOT NULL)
        """,
        $"CREATE INDEX IF NOT EXISTS {Files}_message ON {store.Table(Files)}(room, message)",
        $"CREATE INDEX IF NOT EXISTS {Files}_waiting ON {store.Table(Files)}(user_name) WHERE message <= 0",
        $"CREATE TABLE IF NOT EXISTS {store.Table(Pieces)}(file TEXT NOT NULL, part INTEGER NOT NULL, data {store.Sql.BlobType} NOT NULL, PRIMARY KEY(file, part))",
    ];

    public async Task<bool> BeginAsync(RoomFile file, string room, string user)
    {
        var waiting = await ReadAsync($"SELECT count(*) FROM {_files} WHERE user_name = @user AND message <= 0", row => row.GetInt64(0), ("user", user)).ConfigureAwait(false);
        if (waiting[0] >= WaitingMax) return false;
        await WriteAsync(
            $"INSERT INTO {_files}(id, room, user_name, name, type, bytes, at, message) VALUES(@id, @room, @user, @name, @type, @bytes, @at, -1)",
            ("id", file.Id), ("room", RoomJournal.IdOf(room)), ("user", user), ("name", file.Name), ("type", file.Type), ("bytes", file.Bytes), ("at", UnixMs(TimeSpan.Zero))).ConfigureAwait(false);
        return true;
    }

    public Task WriteAsync(string id, int piece, byte[] bytes) =>
        WriteAsync($"INSERT INTO {_pieces}(file, part, data) VALUES(@id, @part, @data)", ("id", id), ("part", piece), ("data", bytes));

    public Task FinishAsync(string id) => WriteAsync($"UPDATE {_files} SET message = 0 WHERE id = @id AND message = -1", ("id", id));

    public async Task DropAsync(string id)
    {
        await WriteAsync($"DELETE FROM {_files} WHERE id = @id", ("id", id)).ConfigureAwait(false);
        await _dropping.WaitAsync().ConfigureAwait(false);
        try
        {
            // A few at a time: SQLite writes over all that it deletes, and who speaks meanwhile waits for it.
            for (var left = await PiecesAsync(id).ConfigureAwait(false); left > 0; left -= PiecesAtOnce)
                await WriteAsync($"DELETE FROM {_pieces} WHERE file = @id AND part >= @from", ("id", id), ("from", left - PiecesAtOnce)).ConfigureAwait(false);
        }
        finally
        {
            _dropping.Release();
        }
    }

    public async Task<(RoomFile File, long Message)?> FindAsync(string room, string id) =>
        await ReadAsync(
            $"""
            SELECT id, name, type, bytes, f.message FROM {_files} f WHERE id = @id AND room = @room AND f.message > 0
            AND EXISTS (SELECT 1 FROM {_journal} j WHERE j.persistence_id = f.room AND j.sequence_number = f.message AND {_kept} AND j.created >= @oldest)
            """,
            row => (FileOf(row), row.GetInt64(4)),
            ("oldest", oldest?.Invoke() ?? 0), ("id", id), ("room", RoomJournal.IdOf(room))).ConfigureAwait(false) is [var found] ? found : null;

    public async Task<byte[]?> ReadAsync(string id, int piece) =>
        await ReadAsync($"SELECT data FROM {_pieces} WHERE file = @id AND part = @part", row => row.GetFieldValue<byte[]>(0), ("id", id), ("part", piece)).ConfigureAwait(false) is [var bytes] ? bytes : null;

    /// <summary>Those of these files that the user may say in the room now, in the order of their ids here.</summary>
    /// <exception cref="DbException">The store does not answer.</exception>
    public async Task<IReadOnlyList<RoomFile>> WaitingAsync(string room, string user, IReadOnlyList<string> ids)
    {
        var found = await _speaking.ReadAsync(
            new StoreStatement(
                $"SELECT id, name, type, bytes FROM {_files} WHERE id IN ({Names(ids.Count)}) AND room = @room AND user_name = @user AND message = 0 AND at > @since",
                [.. Values(ids), ("room", RoomJournal.IdOf(room)), ("user", user), ("since", UnixMs(Waiting - Margin))]),
            FileOf).ConfigureAwait(false);
        return [.. ids.Select(id => found.Find(f => f.Id == id)).OfType<RoomFile>()];
    }

    Task<IReadOnlyList<RoomFile>> IRoomFiles.WaitingAsync(string room, string user, IReadOnlyList<string> ids) =>
        HostException.OfStoreAsync(() => WaitingAsync(room, user, ids));

    /// <summary>With a message that names them.</summary>
    public StoreStatement Say(string room, long seq, IReadOnlyList<RoomFile> files) =>
        new($"UPDATE {_files} SET message = @seq WHERE id IN ({Names(files.Count)}) AND room = @room", [.. Values([.. files.Select(f => f.Id)]), ("seq", seq), ("room", RoomJournal.IdOf(room))]);

    /// <summary>With the end of the message that names them: nobody finds them any more. <see cref="Drop"/> is to follow.</summary>
    public StoreStatement Delete(string room, long seq) => new($"DELETE FROM {_files} WHERE room = @room AND message = @seq", ("room", RoomJournal.IdOf(room)), ("seq", seq));

    /// <summary>Removes their contents, in the background. What is left of them should the store or this node fail, <see cref="TidyAsync"/> finds.</summary>
    public void Drop(IReadOnlyList<RoomFile> files) => _ = QuietlyAsync(async () =>
    {
        foreach (var file in files) await DropAsync(file.Id).ConfigureAwait(false);
    });

    /// <summary>Removes what no message names any more, or has named within <see cref="Waiting"/>; how many files that were.</summary>
    /// <exception cref="HostException">The store does not answer.</exception>
    public async Task<int> TidyAsync()
    {
        var overdue = await ReadAsync(
            $"""
            SELECT f.id FROM {_files} f WHERE (f.message <= 0 AND f.at < @before)
            OR (f.message > 0 AND NOT EXISTS (SELECT 1 FROM {_journal} j WHERE j.persistence_id = f.room AND j.sequence_number = f.message AND {_kept}))
            UNION SELECT p.file FROM {_pieces} p WHERE NOT EXISTS (SELECT 1 FROM {_files} f WHERE f.id = p.file) LIMIT {OverdueMax}
            """, row => row.GetString(0), ("before", UnixMs(Waiting))).ConfigureAwait(false);
        foreach (var id in overdue) await DropAsync(id).ConfigureAwait(false);
        return overdue.Count;
    }

    /// <summary>The next of a user's whole files after an id, but for those of expired messages.</summary>
    /// <exception cref="HostException">The store does not answer.</exception>
    public Task<List<RoomFile>> OfUserAsync(string user, string after) => ReadAsync(
        $"""
        SELECT id, name, type, bytes FROM {_files} f WHERE user_name = @user AND id > @after AND (f.message = 0 OR EXISTS (
            SELECT 1 FROM {_journal} j WHERE j.persistence_id = f.room AND j.sequence_number = f.message AND {_kept} AND j.created >= @oldest))
        ORDER BY id LIMIT {OverdueMax}
        """,
        FileOf, ("user", user), ("after", after), ("oldest", oldest?.Invoke() ?? 0));

    /// <summary>Removes a user's files, and the contents of all files whose messages were deleted.</summary>
    /// <exception cref="HostException">The store does not answer.</exception>
    public async Task DropAllOfAsync(string user, CancellationToken stop)
    {
        await WriteAsync($"DELETE FROM {_files} WHERE user_name = @user", ("user", user)).ConfigureAwait(false);
        while (await TidyAsync().ConfigureAwait(false) == OverdueMax) stop.ThrowIfCancellationRequested();
    }

    /// <summary>Does so by itself from now on, until it is disposed. Several nodes may.</summary>
    public void KeepTidy() => _clock = new Timer(_ => _ = QuietlyAsync(TidyAsync), null, FirstTidying, TidyEvery);

    public void Dispose()
    {
        _clock?.Dispose();
        if (_writer.IsValueCreated) _writer.Value.Dispose();
    }

    private static async Task QuietlyAsync(Func<Task> tidy)
    {
        try { await tidy().ConfigureAwait(false); }
        catch (HostException) { } // The node says that the store is away; the next look finds the same.
    }

    private async Task<int> PiecesAsync(string id) => (await ReadAsync($"SELECT coalesce(max(part) + 1, 0) FROM {_pieces} WHERE file = @id", row => row.GetInt32(0), ("id", id)).ConfigureAwait(false))[0];

    private static RoomFile FileOf(DbDataReader row) => new(row.GetString(0), row.GetString(1), row.GetString(2), row.GetInt64(3));

    private static string Names(int count) => string.Join(", ", Enumerable.Range(0, count).Select(i => $"@id{i}"));

    private static IEnumerable<(string, object)> Values(IReadOnlyList<string> ids) => ids.Select((id, i) => ($"id{i}", (object)id));

    private static long UnixMs(TimeSpan ago) => (DateTimeOffset.UtcNow - ago).ToUnixTimeMilliseconds();

    private Task<List<T>> ReadAsync<T>(string sql, Func<DbDataReader, T> read, params (string Name, object Value)[] values) =>
        HostException.OfStoreAsync(() => _reader.ReadAsync(new StoreStatement(sql, values), read));

    private async Task WriteAsync(string sql, params (string Name, object Value)[] values)
    {
        using var limit = new CancellationTokenSource(Patience);
        var work = _writer.Value.WriteAsync(new StatementWork(sql, values, limit.Token));
        await HostException.OfStoreAsync(Done).ConfigureAwait(false);

        async Task<bool> Done()
        {
            await work.WaitAsync(limit.Token).ConfigureAwait(false);
            return true;
        }
    }
}
