using System.Runtime.CompilerServices;

namespace ActorCluster.Entities;

/// <summary>
/// Reads an entity's events as an asynchronous stream, at the pace of an in-process consumer. The stream survives moves
/// of the entity and failovers of the database.
/// </summary>
/// <param name="fanouts">The fanouts for this family of entities.</param>
/// <param name="key">The entity's key.</param>
/// <param name="after">
/// The sequence number before the first event; null for the events that are committed from now on.
/// </param>
/// <param name="at">The time of that event, in milliseconds since 1970; 0 if it is not known.</param>
internal sealed class FanoutReader<TItem>(EntityFanouts<TItem> fanouts, string key, long? after, long at = 0)
    : IFanoutSubscriber,
        IDisposable
    where TItem : EntityItem
{
    private const int PageItems = 100;

    /// <summary>The delay before the journal is read again while the database is unavailable.</summary>
    private const int ReadAgainAfterMs = 500;

    /// <summary>The delay before <see cref="RetryAsync"/> retries after a failure.</summary>
    private const int AskAgainAfterMs = 250;

    private readonly SemaphoreSlim _changed = new(0, 1);

    /// <summary>The time of the event at the cursor; 0 if it is not known.</summary>
    private long _lastEventUnixMs = at;

    /// <summary>The sequence number up to which events were read; null until the starting point is known.</summary>
    public long? Cursor { get; private set; } = after;

    /// <summary>
    /// Returns the events in order and without a gap, except those that the retention has deleted. Call it only once.
    /// </summary>
    /// <exception cref="InvalidDataException">A newer release wrote one of the events.</exception>
    public async IAsyncEnumerable<TItem> ReadAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        while (true)
        {
            if (Cursor is > 0 and var start && _lastEventUnixMs == 0)
                _lastEventUnixMs = await RetryAsync(() => fanouts.TimeOfCursorAsync(key, start), cancel)
                    .ConfigureAwait(false);
            var fanout = fanouts.Subscribe(key, this);
            try
            {
                await foreach (var item in ReadUntilOutdatedAsync(fanout, cancel).ConfigureAwait(false))
                    yield return item;
            }
            finally
            {
                fanout.Remove(this);
            }

            if (Cursor is { } cursor)
                Cursor = await RetryAsync(() => RewindAsync(cursor), cancel).ConfigureAwait(false);
            _lastEventUnixMs = 0;
        }
    }

    public void OnChanged(IEntityListener fanout)
    {
        try
        {
            _changed.Release();
        }
        catch (Exception cause) when (cause is SemaphoreFullException or ObjectDisposedException)
        {
            // The reader is already signalled, or has just been disposed.
        }
    }

    public void Dispose() => _changed.Dispose();

    private async IAsyncEnumerable<TItem> ReadUntilOutdatedAsync(
        EntityFanout<TItem> fanout,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var items = new List<TItem>();
        while (!fanout.IsOutdated)
        {
            items.Clear();
            var revision = fanout.Revision;
            var isInWindow = fanout.TryRead(Cursor ?? long.MaxValue, items, PageItems, out var last);
            Cursor ??= last;
            if (!isInWindow && last is not null)
            {
                var read = await fanout.ReadAsync(Cursor!.Value, PageItems).WaitAsync(cancel).ConfigureAwait(false);
                if (read is null)
                    await Task.Delay(ReadAgainAfterMs, cancel).ConfigureAwait(false);
                else if (read.Count > 0)
                    items.AddRange(read);
                else if (!fanout.IsOutdated)
                    Cursor = last; // The retention has deleted all events in between.
            }

            foreach (var item in items)
            {
                if (fanout.IsOutdated)
                    yield break;
                if (fanout.Revision != revision)
                    break; // The remaining items became outdated while the caller handled one, so read them again.
                yield return item;
                Cursor = item.Seq;
                _lastEventUnixMs = item.AtUnixMs;
            }

            if (items.Count == 0 && (isInWindow || last is null))
                await _changed.WaitAsync(cancel).ConfigureAwait(false);
        }
    }

    /// <summary>After the database has lost commits, returns the newest event that was read and still exists.</summary>
    private async Task<long> RewindAsync(long cursor)
    {
        var bounds = await fanouts.BoundsAsync(key).ConfigureAwait(false);
        return await fanouts.FindLastCommonEventAsync(key, cursor, _lastEventUnixMs, bounds).ConfigureAwait(false);
    }

    /// <summary>Repeats a query for as long as it fails transiently.</summary>
    public static async Task<T> RetryAsync<T>(Func<Task<T>> ask, CancellationToken cancel)
    {
        for (; ; await Task.Delay(AskAgainAfterMs, cancel).ConfigureAwait(false))
        {
            try
            {
                return await ask().WaitAsync(cancel).ConfigureAwait(false);
            }
            catch (CallFailedException failure) when (failure.IsRetryable)
            {
                // Retry until the entity and the database are available again.
            }
        }
    }
}
