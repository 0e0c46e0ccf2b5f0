using System.Data.Common;
using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>
/// The queries of an actor's recovery: its snapshot, its highest sequence number and its events. The second also
/// brings the events if there are few, which saves the third. Concurrent recoveries share each query. Thread-safe.
/// </summary>
internal sealed class RecoveryQueries
{
    /// <summary>The maximum number of one actor's events that a query returns.</summary>
    public const int PageSize = 1_000;

    /// <summary>The maximum number of events that are read with the highest sequence number.</summary>
    private const int ShortTailMax = 16;

    /// <summary>
    /// The short tail that this thread is passing to Akka.Persistence, which begins the replay before it returns. If it
    /// ever does not, the replay only needs another query.
    /// </summary>
    [ThreadStatic]
    private static (RecoveryQueries Owner, string Id, List<PersistedRow>? Rows) s_tail;

    private readonly JournalStore _journal;
    private readonly StoreReader _reader;
    private readonly QueryBatcher<List<PersistedRow>?> _snapshots;
    private readonly QueryBatcher<List<PersistedRow>?> _tails;
    private readonly QueryBatcher<List<PersistedRow>?> _events;

    public RecoveryQueries(JournalStore journal)
    {
        _journal = journal;
        _reader = new StoreReader(journal.Address);
        _snapshots = new(Query(SnapshotsSql(journal.Address), RowsAsync));
        _tails = new(Query(TailsSql(journal.Address), RowsAsync));
        // In a key of the events query, Number1 is the first sequence number, and Number2 the size of the page.
        _events = new(Query(EventsSql(journal.Address), RowsAsync), rowsOf: key => key.Number2);
    }

    /// <summary>Returns a list with the newest snapshot within both bounds; null if there is none.</summary>
    public Task<List<PersistedRow>?> SnapshotAsync(
        string id,
        long seqMax,
        DateTime createdMax,
        CancellationToken cancel
    ) => _snapshots.ReadAsync(new QueryKey(id, seqMax, createdMax.Ticks), cancel);

    /// <summary>
    /// Returns the highest sequence number, counting deleted events; 0 if there is none above <paramref name="after"/>.
    /// </summary>
    public Task<long> HighestAsync(string id, long after, CancellationToken cancel)
    {
        var highest = new TaskCompletionSource<long>();
        _ = ReadAsync();
        return highest.Task;

        async Task ReadAsync()
        {
            try
            {
                var rows = await _tails.ReadAsync(new QueryKey(id, after), cancel).ConfigureAwait(false);
                s_tail = (this, id, rows);
                highest.SetResult(rows?[^1].Seq ?? 0);
                s_tail = default;
            }
            catch (Exception cause)
            {
                highest.SetException(cause);
            }
        }
    }

    /// <summary>
    /// Returns a page of events in order, including deleted ones; null if there is none from <paramref name="from"/>
    /// on. The page begins at the first event that exists, and spans <paramref name="count"/> sequence numbers, at most
    /// <see cref="PageSize"/>.
    /// </summary>
    public Task<List<PersistedRow>?> EventsAsync(string id, long from, long count) =>
        s_tail.Owner == this && s_tail.Id == id && s_tail.Rows?[0].Seq == from && s_tail.Rows.Count <= count
            ? Task.FromResult<List<PersistedRow>?>(s_tail.Rows)
            : _events.ReadAsync(new QueryKey(id, from, Math.Min(count, PageSize)), CancellationToken.None);

    /// <summary>
    /// Creates a batcher for highest sequence numbers alone. It does not wait for the tables to exist.
    /// </summary>
    public static QueryBatcher<long> HighestOf(StoreAddress store, StoreReader reader)
    {
        var sql = HighestSql(store);
        return new(keys => reader.RunAsync(LookupOf(store, sql, keys), rows => NumbersAsync(rows, keys.Count)));
    }

    private static StoreStatement LookupOf(StoreAddress store, string sql, IReadOnlyList<QueryKey> keys) =>
        new(sql, store.Sql.Keys(keys)) { IsLookup = true };

