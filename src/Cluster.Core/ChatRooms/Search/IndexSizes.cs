namespace ActorCluster.Search;

/// <summary>
/// The size limits and intervals of the search index. Segment sizes are counted in journal positions.
/// </summary>
internal sealed record IndexSizes
{
    /// <summary>
    /// The number of unindexed events at which a small segment is built. A search reads unindexed events directly from
    /// the journal.
    /// </summary>
    public int Small { get; init; } = 2_048;

    /// <summary>The size of the full segment into which small segments are merged.</summary>
    public int Full { get; init; } = 65_536;

    /// <summary>
    /// The size in bytes at which a segment counts as full even if it covers fewer than <see cref="Full"/> positions,
    /// as happens with long messages. It bounds the memory for building a segment.
    /// </summary>
    public int BytesMax { get; init; } = 8 << 20;

    /// <summary>
    /// The most unindexed events that a search reads from the journal for one page. With more, a search of one room
    /// scans that room instead, and a search of all rooms takes several pages to reach the index.
    /// </summary>
    public int BacklogMax { get; init; } = 131_072;

    /// <summary>The most messages that a search reads for one page.</summary>
    public int ReadsMax { get; init; } = 50_000;

    /// <summary>The most segments that a search looks up for one page.</summary>
    public int SegmentsMax { get; init; } = 1_024;

    /// <summary>How often the indexer checks the journal for new events.</summary>
    public TimeSpan PollInterval { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// The delay between an edit or deletion and the rebuild of its segment, so that several changes share one rebuild.
    /// </summary>
    public TimeSpan RebuildAfter { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How often one segment is compared with the journal, during a pass. The retention deletes messages without writing
    /// an event, so only a comparison detects that.
    /// </summary>
    public TimeSpan CompareEvery { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Returns the position after which to index next, the small segments that the new segment replaces, and whether
    /// the new segment is a full one. Returns null while there are too few new events.
    /// </summary>
    /// <param name="segments">The live segments, the oldest first.</param>
    /// <param name="settled">The position up to which no further row can appear.</param>
    public (long After, List<Segment> Replaced, bool IsFull)? PlanNextSegment(List<Segment> segments, long settled)
    {
        var small = segments[(segments.FindLastIndex(segment => segment.IsFull) + 1)..];
        var indexed = segments.Count > 0 ? segments[^1].Last : 0;
        var mergeStart = small.Count > 0 ? small[0].After : indexed;
        if (settled - mergeStart >= Full)
            return (mergeStart, small, true);
        if (settled - indexed >= Small)
            return (indexed, [], false);
        return null;
    }
}
