namespace ActorCluster.Search;

/// <summary>The sizes and times of the index. Sizes are in positions of the journal.</summary>
internal sealed record IndexSizes
{
    /// <summary>So many new events make a small segment. A search reads the newer ones from the journal.</summary>
    public int Small { get; init; } = 2_048;

    /// <summary>Small segments are merged into one of this size.</summary>
    public int Full { get; init; } = 65_536;

    /// <summary>A segment of long messages is full sooner. This bounds the memory of building it.</summary>
    public int BytesMax { get; init; } = 8 << 20;

    /// <summary>With more events than this outside the index, a search does without it.</summary>
    public int BacklogMax { get; init; } = 131_072;

    /// <summary>A search reads no more messages than this for one page.</summary>
    public int ReadsMax { get; init; } = 50_000;

    public TimeSpan LookEvery { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>From an edit or deletion until its segment is rebuilt, so that several changes share the work.</summary>
    public TimeSpan RebuildAfter { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>One segment is compared with the journal so often, because the retention leaves no event.</summary>
    public TimeSpan CompareEvery { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The range to index next, with the small segments that it replaces; null while there is too little.</summary>
    /// <param name="segments">The oldest first.</param>
    /// <param name="settled">No row can appear up to this position.</param>
    public (long After, List<Segment> Replaced, bool IsFull)? Next(List<Segment> segments, long settled)
    {
        var small = segments[(segments.FindLastIndex(segment => segment.IsFull) + 1)..];
        var indexed = segments.Count > 0 ? segments[^1].Last : 0;
        var merged = small.Count > 0 ? small[0].After : indexed;
        return settled - merged >= Full ? (merged, small, true)
            : settled - indexed >= Small ? (indexed, [], false)
            : null;
    }
}
