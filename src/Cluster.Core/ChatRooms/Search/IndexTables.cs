using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>
/// Names and creates the tables of the search index. They are plain tables, so backups, restores and moves between
/// databases include them.
/// </summary>
/// <remarks>
/// A change to <see cref="SearchKeys"/> or <see cref="TextFold"/> needs new tables, so that no release reads segments
/// in a format that it does not know. Further keys of a message are no such change.
/// </remarks>
internal sealed class IndexTables(StoreAddress store, IndexNames names)
{
    public IndexTables(StoreAddress store)
        : this(store, new("ac_search2_state", "ac_search2_segment", "ac_search2_part", "ac_search2_edit")) { }

    /// <summary>
    /// The <c>rebuild_at</c> value of a segment that must be rebuilt immediately. That column is the Unix time in
    /// milliseconds at which a rebuild is due, or 0 for none.
    /// </summary>
    public const int RebuildNow = 1;

    /// <summary>
    /// The <c>rebuild_at</c> value of a segment that is on hold. A user's erasure puts the segments with that user's
    /// messages on hold, and has them rebuilt only after it has processed the whole journal, so that each is rebuilt
    /// once.
    /// </summary>
    /// <remarks>
    /// It is a string because a number would be formatted with the minus sign of the node's culture, which may not be
    /// valid SQL.
    /// </remarks>
    public const string OnHold = "-1";

    /// <summary>
    /// A table with one row. Its <c>version</c> fences concurrent writers, and <c>seen</c> is the journal position up
    /// to which edits and deletions have been recorded.
    /// </summary>
    public string State { get; } = store.Table(names.State);

    /// <summary>
    /// The table of segments. A segment that is not <c>live</c> is still being written, or was replaced.
    /// </summary>
    public string Segments { get; } = store.Table(names.Segments);

    /// <summary>The table with the segments' parts, which hold the <see cref="Postings"/>.</summary>
    public string Parts { get; } = store.Table(names.Parts);

    /// <summary>The table with the positions of messages that were edited since their segment was built.</summary>
    public string Edits { get; } = store.Table(names.Edits);

    public IReadOnlyList<string> Statements =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {State}(
                    one INTEGER PRIMARY KEY CHECK (one = 1), version BIGINT NOT NULL, seen BIGINT NOT NULL)
                """,
            $"INSERT INTO {State}(one, version, seen) VALUES(1, 0, 0) ON CONFLICT DO NOTHING",
                // The columns hold the properties of Segment. "parts" and "messages" are counts, and "oldest" and
                // "newest" are times of messages in Unix milliseconds.
                $"""
                CREATE TABLE IF NOT EXISTS {Segments}(
                    id BIGINT PRIMARY KEY, live INTEGER NOT NULL, after_position BIGINT NOT NULL,
                    last_position BIGINT NOT NULL, parts INTEGER NOT NULL, messages BIGINT NOT NULL,
                    oldest BIGINT NOT NULL, newest BIGINT NOT NULL, is_full INTEGER NOT NULL,
                    rebuild_at BIGINT NOT NULL)
                """,
                // "id" combines the segment's id and the part's number; see Segment.RowOf.
                $"""
                CREATE TABLE IF NOT EXISTS {Parts}(
                    id {store.Sql.BigIntType} PRIMARY KEY, data {store.Sql.BlobType} NOT NULL)
                """,
            $"CREATE TABLE IF NOT EXISTS {Edits}(position {store.Sql.BigIntType} PRIMARY KEY)",
        ];

    /// <summary>Reads the live segments, the oldest first.</summary>
    public Task<List<Segment>> ReadLiveSegmentsAsync(StoreReader reader) =>
        ReadSegmentsAsync(reader, "ORDER BY after_position");

    /// <summary>Reads the live segments that may have a query's messages below a position, the newest first.</summary>
    public Task<List<Segment>> ReadSegmentsBelowAsync(StoreReader reader, long before, MessageQuery query, int limit) =>
        ReadSegmentsAsync(
            reader,
            """
            AND after_position + 1 < @before AND newest >= @since AND oldest < @until
            ORDER BY after_position DESC LIMIT @limit
            """,
            ("before", before),
            ("since", query.Since),
            ("until", query.Until),
            ("limit", limit)
        );

    /// <summary>Reads the last journal position that the index covers; 0 for none.</summary>
    public async Task<long> ReadEndAsync(StoreReader reader) =>
        (
            await reader
                .ReadAsync(new($"SELECT {End}") { IsLookup = true }, row => row.GetInt64(0))
                .ConfigureAwait(false)
        )[0];

    private Task<List<Segment>> ReadSegmentsAsync(StoreReader reader, string rest, params (string, object)[] values) =>
        reader.ReadAsync(
            new StoreStatement(
                $"""
                SELECT id, after_position, last_position, parts, messages, oldest, newest, is_full,
                    rebuild_at BETWEEN 1 AND {store.Sql.NowMs}
                FROM {Segments} WHERE live = 1 {rest}
                """,
                values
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

    private string End => $"(SELECT coalesce(max(last_position), 0) FROM {Segments} WHERE live = 1)";

    /// <summary>
    /// Returns the statements that put the segments of a range of journal positions on hold. Segments that replace them
    /// inherit the hold.
    /// </summary>
    /// <remarks>
    /// If the range includes positions that the index does not cover yet, the indexer may be building a segment for
    /// them from rows that it read before the erasure changed them. The index's version is therefore raised, which
    /// makes the commit of such a segment fail.
    /// </remarks>
    public StoreStatement[] Hold(long first, long last) =>
        [
            new(
                $"""
                UPDATE {State} SET version = version + CASE WHEN @last > {End} THEN 1 ELSE 0 END
                """,
                ("last", last)
            ),
            new(
                $"UPDATE {Segments} SET rebuild_at = {OnHold} WHERE last_position >= @first AND after_position < @last",
                ("first", first),
                ("last", last)
            ),
        ];

    /// <summary>
    /// The query that counts the segments that <see cref="ReleaseHolds"/> has flagged, and that are still stored.
    /// </summary>
    public string CountOutdated => $"SELECT count(*) FROM {Segments} WHERE rebuild_at = {RebuildNow}";

    /// <summary>
    /// The statements that flag the segments on hold for an immediate rebuild, and fence off a segment that is being
    /// built from the rows as they were before the erasure.
    /// </summary>
    public StoreStatement[] ReleaseHolds =>
        [
            new($"UPDATE {State} SET version = version + 1"),
            new($"UPDATE {Segments} SET rebuild_at = {RebuildNow} WHERE rebuild_at = {OnHold}"),
        ];
}

/// <summary>The names of an index's tables, without their schema.</summary>
internal sealed record IndexNames(string State, string Segments, string Parts, string Edits);