    private static string SnapshotsSql(StoreAddress store)
    {
        var table = store.Table(JournalSchema.Snapshots);
        var newest = $"""
            s.persistence_id = k.id AND s.sequence_number = (
                SELECT sequence_number FROM {table}
                WHERE persistence_id = k.id AND sequence_number <= k.number1 AND created <= k.number2
                ORDER BY sequence_number DESC LIMIT 1)
            """;
        return $"""
            SELECT k.slot, s.sequence_number, s.created, s.serializer_id, s.manifest, s.snapshot, FALSE
            FROM {store.Sql.KeyRows} k {store.Sql.LookUp(table, "s", newest)}
            """;
    }

    private static string HighestSql(StoreAddress store) =>
        $"""
            SELECT k.slot, (
                SELECT sequence_number FROM {store.Table(JournalSchema.Journal)}
                WHERE persistence_id = k.id AND sequence_number > k.number1
                ORDER BY sequence_number DESC LIMIT 1)
            FROM {store.Sql.KeyRows} k
            """;

    private static string EventsSql(StoreAddress store)
    {
        var table = store.Table(JournalSchema.Journal);
        // SQLite has no lateral join, and so no LIMIT for each key. A page is therefore a range of sequence numbers: it
        // begins at the first event from number1 on, and spans number2 numbers.
        var page = $"""
            j.persistence_id = k.id AND j.sequence_number >= k.number1 AND j.sequence_number < k.number2 + (
                SELECT sequence_number FROM {table}
                WHERE persistence_id = k.id AND sequence_number >= k.number1
                ORDER BY sequence_number LIMIT 1)
            """;
        return RowsSql(store, page);
    }

    /// <summary>Selects the events after <c>number1</c> if they are few, and otherwise only the newest.</summary>
    private static string TailsSql(StoreAddress store) =>
        RowsSql(
            store,
            $"""
            j.persistence_id = k.id AND j.sequence_number > (
                SELECT CASE WHEN sequence_number - {ShortTailMax} > k.number1
                    THEN sequence_number - 1 ELSE k.number1 END
                FROM {store.Table(JournalSchema.Journal)} WHERE persistence_id = k.id
                ORDER BY sequence_number DESC LIMIT 1)
            """
        );

    private static string RowsSql(StoreAddress store, string condition) =>
        $"""
            SELECT k.slot, j.sequence_number, j.created, j.identifier, j.manifest, j.message, j.deleted
            FROM {store.Sql.KeyRows} k {store.Sql.LookUp(store.Table(JournalSchema.Journal), "j", condition)}
            """;

    private static async Task<long[]> NumbersAsync(DbDataReader reader, int keys)
    {
        var numbers = new long[keys];
        while (await reader.ReadAsync().ConfigureAwait(false))
            numbers[reader.GetInt64(0)] = reader.IsDBNull(1) ? 0 : reader.GetInt64(1);
        return numbers;
    }

    private static async Task<List<PersistedRow>?[]> RowsAsync(DbDataReader reader, int keys)
    {
        var rows = new List<PersistedRow>?[keys];
        while (await reader.ReadAsync().ConfigureAwait(false))
            (rows[reader.GetInt64(0)] ??= []).Add(RowOf(reader));
        foreach (var ofKey in rows)
            ofKey?.Sort(static (a, b) => a.Seq.CompareTo(b.Seq));
        return rows;
    }

    private static PersistedRow RowOf(DbDataReader reader) =>
        new(
            Seq: reader.GetInt64(1),
            Created: reader.GetInt64(2),
            Serializer: reader.IsDBNull(3) ? null : (int)reader.GetInt64(3),
            Manifest: reader.GetValue(4) as string ?? "",
            Bytes: reader.GetFieldValue<byte[]>(5),
            IsDeleted: reader.GetBoolean(6)
        );

    private Func<IReadOnlyList<QueryKey>, Task<T[]>> Query<T>(string sql, Func<DbDataReader, int, Task<T[]>> read) =>
        async keys =>
        {
            await _journal.TablesReady.ConfigureAwait(false);
            return await _reader
                .RunAsync(LookupOf(_journal.Address, sql, keys), reader => read(reader, keys.Count))
                .ConfigureAwait(false);
        };
}
