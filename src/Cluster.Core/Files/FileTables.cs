using System.Collections.Concurrent;
using System.Data.Common;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>The tables of files, and their own connections, so that messages do not wait for a file's pieces. Thread-safe.</summary>
/// <remarks>Calls throw <see cref="HostException"/> if the database fails.</remarks>
internal sealed class FileTables(StoreAddress store) : IDisposable
{
    public const string FilesName = "ac_file";
    public const string PiecesName = "ac_file_part";
    public const string ObjectsName = "ac_file_object";
    public const string MarkersName = "ac_file_marker";
    public const string OwnersName = "ac_file_owner";
    public const string HashesName = "ac_file_hash";
    public const string GivenUpName = "ac_file_given_up";

    /// <summary>How many rows a list has at most.</summary>
    public const int PageSize = 1_000;

    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(10);

    private readonly StoreReader _reader = new(store, PostgresSources.PoolSize / 2);
    private readonly Lazy<IStoreWriter> _writer = new(() => IStoreWriter.For(store, lanes: 1));
    private readonly ConcurrentDictionary<string, bool> _found = new();

    public StoreAddress Store => store;

    /// <summary>A row for each upload.</summary>
    public string Files { get; } = store.Table(FilesName);

    /// <summary>The content of each file that has no current object.</summary>
    public string Pieces { get; } = store.Table(PiecesName);

    /// <summary>A row for each object in another store, from before it is written until it is deleted.</summary>
    public string Objects { get; } = store.Table(ObjectsName);

    /// <inheritdoc cref="FileOwners" />
    public string Owners { get; } = store.Table(OwnersName);

    /// <summary>The <see cref="StoreMarker"/> of each store.</summary>
    public string Markers { get; } = store.Table(MarkersName);

    /// <summary>The SHA-256 and <see cref="PieceChecksums"/> of each file as it was uploaded. Nodes before 0.4.0 store none.</summary>
    public string Hashes { get; } = store.Table(HashesName);

    /// <summary>The files whose loss the operator has accepted.</summary>
    public string GivenUp { get; } = store.Table(GivenUpName);

