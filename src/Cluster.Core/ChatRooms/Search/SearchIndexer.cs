using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>
/// Keeps the search index up to date with the journal. Not thread-safe. Two indexers on one database are safe, and only
/// waste work.
/// </summary>
/// <remarks>
/// It reads events from the journal after they are committed, so no chat message waits for it.
/// </remarks>
internal sealed class SearchIndexer : IAsyncDisposable
{
    private const int ChangesPerCommit = 200;

    private readonly StoreAddress _store;
    private readonly IndexSizes _sizes;
    private readonly StoreReader _reader;
    private readonly MessageRows _rows;
    private readonly IndexTables _tables;
    private readonly IndexWriter _writer;
    private readonly SweepPace _comparisons;

    /// <summary>
    /// The <see cref="Segment.After"/> of the segment that was last compared with the journal, or -1 for none.
    /// </summary>
    private long _lastComparedAfter = -1;

    /// <summary>The range of journal positions whose edits and deletions the last step recorded.</summary>
    private (long After, long Last) _recordedRange;

    public SearchIndexer(StoreAddress store, IndexSizes sizes)
    {
        _store = store;
        _sizes = sizes;
        _comparisons = new(sizes.CompareEvery, TimeProvider.System);
        _reader = new StoreReader(store, connectionsMax: 1);
        _rows = new MessageRows(store, _reader);
        _tables = new IndexTables(store);
        _writer = new IndexWriter(store, _tables);
    }

    /// <summary>The number of journal positions that were not indexed at the last step.</summary>
    public long Backlog { get; private set; }

    /// <summary>
    /// Builds one new segment and rebuilds one old segment, if either is due. Returns false if there was nothing to do.
    /// </summary>
    /// <exception cref="IndexChangedException">
    /// Another writer changed the index. Continue with the next step.
    /// </exception>
    public async Task<bool> StepAsync(CancellationToken stop)
    {
        var seen = await _writer.LoadAsync().ConfigureAwait(false);
        var segments = await _tables.ReadLiveSegmentsAsync(_reader).ConfigureAwait(false);
        var settled = await ReadSettledPositionAsync(stop).ConfigureAwait(false);
        Backlog = Math.Max(0, settled - (segments.LastOrDefault()?.Last ?? 0));
        if (segments.Count > 0 && (seen, settled) != _recordedRange)
            await RecordChangesAsync(seen, settled, segments, stop).ConfigureAwait(false);
        _recordedRange = (seen, settled);

        var outdated = segments.Find(segment => segment.IsDue)
            ?? await FindShrunkenAsync(segments).ConfigureAwait(false);
        var next = _sizes.PlanNextSegment(segments, settled);
        if (outdated is not null && next?.Replaced.Contains(outdated) != true)
            await RebuildAsync(outdated, isNewest: outdated == segments[^1], settled, stop).ConfigureAwait(false);
        if (next is var (after, replaced, isFull))
        {
            // Skip the positions whose rows the retention has deleted.
            var first = Math.Max(after + 1, await _rows.NextAsync(after).ConfigureAwait(false));
            var segment = await WriteAsync(after, Math.Min(settled, first - 1 + _sizes.Full), isFull, stop)
                .ConfigureAwait(false);
            await _writer.ReplaceAsync(replaced, [segment], settled).ConfigureAwait(false);
        }

        await _writer.DeleteUnusedSegmentsAsync(stop).ConfigureAwait(false);
        return outdated is not null || next is not null;
    }

    /// <summary>
    /// Deletes the whole index. An index that is no longer updated would keep traces of texts that are deleted later.
    /// </summary>
    /// <inheritdoc cref="StepAsync" path="/exception" />
    public Task DropAsync(CancellationToken stop) => _writer.DropAsync(_reader, stop);

    public ValueTask DisposeAsync() => _writer.DisposeAsync();

    /// <summary>
    /// Returns the newest journal position, after waiting for the open transactions that could still commit a row below
    /// it. Such a position is called <i>settled</i>.
    /// </summary>
    private async Task<long> ReadSettledPositionAsync(CancellationToken stop)
    {
        var head = await _rows.HeadAsync().ConfigureAwait(false);
        await JournalPositions.SettleAsync(_store, _reader, stop).ConfigureAwait(false);
        return head;
    }

