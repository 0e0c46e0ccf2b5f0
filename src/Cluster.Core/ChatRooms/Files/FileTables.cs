using System.Collections.Concurrent;
using System.Data.Common;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>
/// Names, creates and accesses the database tables for files. It has its own connections, so that chat messages do not
/// wait while a file's pieces are transferred. Thread-safe.
/// </summary>
/// <remarks>Calls throw <see cref="CallFailedException"/> if the database fails.</remarks>
internal sealed class FileTables(StoreAddress store) : IDisposable
{
    public const string FilesName = "ac_file";
    public const string PiecesName = "ac_file_part";
    public const string ObjectsName = "ac_file_object";
    public const string MarkersName = "ac_file_marker";
    public const string OwnersName = "ac_file_owner";
    public const string HashesName = "ac_file_hash";
    public const string GivenUpName = "ac_file_given_up";

    /// <summary>The number of rows that <see cref="ReadPagedAsync"/> reads with one query.</summary>
    public const int PageSize = 1_000;

    private static readonly TimeSpan s_writeTimeout = TimeSpan.FromSeconds(10);

    private readonly StoreReader _reader = new(store, ConnectionPlan.PoolSize / 2);
    private readonly Lazy<IStoreWriter> _writer = new(() => IStoreWriter.For(store, lanes: 1));
    private readonly ConcurrentDictionary<string, bool> _tableExists = new();

    public StoreAddress Store => store;

    /// <summary>The table with a row for each upload.</summary>
    public string Files { get; } = store.Table(FilesName);

    /// <summary>The table with the content, in pieces, of each file that has no current object.</summary>
    public string Pieces { get; } = store.Table(PiecesName);

    /// <summary>
    /// The table with a row for each object in an external store. The row exists from before the object is written
    /// until after it is deleted.
    /// </summary>
    public string Objects { get; } = store.Table(ObjectsName);

    /// <summary>The table of the clusters that have written objects; see <see cref="FileOwners"/>.</summary>
    public string Owners { get; } = store.Table(OwnersName);

    /// <summary>
    /// The table with the <see cref="StoreMarker"/> of each store. It also holds the rows of
    /// <see cref="StoreAdoption"/> and <see cref="FileStoreLocations"/>.
    /// </summary>
    public string Markers { get; } = store.Table(MarkersName);

    /// <summary>
    /// The table with the SHA-256 and <see cref="PieceChecksums"/> of each file as it was uploaded. Files from before
    /// this table have no row.
    /// </summary>
    public string Hashes { get; } = store.Table(HashesName);

    /// <summary>The table of the files whose loss the operator has accepted.</summary>
    public string GivenUp { get; } = store.Table(GivenUpName);

