using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>The tables of the search index. They are plain tables, so backups, restores and moves between databases carry them along.</summary>
/// <remarks>Other keys or another folding need new tables, so that no release reads segments that it did not define.</remarks>
internal sealed class IndexTables(StoreAddress store)
{
    /// <summary>The <c>rebuild_at</c> of a segment that is to be rebuilt now.</summary>
    public const int AtOnce = 1;

    /// <summary>The <c>rebuild_at</c> of a segment that is to be rebuilt when the running erasure has passed all rows.</summary>
    /// <remarks>It is text because a number would get the minus sign of the node's culture, which may not be SQL's.</remarks>
    public const string Held = "-1";

    /// <summary>One row: <c>version</c> fences writers, and <c>seen</c> is the position up to which edits and deletions are noted.</summary>
    public string State { get; private init; } = store.Table("ac_search2_state");

    /// <summary>A segment that is not <c>live</c> is being written, or was replaced.</summary>
    public string Segments { get; private init; } = store.Table("ac_search2_segment");

    public string Parts { get; private init; } = store.Table("ac_search2_part");

    /// <summary>The positions of messages that were edited since their segment was built.</summary>
    public string Edits { get; private init; } = store.Table("ac_search2_edit");

    public IReadOnlyList<string> Statements =>
        [
            $"CREATE TABLE IF NOT EXISTS {State}(one INTEGER PRIMARY KEY CHECK (one = 1), version BIGINT NOT NULL, seen BIGINT NOT NULL)",
            $"INSERT INTO {State} VALUES(1, 0, 0) ON CONFLICT DO NOTHING",
            $"""
                CREATE TABLE IF NOT EXISTS {Segments}(
                    id BIGINT PRIMARY KEY, live INTEGER NOT NULL, after_position BIGINT NOT NULL, last_position BIGINT NOT NULL, parts INTEGER NOT NULL,
                    messages BIGINT NOT NULL, oldest BIGINT NOT NULL, newest BIGINT NOT NULL, is_full INTEGER NOT NULL, rebuild_at BIGINT NOT NULL)
                """,
            $"CREATE TABLE IF NOT EXISTS {Parts}(id {store.Sql.BigIntType} PRIMARY KEY, data {store.Sql.BlobType} NOT NULL)",
            $"CREATE TABLE IF NOT EXISTS {Edits}(position {store.Sql.BigIntType} PRIMARY KEY)",
        ];

    /// <summary>The live segments, the oldest first.</summary>
    public Task<List<Segment>> LiveAsync(StoreReader reader) =>
        reader.ReadAsync(
            new StoreStatement(
                $"""
                SELECT id, after_position, last_position, parts, messages, oldest, newest, is_full, rebuild_at BETWEEN 1 AND {store.Sql.NowMs}
                FROM {Segments} WHERE live = 1 ORDER BY after_position
                """
            ),
            row => new Segment(row.GetInt64(0), row.GetInt64(1), row.GetInt64(2))
            {
                Parts = row.GetInt32(3),
                Messages = row.GetInt64(4),
                Oldest = row.GetInt64(5),
                Newest = row.GetInt64(6),
                IsFull = row.GetInt32(7) == 1,
                IsDue = row.GetBoolean(8),
            }
        );

    /// <summary>Marks the segments of a range in both indexes, and what replaces them.</summary>
    /// <remarks>Beyond an index it fences off a segment that is being built.</remarks>
    public StoreStatement[] Hold(long first, long last) =>
        [
            .. Both.SelectMany(index =>
                (StoreStatement[])
                    [
                        new(
                            $"""
                            UPDATE {index.State} SET version = version +
                                CASE WHEN @last > (SELECT coalesce(max(last_position), 0) FROM {index.Segments} WHERE live = 1) THEN 1 ELSE 0 END
                            """,
                            ("last", last)
                        ),
                        new(
                            $"UPDATE {index.Segments} SET rebuild_at = {Held} WHERE last_position >= @first AND after_position < @last",
                            ("first", first),
                            ("last", last)
                        ),
                    ]
            ),
        ];

    /// <summary>Has the marked segments rebuilt now, and fences off one that is being built from the rows as they were.</summary>
    public StoreStatement[] Release =>
        [
            .. Both.SelectMany(index =>
                (StoreStatement[])
                    [
                        new($"UPDATE {index.State} SET version = version + 1"),
                        new($"UPDATE {index.Segments} SET rebuild_at = {AtOnce} WHERE rebuild_at = {Held}"),
                    ]
            ),
        ];

    /// <summary>Counts the segments of both indexes that <see cref="Release"/> has marked and that are still stored.</summary>
    public string CountOutdated =>
        $"SELECT {string.Join(" + ", Both.Select(index => $"(SELECT count(*) FROM {index.Segments} WHERE rebuild_at = {AtOnce})"))}";

    private IndexTables[] Both => [new(store), Former(store)];

    /// <summary>The index of 0.2.1, which folds text differently. Only its nodes read and build it.</summary>
    public static IndexTables Former(StoreAddress store) =>
        new(store)
        {
            State = store.Table("ac_search_state"),
            Segments = store.Table("ac_search_segment"),
            Parts = store.Table("ac_search_part"),
            Edits = store.Table("ac_search_edit"),
        };
}
