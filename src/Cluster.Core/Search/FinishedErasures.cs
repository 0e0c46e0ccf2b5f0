using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>Finds the segments that still list messages of an erased user.</summary>
/// <remarks>
/// A node of 0.2.1 marks only its own index when it erases a user, and it rewrites some messages without an event.
/// If it takes over an erasure from a newer node, it does not release the segments which that node has held.
/// </remarks>
internal sealed class FinishedErasures(StoreAddress store, StoreReader reader)
{
    private const int ErasuresAtOnce = 16;
    private const int SegmentsAtOnce = 256;

    private readonly IndexTables _tables = new(store);
    private readonly string _erasures = store.Table("ac_erasure");

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"CREATE TABLE IF NOT EXISTS {Checked(store)}(one INTEGER PRIMARY KEY CHECK (one = 1), at BIGINT NOT NULL)",
            $"INSERT INTO {Checked(store)} VALUES(1, 0) ON CONFLICT DO NOTHING",
        ];

    /// <summary>Statements that have such segments rebuilt; none if no erasure has finished since the last ones ran.</summary>
    public async Task<List<StoreStatement>> MarksAsync(List<Segment> segments)
    {
        var finished = await reader
            .ReadAsync(
                new StoreStatement(
                    $"""
                    SELECT user_name, at FROM {_erasures} WHERE at IN (
                        SELECT at FROM {_erasures}
                        WHERE at > (SELECT at FROM {Checked(store)})
                        AND at < (SELECT coalesce(min(at), {long.MaxValue}) FROM {_erasures} WHERE done = 0)
                        ORDER BY at LIMIT {ErasuresAtOnce})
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
            foreach (var some in segments.Chunk(SegmentsAtOnce))
                ids.UnionWith(await ListingAsync(some, SearchKeys.OfAuthor(user)).ConfigureAwait(false));
        }

        var mark = $"UPDATE {_tables.Segments} SET rebuild_at = {IndexTables.AtOnce}";
        return
        [
            .. ids.Select(id => new StoreStatement($"{mark} WHERE id = @id", ("id", id))),
            new($"{mark} WHERE rebuild_at = {IndexTables.Held}"),
            new($"UPDATE {Checked(store)} SET at = @at", ("at", finished.Max(erasure => erasure.At))),
        ];
    }

    /// <summary>One row: erasures that were requested up to <c>at</c> have been checked.</summary>
    private static string Checked(StoreAddress store) => store.Table("ac_search2_erasure");

    private async Task<IEnumerable<long>> ListingAsync(Segment[] segments, uint key)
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
