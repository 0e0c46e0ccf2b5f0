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

    /// <summary>For so few messages the journal tells whether they match sooner than a further key does.</summary>
    private const int CheckedMax = 2;

    /// <summary>All keys are read in so many positions, to learn which of them are rare.</summary>
    private const int SampledPositions = 16_384;

    /// <summary>The bytes of each key's lists in the sample.</summary>
    private readonly Dictionary<uint, long> _bytes = keys.Distinct().ToDictionary(key => key, _ => 0L);

    private long _sampled;

    /// <summary>The positions of candidates in some segments, the newest first.</summary>
    /// <param name="segments">The newest first.</param>
    /// <exception cref="IndexChangedException">One of them was replaced.</exception>
    public async Task<List<long>> CandidatesAsync(List<Segment> segments)
    {
        // Before the parts: if a rebuild clears these rows later, the parts are either still there, or found missing.
        var edited = await reader
            .ReadAsync(
                new StoreStatement(
                    $"""
                    SELECT position FROM {tables.Edits} WHERE position > @after AND position <= @last
                    UNION ALL SELECT -1 WHERE (SELECT count(*) FROM {tables.Segments} WHERE live = 1 AND id IN ({string.Join(
                        ',',
                        segments.Select(s => s.Id)
                    )})) < @count
                    """,
                    ("after", segments[^1].After),
                    ("last", segments[0].Last),
                    ("count", segments.Count)
                ),
                row => row.GetInt64(0)
            )
            .ConfigureAwait(false);
        if (edited.Contains(-1))
            throw new IndexChangedException();

        var matching = await WithKeysAsync(segments).ConfigureAwait(false);
        var many = segments.FindAll(segment => matching[segment] is not { Count: <= FewMax });
        var parts = await PartsAsync(many.Select(segment => segment.RowOf(Segment.RoomsPart))).ConfigureAwait(false);
        foreach (var segment in many)
            matching[segment] = Postings.InAny(parts[segment.RowOf(Segment.RoomsPart)], rooms, matching[segment]);

        return
        [
            .. matching
                .SelectMany(found => found.Value!.Select(offset => found.Key.After + offset))
                .Union(edited)
                .OrderDescending(),
        ];
    }

    private static long RowOf(Segment segment, uint key) => segment.RowOf(Segment.PartOf(key, segment.Parts));

    /// <summary>The offsets in each segment that have the keys; null, for all, if there are no keys.</summary>
    /// <remarks>The rarest keys come first, and leave few segments in which the long lists of the others must be read.</remarks>
    private async Task<Dictionary<Segment, List<long>?>> WithKeysAsync(List<Segment> segments)
    {
        var matching = segments.ToDictionary(segment => segment, _ => (List<long>?)null);
        var isSample = _sampled < SampledPositions;
        _sampled += segments[0].Last - segments[^1].After;
        foreach (
            var some in _bytes
                .OrderBy(key => key.Value)
                .Select(key => key.Key)
                .ToList()
                .Chunk(isSample ? int.MaxValue : 2)
        )
        {
            var open = segments.FindAll(segment => matching[segment] is not { Count: <= CheckedMax });
            var parts = await PartsAsync(open.SelectMany(segment => some.Select(key => RowOf(segment, key))))
                .ConfigureAwait(false);
            foreach (var segment in open)
            {
                foreach (
                    var (key, list) in some.Select(key => (key, Postings.Find(parts[RowOf(segment, key)], key)))
                        .OrderBy(found => found.Item2.Length)
                )
                {
                    if (isSample)
                        _bytes[key] += list.Length;
                    matching[segment] = Postings.Narrow(matching[segment], list.Span);
                }
            }
        }

        return matching;
    }

    private async Task<Dictionary<long, byte[]>> PartsAsync(IEnumerable<long> wanted)
    {
        var ids = wanted.ToHashSet();
        if (ids.Count == 0)
            return [];
        var parts = await reader
            .ReadAsync(
                new StoreStatement($"SELECT id, data FROM {tables.Parts} WHERE id IN ({string.Join(',', ids)})"),
                row => (row.GetInt64(0), row.GetFieldValue<byte[]>(1))
            )
            .ConfigureAwait(false);
        return parts.Count == ids.Count ? parts.ToDictionary() : throw new IndexChangedException();
    }
}
