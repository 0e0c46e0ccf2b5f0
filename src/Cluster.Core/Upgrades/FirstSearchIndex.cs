using ActorCluster.Search;
using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

/// <summary>The search index of release 0.2.1, which folded text differently.</summary>
/// <remarks>
/// Nodes of 0.5.0 still read and write its tables, and <c>ac_search2_erasure</c>. So they are created and emptied, and
/// can be dropped once no such node can run beside this release.
/// </remarks>
internal static class FirstSearchIndex
{
    public static IReadOnlyList<string> Create(StoreAddress store) => Tables(store).Statements;

    /// <summary>
    /// Empties it, because it would keep traces of texts that are deleted later. An erasure by 0.2.1 did not update the
    /// present index. Releases up to 0.5.0 made up for that afterwards, and noted in <c>ac_search2_erasure</c> how far
    /// they had come. If an erasure is beyond that, all segments are rebuilt.
    /// </summary>
    public static IEnumerable<string> Retire(StoreAddress store)
    {
        var first = Tables(store);
        var checkedUpTo = store.Table("ac_search2_erasure");
        return
        [
            .. ((string[])[first.Parts, first.Segments, first.Edits]).Select(table => $"DELETE FROM {table}"),
            $"CREATE TABLE IF NOT EXISTS {checkedUpTo}(one INTEGER PRIMARY KEY CHECK (one = 1), at BIGINT NOT NULL)",
            $"INSERT INTO {checkedUpTo}(one, at) VALUES(1, 0) ON CONFLICT DO NOTHING",
            $"""
                UPDATE {new IndexTables(store).Segments} SET rebuild_at = {IndexTables.RebuildNow}
                WHERE EXISTS (SELECT 1 FROM {store.Table(
                    "ac_erasure"
                )} e, {checkedUpTo} c WHERE e.done = 1 AND e.at > c.at)
                """,
        ];
    }

    private static IndexTables Tables(StoreAddress store) =>
        new(store, new("ac_search_state", "ac_search_segment", "ac_search_part", "ac_search_edit"));
}