    /// <summary>The first migration.</summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
                // message: the sequence number of the message that has it; 0 for none, -1 while it is not whole.
                $"""
                CREATE TABLE IF NOT EXISTS {store.Table(FilesName)}(
                    id TEXT PRIMARY KEY, room TEXT NOT NULL, user_name TEXT NOT NULL, name TEXT NOT NULL, type TEXT NOT NULL,
                    bytes BIGINT NOT NULL, at BIGINT NOT NULL, message BIGINT NOT NULL)
                """,
            $"CREATE INDEX IF NOT EXISTS {FilesName}_message ON {store.Table(FilesName)}(room, message)",
            $"CREATE INDEX IF NOT EXISTS {FilesName}_waiting ON {store.Table(FilesName)}(user_name) WHERE message <= 0",
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(PiecesName)}(
                    file TEXT NOT NULL, part INTEGER NOT NULL, data {store.Sql.BlobType} NOT NULL, PRIMARY KEY(file, part))
                """,
        ];

    /// <summary>The second migration.</summary>
    public static IReadOnlyList<string> ForStores(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(ObjectsName)}(
                    id TEXT PRIMARY KEY, file TEXT NOT NULL, store TEXT NOT NULL, state TEXT NOT NULL, owner TEXT NOT NULL, at BIGINT NOT NULL)
                """,
            $"CREATE INDEX IF NOT EXISTS {ObjectsName}_file ON {store.Table(ObjectsName)}(file)",
            $"CREATE TABLE IF NOT EXISTS {store.Table(MarkersName)}(store TEXT PRIMARY KEY, marker TEXT NOT NULL)",
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(OwnersName)}(
                    id TEXT PRIMARY KEY, origin TEXT NOT NULL, seal TEXT NOT NULL, at BIGINT NOT NULL)
                """,
        ];

    /// <summary>The third migration.</summary>
    public static IReadOnlyList<string> ForHashes(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(HashesName)}(
                    file TEXT PRIMARY KEY, sha256 TEXT NOT NULL, checksums {store.Sql.BlobType} NOT NULL)
                """,
        ];

    /// <summary>The fourth migration.</summary>
    public static IReadOnlyList<string> ForGivenUp(StoreAddress store) =>
        [$"CREATE TABLE IF NOT EXISTS {store.Table(GivenUpName)}(file TEXT PRIMARY KEY)"];

    /// <summary>The tool also works on a database that no node of this release has migrated.</summary>
    public async Task<bool> HasAsync(string table) =>
        _found.GetValueOrDefault(table)
        || (
            _found[table] =
                await ReadAsync(store.Sql.CountNamed, row => row.GetInt64(0), ("name", table)).ConfigureAwait(false)
                    is [> 0]
        );

    /// <summary>The condition that the row <c>f</c> of <see cref="Files"/> is among <see cref="GivenUp"/>.</summary>
    public async Task<string> IsGivenUpAsync() =>
        await HasAsync(GivenUp).ConfigureAwait(false)
            ? $"EXISTS (SELECT 1 FROM {GivenUp} g WHERE g.file = f.id)"
            : "FALSE";

    /// <summary>The condition that the row <c>o</c> of <see cref="Objects"/> is the content of a whole file.</summary>
    public string IsNeeded =>
        $"(o.state = {ObjectState.Current} AND EXISTS (SELECT 1 FROM {Files} f WHERE f.id = o.file AND f.message >= 0))";

    /// <summary>The rows <c>f</c> of <see cref="Files"/>, each with its current object <c>o</c> if it has one.</summary>
    public string FilesWithObjects =>
        $"{Files} f LEFT JOIN {Objects} o ON o.file = f.id AND o.state = {ObjectState.Current}";

    /// <summary>The condition that a row of <see cref="FilesWithObjects"/> has neither an object nor a piece.</summary>
    public string HasNoContent => $"(o.id IS NULL AND NOT EXISTS (SELECT 1 FROM {Pieces} p WHERE p.file = f.id))";

    /// <summary>The condition that a time column, by the database's clock, is older.</summary>
    public string IsOlder(string column, TimeSpan age) =>
        $"{column} <= {store.Sql.NowMs} - {(long)age.TotalMilliseconds}";

    public Task<List<T>> ReadAsync<T>(
        string sql,
        Func<DbDataReader, T> read,
        params (string Name, object Value)[] values
    ) =>
        HostException.OfStoreAsync(() =>
        {
            FaultPoints.Pass(FaultPoints.Sql, sql);
            return _reader.ReadAsync(new StoreStatement(sql, values), read);
        });

    /// <summary>All rows of a query that takes <c>@after</c>, and whose first column is the unique text by which it is ordered.</summary>
    public async IAsyncEnumerable<T> EachAsync<T>(
        string sql,
        Func<DbDataReader, T> read,
        params (string Name, object Value)[] values
    )
    {
        for (var after = ""; ; )
        {
            var page = await ReadAsync(
                    $"{sql} ORDER BY 1 LIMIT {PageSize}",
                    row => (Key: row.GetString(0), Value: read(row)),
                    [.. values, ("after", after)]
                )
                .ConfigureAwait(false);
            foreach (var row in page)
                yield return row.Value;
            if (page.Count < PageSize)
                yield break;
            after = page[^1].Key;
        }
    }

    public Task WriteAsync(string sql, params (string Name, object Value)[] values) =>
        WriteAsync([new StoreStatement(sql, values)]);

    /// <summary>In one commit, which may still happen after a failure.</summary>
    public async Task WriteAsync(IReadOnlyList<StoreStatement> statements)
    {
        using var limit = new CancellationTokenSource(s_patience);
        await HostException
            .OfStoreAsync(async () =>
            {
                FaultPoints.Pass(FaultPoints.Sql, statements[0].Sql);
                await _writer
                    .Value.WriteAsync(new StatementWork(statements, limit.Token))
                    .WaitAsync(limit.Token)
                    .ConfigureAwait(false);
                FaultPoints.Pass(FaultPoints.Sql, $"after {statements[0].Sql}");
                return true;
            })
            .ConfigureAwait(false);
    }

    public void Dispose()
    {
        if (_writer.IsValueCreated)
            _writer.Value.Dispose();
    }
}

/// <summary>The stored values of <c>ac_file_object.state</c>, as SQL.</summary>
internal static class ObjectState
{
    /// <summary>Being written, or left by a crash. After a restore of the database, it may be whole.</summary>
    public const string Pending = "'pending'";

    /// <summary>The file's content.</summary>
    public const string Current = "'current'";

    /// <summary>The file has moved. Downloads that began before may still read it.</summary>
    public const string Replaced = "'replaced'";
}
