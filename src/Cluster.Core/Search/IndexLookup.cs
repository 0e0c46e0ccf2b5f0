using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>Asks the index which messages may match one query. One call at a time.</summary>
/// <param name="tables">The index.</param>
/// <param name="reader">Reads it.</param>
/// <param name="keys">Of the query.</param>
/// <param name="rooms">The keys of the rooms that are searched.</param>
internal sealed class IndexLookup(IndexTables tables, StoreReader reader, List<uint> keys, HashSet<uint> rooms)
{
    /// <summary>For so few messages the journal tells their rooms sooner than the segment's large part does.</summary>
    private const int FewMax = 32;

    /// <summary>The positions of candidates in some segments, the newest first.</summary>
    /// <param name="segments">The newest first.</param>
    /// <exception cref="IndexChangedException">One of them was replaced.</exception>
    public async Task<List<long>> CandidatesAsync(List<Segment> segments)
    {
        // Before the parts: if a rebuild clears these rows later, the parts are either still there, or found missing.
        var edited = await reader.ReadAsync(
            new StoreStatement(
                $"""
                SELECT position FROM {tables.Edits} WHERE position > @after AND position <= @last
                UNION ALL SELECT -1 WHERE (SELECT count(*) FROM {tables.Segments} WHERE live = 1 AND id IN ({string.Join(',', segments.Select(s => s.Id))})) < @count
                """,
                ("after", segments[^1].After), ("last", segments[0].Last), ("count", segments.Count)),
            row => row.GetInt64(0)).ConfigureAwait(false);
        if (edited.Contains(-1)) throw new IndexChangedException();

        var parts = await PartsAsync(segments.SelectMany(segment => keys.Select(key => RowOf(segment, key)))).ConfigureAwait(false);
        var matching = segments.ToDictionary(segment => segment, segment => WithAllKeys(segment, parts));
        var many = segments.FindAll(segment => matching[segment] is not { Count: <= FewMax });
        parts = await PartsAsync(many.Select(segment => segment.RowOf(Segment.RoomsPart))).ConfigureAwait(false);
        foreach (var segment in many)
        {
            var inRooms = Postings.Read(parts[segment.RowOf(Segment.RoomsPart)], rooms.Contains);
            inRooms.Sort();
            matching[segment] = matching[segment] is { } withKeys ? Postings.Intersect(withKeys, inRooms) : inRooms;
        }

        return [.. matching.SelectMany(found => found.Value!.Select(offset => found.Key.After + offset)).Union(edited).OrderDescending()];
    }

    private static long RowOf(Segment segment, uint key) => segment.RowOf(Segment.PartOf(key, segment.Parts));

    /// <summary>Null, for all, if there are no keys.</summary>
    private List<long>? WithAllKeys(Segment segment, Dictionary<long, byte[]> parts)
    {
        List<long>? offsets = null;
        foreach (var key in keys.OrderBy(key => parts[RowOf(segment, key)].Length))
        {
            var listed = Postings.Read(parts[RowOf(segment, key)], key);
            offsets = offsets is null ? listed : Postings.Intersect(offsets, listed);
            if (offsets.Count == 0) break;
        }

        return offsets;
    }

    private async Task<Dictionary<long, byte[]>> PartsAsync(IEnumerable<long> wanted)
    {
        var ids = wanted.ToHashSet();
        if (ids.Count == 0) return [];
        var parts = await reader.ReadAsync(
            new StoreStatement($"SELECT id, data FROM {tables.Parts} WHERE id IN ({string.Join(',', ids)})"),
            row => (row.GetInt64(0), row.GetFieldValue<byte[]>(1))).ConfigureAwait(false);
        return parts.Count == ids.Count ? parts.ToDictionary() : throw new IndexChangedException();
    }
}
