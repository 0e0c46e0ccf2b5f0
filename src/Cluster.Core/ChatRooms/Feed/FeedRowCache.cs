using System.Diagnostics;

namespace ActorCluster.Feed;

/// <summary>
/// Caches the content of events for a moment after it was read. Older content is read again before it is delivered,
/// because the message may have been deleted or erased since. Thread-safe.
/// </summary>
/// <param name="reader">Reads the journal.</param>
/// <param name="upcoming">Returns the positions of up to so many events that are likely to be taken next.</param>
internal sealed class FeedRowCache(FeedReader reader, Func<int, List<long>> upcoming)
{
    public static readonly TimeSpan MaxAge = TimeSpan.FromMilliseconds(100);

    private const int MaxBytes = 32 * 1024 * 1024;

    /// <summary>The estimated memory that a cached row takes in addition to its stored bytes.</summary>
    private const int OverheadBytes = 256;
    private const int MaxPrefetch = 1_000;

    private readonly Lock _gate = new();
    private readonly Dictionary<long, (FeedRow Row, long ReadAt)> _rows = [];
    private long _bytes;
    private long _takenSinceRead;

    /// <summary>Caches rows that have just been read.</summary>
    public void Add(List<FeedRow> rows)
    {
        var now = Stopwatch.GetTimestamp();
        lock (_gate)
        {
            foreach (var row in rows)
            {
                Remove(row.Position);
                if (row.Room is null || _bytes >= MaxBytes)
                    continue;
                _rows[row.Position] = (row, now);
                _bytes += row.Bytes + OverheadBytes;
            }
        }
    }

    public void DropStale()
    {
        var now = Stopwatch.GetTimestamp();
        lock (_gate)
        {
            foreach (var (position, cached) in _rows)
            {
                if (Stopwatch.GetElapsedTime(cached.ReadAt, now) > MaxAge)
                    Remove(position);
            }
        }
    }

    /// <summary>Returns the current content of an event, from the cache or else from the journal.</summary>
    /// <exception cref="System.Data.Common.DbException">The database is unavailable.</exception>
    /// <exception cref="FeedOutdatedException">The database has lost the event.</exception>
    public async ValueTask<FeedRow> TakeAsync(FeedSlot slot)
    {
        Interlocked.Increment(ref _takenSinceRead);
        var row = TakeFresh(slot.Position) ?? await ReadAgainAsync(slot.Position).ConfigureAwait(false);
        return row.Room is not null && row.Created == slot.Created ? row : throw new FeedOutdatedException();
    }

    private FeedRow? TakeFresh(long position)
    {
        lock (_gate)
            return Remove(position) is { } cached && Stopwatch.GetElapsedTime(cached.ReadAt) <= MaxAge
                ? cached.Row
                : null;
    }

    /// <summary>
    /// Reads an event again, and prefetches the next ones: twice as many as the handler has taken since the last such
    /// read. A slow handler thus gets few, because they would expire before it takes them.
    /// </summary>
    private async Task<FeedRow> ReadAgainAsync(long position)
    {
        var count = (int)Math.Min(MaxPrefetch, 2 * Interlocked.Exchange(ref _takenSinceRead, 0));
        var rows = await reader.ReadAtAsync([position, .. upcoming(count)]).ConfigureAwait(false);
        Add(rows.FindAll(row => row.Position != position));

        // A read stops early if its rows are large, so the wanted row may be missing.
        if (!rows.Exists(row => row.Position == position))
            rows = await reader.ReadAtAsync([position]).ConfigureAwait(false);
        return rows.Find(row => row.Position == position);
    }

    private (FeedRow Row, long ReadAt)? Remove(long position)
    {
        if (!_rows.Remove(position, out var cached))
            return null;
        _bytes -= cached.Row.Bytes + OverheadBytes;
        return cached;
    }
}
