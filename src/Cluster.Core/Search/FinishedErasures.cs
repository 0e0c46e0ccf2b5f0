using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>Finds the index segments that still list messages of a user whose erasure has finished.</summary>
/// <remarks>
/// This is needed for clusters with nodes of release 0.2.1, which has its own, older index. When such a node erases a
/// user, it flags only segments of that older index for rebuilding, and it rewrites some messages without writing an
/// event that the indexer would notice. If it continues an erasure that a node of a newer release began, it also does
/// not release the segments that the other node has put on hold (see <see cref="IndexTables.OnHold"/>).
/// </remarks>
internal sealed class FinishedErasures(StoreAddress store, StoreReader reader)
{
    private const int ErasuresPerStep = 16;
    private const int SegmentsPerQuery = 256;

    private readonly IndexTables _tables = new(store);
    private readonly string _erasures = store.Table("ac_erasure");

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
                // "at" is the request time of the newest erasure that has been checked. "one" restricts the table to a
                // single row.
                $"""
                CREATE TABLE IF NOT EXISTS {ProgressTable(store)}(
                    one INTEGER PRIMARY KEY CHECK (one = 1), at BIGINT NOT NULL)
                """,
            $"INSERT INTO {ProgressTable(store)} VALUES(1, 0) ON CONFLICT DO NOTHING",
        ];

    /// <summary>
    /// Returns the statements that flag the segments with messages of newly erased users for rebuilding, and that
    /// record those erasures as checked. Returns none if no erasure has finished since the last check.
    /// </summary>
    public async Task<List<StoreStatement>> RebuildStatementsAsync(List<Segment> segments)
    {
        var finished = await reader
            .ReadAsync(
                new StoreStatement(
                    $"""
                    SELECT user_name, at FROM {_erasures} WHERE at IN (
                        SELECT at FROM {_erasures}
                        WHERE at > (SELECT at FROM {ProgressTable(store)})
                        AND at < (SELECT coalesce(min(at), {long.MaxValue}) FROM {_erasures} WHERE done = 0)
                        ORDER BY at LIMIT {ErasuresPerStep})
                    """
                ),
                row => (User: row.GetString(0), At: row.GetInt64(1))
            )
            .ConfigureAwait(false);
        if (finished.Count == 0)
            return [];

        HashSet<long> ids = [];
        foreach (var (user, _) in finished)
        {
            foreach (var batch in segments.Chunk(SegmentsPerQuery))
                ids.UnionWith(await FindSegmentsWithKeyAsync(batch, SearchKeys.OfAuthor(user)).ConfigureAwait(false));
        }

        var flagForRebuild = $"UPDATE {_tables.Segments} SET rebuild_at = {IndexTables.RebuildNow}";
        return
        [
            .. ids.Select(id => new StoreStatement($"{flagForRebuild} WHERE id = @id", ("id", id))),
            new($"{flagForRebuild} WHERE rebuild_at = {IndexTables.OnHold}"),
            new($"UPDATE {ProgressTable(store)} SET at = @at", ("at", finished.Max(erasure => erasure.At))),
        ];
    }

    /// <summary>
    /// Returns the name of a table with one row. Erasures that were requested up to its <c>at</c> have been checked.
    /// </summary>
    private static string ProgressTable(StoreAddress store) => store.Table("ac_search2_erasure");

    /// <summary>Returns the ids of the segments that contain a key.</summary>
    private async Task<IEnumerable<long>> FindSegmentsWithKeyAsync(Segment[] segments, uint key)
    {
        var byRow = segments.ToDictionary(segment => segment.RowOf(Segment.PartOf(key, segment.Parts)));
        var parts = await reader
            .ReadAsync(
                new StoreStatement(
                    $"SELECT id, data FROM {_tables.Parts} WHERE id IN ({string.Join(',', byRow.Keys)})"
                ),
                row => (Row: row.GetInt64(0), HasKey: !Postings.Find(row.GetFieldValue<byte[]>(1), key).IsEmpty)
            )
            .ConfigureAwait(false);
        return parts.Where(part => part.HasKey).Select(part => byRow[part.Row].Id);
    }
}