    /// <summary>Returns the first migration, which creates the tables of files and pieces.</summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
                // The column "message" is the sequence number of the message that the file is attached to. It is 0 if
                // there is none, and -1 while the file is incomplete.
                $"""
                CREATE TABLE IF NOT EXISTS {store.Table(FilesName)}(
                    id TEXT PRIMARY KEY, room TEXT NOT NULL, user_name TEXT NOT NULL, name TEXT NOT NULL,
                    type TEXT NOT NULL, bytes BIGINT NOT NULL, at BIGINT NOT NULL, message BIGINT NOT NULL)
                """,
            $"CREATE INDEX IF NOT EXISTS {FilesName}_message ON {store.Table(FilesName)}(room, message)",
            $"CREATE INDEX IF NOT EXISTS {FilesName}_waiting ON {store.Table(FilesName)}(user_name) WHERE message <= 0",
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(PiecesName)}(
                    file TEXT NOT NULL, part INTEGER NOT NULL, data {store.Sql.BlobType} NOT NULL,
                    PRIMARY KEY(file, part))
                """,
        ];

    /// <summary>Returns the second migration, which creates the tables for external stores.</summary>
    public static IReadOnlyList<string> StatementsForStores(StoreAddress store) =>
        [
                // "state" is an ObjectState, "owner" the id of a row in the table of owners, and "at" the time at which
                // the object entered its state, in Unix milliseconds.
                $"""
                CREATE TABLE IF NOT EXISTS {store.Table(ObjectsName)}(
                    id TEXT PRIMARY KEY, file TEXT NOT NULL, store TEXT NOT NULL, state TEXT NOT NULL,
                    owner TEXT NOT NULL, at BIGINT NOT NULL)
                """,
            $"CREATE INDEX IF NOT EXISTS {ObjectsName}_file ON {store.Table(ObjectsName)}(file)",
            $"CREATE TABLE IF NOT EXISTS {store.Table(MarkersName)}(store TEXT PRIMARY KEY, marker TEXT NOT NULL)",
                // "origin" is the database's identity, "seal" a fingerprint of the cluster's secret, and "at" the time
                // of sealing; see FileOwners.
                $"""
                CREATE TABLE IF NOT EXISTS {store.Table(OwnersName)}(
                    id TEXT PRIMARY KEY, origin TEXT NOT NULL, seal TEXT NOT NULL, at BIGINT NOT NULL)
                """,
        ];

    /// <summary>Returns the third migration, which creates the table of hashes.</summary>
    public static IReadOnlyList<string> StatementsForHashes(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(HashesName)}(
                    file TEXT PRIMARY KEY, sha256 TEXT NOT NULL, checksums {store.Sql.BlobType} NOT NULL)
                """,
        ];

    /// <summary>Returns the fourth migration, which creates the table of given-up files.</summary>
    public static IReadOnlyList<string> StatementsForGivenUp(StoreAddress store) =>
        [$"CREATE TABLE IF NOT EXISTS {store.Table(GivenUpName)}(file TEXT PRIMARY KEY)"];

    /// <summary>
    /// Returns whether a table exists. The CLI also works on databases that no node of this release has migrated.
    /// </summary>
    public async Task<bool> TableExistsAsync(string table)
    {
        if (_tableExists.GetValueOrDefault(table))
            return true;
        var counts = await ReadAsync(store.Sql.CountNamed, row => row.GetInt64(0), ("name", table))
            .ConfigureAwait(false);
        return _tableExists[table] = counts is [> 0];
    }

    /// <summary>
    /// Returns the SQL condition that the row <c>f</c> of <see cref="Files"/> is in <see cref="GivenUp"/>.
    /// </summary>
    public async Task<string> GivenUpConditionAsync() =>
        await TableExistsAsync(GivenUp).ConfigureAwait(false)
            ? $"EXISTS (SELECT 1 FROM {GivenUp} g WHERE g.file = f.id)"
            : "FALSE";

    /// <summary>
    /// The SQL condition that the row <c>o</c> of <see cref="Objects"/> is the current content of a complete file.
    /// </summary>
    public string IsNeeded =>
        $"(o.state = {ObjectState.Current} "
        + $"AND EXISTS (SELECT 1 FROM {Files} f WHERE f.id = o.file AND f.message >= 0))";

    /// <summary>
    /// The SQL join of each row <c>f</c> of <see cref="Files"/> with its current object <c>o</c>, if any.
    /// </summary>
    public string FilesWithObjects =>
        $"{Files} f LEFT JOIN {Objects} o ON o.file = f.id AND o.state = {ObjectState.Current}";

    /// <summary>
    /// The SQL condition that a row of <see cref="FilesWithObjects"/> has neither an object nor a piece.
    /// </summary>
    public string HasNoContent => $"(o.id IS NULL AND NOT EXISTS (SELECT 1 FROM {Pieces} p WHERE p.file = f.id))";

    /// <summary>
    /// Returns the SQL condition that the time in a column lies at least <paramref name="age"/> in the past, by the
    /// database's clock.
    /// </summary>
    public string IsOlder(string column, TimeSpan age) =>
        $"{column} <= {store.Sql.NowMs} - {(long)age.TotalMilliseconds}";

    public Task<List<T>> ReadAsync<T>(
        string sql,
        Func<DbDataReader, T> read,
        params (string Name, object Value)[] values
    ) =>
        CallFailedException.OfStoreAsync(() =>
        {
            FaultPoints.Pass(FaultPoints.Sql, sql);
            return _reader.ReadAsync(new StoreStatement(sql, values), read);
        });

    /// <summary>
    /// Streams all rows of a query, page by page. The query's first column must be a unique text. The query must select
    /// only rows in which that column is greater than <c>@after</c>, a parameter that this method sets for each page.
    /// </summary>
    public async IAsyncEnumerable<T> ReadPagedAsync<T>(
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

    /// <summary>Runs the statements in one transaction. If the call fails, the transaction may still commit.</summary>
    public async Task WriteAsync(IReadOnlyList<StoreStatement> statements)
    {
        using var timeout = new CancellationTokenSource(s_writeTimeout);
        await CallFailedException
            .OfStoreAsync(async () =>
            {
                FaultPoints.Pass(FaultPoints.Sql, statements[0].Sql);
                await _writer
                    .Value.WriteAsync(new StatementWork(statements, timeout.Token))
                    .WaitAsync(timeout.Token)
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

/// <summary>The stored values of <c>ac_file_object.state</c>, as SQL literals.</summary>
internal static class ObjectState
{
    /// <summary>
    /// The object is being written, or was left by a crash. After a restore of the database, it may in fact be
    /// complete.
    /// </summary>
    public const string Pending = "'pending'";

    /// <summary>The object is the file's current content.</summary>
    public const string Current = "'current'";

    /// <summary>The file has been moved. Downloads that began before the move may still read this object.</summary>
    public const string Replaced = "'replaced'";
}
