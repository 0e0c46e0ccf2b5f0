using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>Looks up in the search index which messages may match one query. Not thread-safe.</summary>
/// <param name="tables">The index tables.</param>
/// <param name="reader">Reads those tables.</param>
/// <param name="keys">The query's <see cref="SearchKeys"/>.</param>
/// <param name="rooms">The keys of the rooms that are searched.</param>
internal sealed class IndexLookup(IndexTables tables, StoreReader reader, List<uint> keys, HashSet<uint> rooms)
{
    /// <summary>
    /// Up to this number of candidates in a segment, they are not filtered by room here. Letting the journal query drop
    /// those of other rooms is faster than reading the segment's <see cref="Segment.RoomsPart"/>, which is large.
    /// </summary>
    private const int MaxCandidatesWithoutRoomFilter = 32;

    /// <summary>
    /// Up to this number of candidates in a segment, checking them in the journal is faster than reading the list of
    /// another key.
    /// </summary>
    private const int MaxCandidatesWithoutNextKey = 2;

    /// <summary>
    /// The size of the sample at the start of a search: until this many journal positions have been covered, the
    /// posting lists of all keys are read, to learn which keys are rare.
    /// </summary>
    private const int SampledPositions = 16_384;

    /// <summary>After the sample, the lists of this many keys are read with one query.</summary>
    private const int KeysPerQuery = 2;

    /// <summary>The total size of each key's lists in the sample. A smaller size means a rarer key.</summary>
    private readonly Dictionary<uint, long> _sampledBytes = keys.Distinct().ToDictionary(key => key, _ => 0L);

    private long _scannedPositions;

    /// <summary>
    /// Returns the journal positions of the messages in the segments that may match, the newest first. Messages that
    /// were edited since their segment was built are always included.
    /// </summary>
    /// <param name="segments">The segments, the newest first.</param>
    /// <exception cref="IndexChangedException">One of the segments was replaced.</exception>
    public async Task<List<long>> FindCandidatesAsync(List<Segment> segments)
    {
        // A concurrent rebuild of a segment first deletes its records of edited messages, and later its parts. So read
        // the edits first. Either they belong to the parts that are read below, or those parts have been deleted and
        // reading them throws; in neither case is an edit missed. The query also returns -1 if one of the segments has
        // already been replaced.
        var segmentIds = string.Join(',', segments.Select(segment => segment.Id));
        var edited = await reader
            .ReadAsync(
                new StoreStatement(
                    $"""
                    SELECT position FROM {tables.Edits} WHERE position > @after AND position <= @last
                    UNION ALL SELECT -1
                    WHERE (SELECT count(*) FROM {tables.Segments} WHERE live = 1 AND id IN ({segmentIds})) < @count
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

        var matching = await MatchKeysAsync(segments).ConfigureAwait(false);
        var needRoomFilter = segments.FindAll(segment =>
            matching[segment] is not { Count: <= MaxCandidatesWithoutRoomFilter }
        );
        var parts = await ReadPartsAsync(needRoomFilter.Select(segment => segment.RowOf(Segment.RoomsPart)))
            .ConfigureAwait(false);
        foreach (var segment in needRoomFilter)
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

    /// <summary>
    /// Returns, for each segment, the offsets of the messages that have the keys. Null means all offsets, and occurs if
    /// the query has no keys.
    /// </summary>
    /// <remarks>
    /// The rarest keys are read first. They leave few segments in which the long lists of the other keys must be read.
    /// </remarks>
    private async Task<Dictionary<Segment, List<long>?>> MatchKeysAsync(List<Segment> segments)
    {
        var matching = segments.ToDictionary(segment => segment, _ => (List<long>?)null);
        var isSample = _scannedPositions < SampledPositions;
        _scannedPositions += segments[0].Last - segments[^1].After;
        var rarestFirst = _sampledBytes.OrderBy(key => key.Value).Select(key => key.Key).ToList();
        foreach (var keyBatch in rarestFirst.Chunk(isSample ? int.MaxValue : KeysPerQuery))
        {
            var undecided = segments.FindAll(segment =>
                matching[segment] is not { Count: <= MaxCandidatesWithoutNextKey }
            );
            var parts = await ReadPartsAsync(
                    undecided.SelectMany(segment => keyBatch.Select(key => RowOf(segment, key)))
                )
                .ConfigureAwait(false);
            foreach (var segment in undecided)
            {
                var lists = keyBatch.Select(key => (Key: key, List: Postings.Find(parts[RowOf(segment, key)], key)));
                foreach (var (key, list) in lists.OrderBy(found => found.List.Length))
                {
                    if (isSample)
                        _sampledBytes[key] += list.Length;
                    matching[segment] = Postings.Intersect(matching[segment], list.Span);
                }
            }
        }

        return matching;
    }

    private async Task<Dictionary<long, byte[]>> ReadPartsAsync(IEnumerable<long> wanted)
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