    /// <summary>Records the edits and deletions between two journal positions that affect indexed messages.</summary>
    private async Task RecordChangesAsync(long seen, long settled, List<Segment> segments, CancellationToken stop)
    {
        while (seen < settled)
        {
            var last = Math.Min(settled, seen + _sizes.Full);
            List<(long Position, bool IsEdit)> changes = [];
            var changeRows = await _rows.ChangesAsync(seen, last).ConfigureAwait(false);
            foreach (var room in changeRows.GroupBy(row => row.Id, row => row.Change))
            {
                stop.ThrowIfCancellationRequested();
                var edited = room.OfType<EditedEvent>().Select(edit => edit.MessageSeq).ToHashSet();
                var rows = await _rows
                    .PositionsAsync(room.Key, room.OfType<ChangedEvent>().Select(change => change.MessageSeq))
                    .ConfigureAwait(false);
                changes.AddRange(
                    rows.Where(row => row.Position <= segments[^1].Last)
                        .Select(row => (row.Position, edited.Contains(row.Seq)))
                );
            }

            // Keep every edit, but only one deletion for each segment, which is enough to have it rebuilt. A deletion's
            // key is the complement of its segment's index, so that it cannot equal a position.
            changes =
            [
                .. changes.DistinctBy(change =>
                    change.IsEdit ? change.Position : ~segments.FindIndex(segment => change.Position <= segment.Last)
                ),
            ];
            var commits = changes.Chunk(ChangesPerCommit).ToList();
            foreach (var batch in commits)
                await _writer
                    .RecordChangesAsync(batch, batch == commits[^1] ? last : seen, _sizes.RebuildAfter)
                    .ConfigureAwait(false);
            seen = last;
        }
    }

    /// <summary>
    /// Compares the next segment with the journal, if a comparison is due. Returns that segment if the retention has
    /// removed messages from its range, and otherwise null.
    /// </summary>
    private async Task<Segment?> FindShrunkenAsync(List<Segment> segments)
    {
        if (segments.Count == 0 || !_comparisons.IsDue)
            return null;
        var segment = segments.Find(later => later.After > _lastComparedAfter) ?? segments[0];
        _lastComparedAfter = segment.After;
        _comparisons.Record(hasMore: segment != segments[^1]);
        return await _rows.CountAsync(segment).ConfigureAwait(false) == segment.Messages ? null : segment;
    }

    private async Task RebuildAsync(Segment old, bool isNewest, long seen, CancellationToken stop)
    {
        List<Segment> written = [];
        // The newest segment is kept even if it is empty, because it records how far the index reaches. Edits may have
        // made a segment too large, so it can be replaced by several.
        var isKept = isNewest || await _rows.CountAsync(old).ConfigureAwait(false) > 0;
        for (var after = old.After; isKept && after < old.Last; after = written[^1].Last)
            written.Add(await WriteAsync(after, old.Last, old.IsFull, stop).ConfigureAwait(false));
        await _writer.ReplaceAsync([old], written, seen).ConfigureAwait(false);
    }

    /// <summary>Indexes a range of positions, or as much of it as fits into one segment.</summary>
    private async Task<Segment> WriteAsync(long after, long last, bool isFull, CancellationToken stop)
    {
        var builder = new SegmentBuilder(after);
        var reached = after;
        while (reached < last && builder.Bytes < _sizes.BytesMax)
        {
            stop.ThrowIfCancellationRequested();
            var before = builder.Messages;
            var page = $"ordering > @after AND ordering <= @last ORDER BY ordering LIMIT {_sizes.Small}";
            var wasFullyRead = await _rows
                .VisitAsync(page, [("after", reached), ("last", last)], row =>
                {
                    builder.Add(row.Position, row.Id, row.Stored);
                    reached = row.Position;
                    return builder.Bytes < _sizes.BytesMax;
                })
                .ConfigureAwait(false);
            if (wasFullyRead && builder.Messages - before < _sizes.Small)
                reached = last;
        }

        var (segment, parts) = builder.Finish(_writer.NextId, reached);
        segment = segment with { IsFull = isFull || reached < last };
        await _writer.WriteAsync(segment, parts).ConfigureAwait(false);
        return segment;
    }
}
