using System.Runtime.CompilerServices;

namespace ActorCluster.Entities;

/// <summary>
/// Reads an entity's stream at the pace of code in this process, through moves of the entity and failovers of the database.
/// </summary>
/// <param name="relays">Of its family.</param>
/// <param name="key">The entity's.</param>
/// <param name="after">The sequence number before the first event; null for what commits from now on.</param>
internal sealed class RelayReader<TItem>(EntityRelays<TItem> relays, string key, long? after)
    : IRelaySubscriber,
        IDisposable
    where TItem : EntityItem
{
    private const int PageItems = 100;
    private const int ReadAgainAfterMs = 500;
    private const int AskAgainAfterMs = 250;

    private readonly SemaphoreSlim _changed = new(0, 1);

    /// <summary>The time of the last event that it has read; 0 for none.</summary>
    private long _at;

    /// <summary>How far it has read; null before that is known.</summary>
    public long? Cursor { get; private set; } = after;

    /// <summary>The events in order and without a gap, but for those that the retention has deleted. Call it once.</summary>
    /// <exception cref="InvalidDataException">A newer release wrote one of them.</exception>
    public async IAsyncEnumerable<TItem> ReadAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        while (true)
        {
            var relay = relays.Subscribe(key, this);
            try
            {
                await foreach (var item in ReadUntilOutdatedAsync(relay, cancel).ConfigureAwait(false))
                    yield return item;
            }
            finally
            {
                relay.Remove(this);
            }

            if (Cursor is { } cursor)
                Cursor = await RewindAsync(cursor, cancel).ConfigureAwait(false);
            _at = 0;
        }
    }

    public void Changed(IEntityListener relay)
    {
        try
        {
            _changed.Release();
        }
        catch (Exception cause) when (cause is SemaphoreFullException or ObjectDisposedException)
        {
            // It will look anyway, or has just ended.
        }
    }

    public void Dispose() => _changed.Dispose();

    private async IAsyncEnumerable<TItem> ReadUntilOutdatedAsync(
        EntityRelay<TItem> relay,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var items = new List<TItem>();
        while (!relay.IsOutdated)
        {
            items.Clear();
            var revision = relay.Revision;
            var isHere = relay.TryRead(Cursor ?? long.MaxValue, items, PageItems, out var last);
            Cursor ??= last;
            if (!isHere && last is not null)
            {
                if (
                    await relay.ReadAsync(Cursor!.Value, PageItems).WaitAsync(cancel).ConfigureAwait(false)
                    is not { } read
                )
                    await Task.Delay(ReadAgainAfterMs, cancel).ConfigureAwait(false);
                else if (read.Count > 0)
                    items.AddRange(read);
                else if (!relay.IsOutdated)
                    Cursor = last; // The retention has removed all that lay between.
            }

            foreach (var item in items)
            {
                if (relay.IsOutdated)
                    yield break;
                if (relay.Revision != revision)
                    break; // The caller may take long for each item, so the rest is read again.
                yield return item;
                Cursor = item.Seq;
                _at = item.AtUnixMs;
            }

            if (items.Count == 0 && (isHere || last is null))
                await _changed.WaitAsync(cancel).ConfigureAwait(false);
        }
    }

    /// <summary>The database went back: returns the newest event that was read and is still there.</summary>
    private async Task<long> RewindAsync(long cursor, CancellationToken cancel)
    {
        for (; ; await Task.Delay(AskAgainAfterMs, cancel).ConfigureAwait(false))
        {
            try
            {
                var bounds = await relays.BoundsAsync(key).WaitAsync(cancel).ConfigureAwait(false);
                return await relays.SharedAsync(key, cursor, _at, bounds).ConfigureAwait(false);
            }
            catch (HostException failure) when (failure.IsRetryable)
            {
                // The stream waits for the database, as it does at any other time.
            }
        }
    }
}
