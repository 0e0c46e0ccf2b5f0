using System.Data.Common;
using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>
/// Combines the lookups of many callers into one query. A single lookup starts at once, and all that arrive while a
/// query runs share the next one. Thread-safe.
/// </summary>
/// <remarks>Each recovering actor has one lookup in flight, which bounds the queue.</remarks>
/// <param name="query">Returns one result for each key, in their order.</param>
/// <param name="rowsOf">Returns how many rows a key can select; null if each key selects one.</param>
internal sealed class QueryBatcher<T>(
    Func<IReadOnlyList<QueryKey>, Task<T[]>> query,
    Func<QueryKey, long>? rowsOf = null
)
{
    /// <summary>The maximum number of keys in one query.</summary>
    public const int KeysMax = 256;

    /// <summary>A batch accepts no further key once its keys can select this many rows.</summary>
    public const int RowsMax = 5_000;

    /// <summary>The maximum number of queries that run at the same time.</summary>
    private const int QueriesMax = 2;

    private readonly Lock _lock = new();
    private readonly Queue<Lookup> _waiting = new();
    private int _running;

    /// <param name="key">What to look up.</param>
    /// <param name="cancel">A lookup that is cancelled before its query starts is left out of it.</param>
    public Task<T> ReadAsync(QueryKey key, CancellationToken cancel)
    {
        var lookup = new Lookup(key, cancel);
        lock (_lock)
        {
            DropCancelled(); // While the database hangs, callers time out and retry, which would fill the queue.
            _waiting.Enqueue(lookup);
            // A second query starts only for a full batch.
            if (_running == QueriesMax || (_running > 0 && _waiting.Count < KeysMax))
                return lookup.Task;
            _running++;
        }

        // The global queue lets other actors run first, so that their lookups join the batch.
        ThreadPool.UnsafeQueueUserWorkItem(static batcher => _ = batcher.RunAsync(), this, preferLocal: false);
        return lookup.Task;
    }

    /// <summary>
    /// Returns whether a single key or its rows may have caused an error, as with damaged pages or an id that cannot be
    /// encoded.
    /// </summary>
    private static bool MayBeCausedByOneKey(Exception cause) =>
        StoreErrors.DescribePermanent(cause) is not null
        || cause is DbException { SqlState: ['2', '2', ..] } // SQLSTATE class 22: data exception
        || !StoreErrors.IsDatabaseFailure(cause);

    /// <summary>
    /// Completes the lookups on another thread, so that the next query does not wait while their callers deserialize
    /// the results.
    /// </summary>
    private static void Complete(List<Lookup> batch, Action<Lookup, int> complete) =>
        ThreadPool.UnsafeQueueUserWorkItem(
            _ =>
            {
                for (var i = 0; i < batch.Count; i++)
                    complete(batch[i], i);
            },
            null
        );

    private async Task RunAsync()
    {
        while (Take() is { } batch)
            await QueryAsync(batch).ConfigureAwait(false);
    }

    private List<Lookup>? Take()
    {
        lock (_lock)
        {
            var batch = new List<Lookup>(Math.Min(_waiting.Count, KeysMax));
            for (var rows = 0L; batch.Count < KeysMax && rows < RowsMax; )
            {
                DropCancelled();
                if (!_waiting.TryDequeue(out var lookup))
                    break;
                batch.Add(lookup);
                rows += rowsOf?.Invoke(lookup.Key) ?? 1;
            }

            if (batch.Count > 0)
                return batch;
            _running--;
            return null;
        }
    }

    private void DropCancelled()
    {
        while (_waiting.TryPeek(out var first) && first.Cancel.IsCancellationRequested)
            Complete([_waiting.Dequeue()], static (lookup, _) => lookup.SetCanceled(lookup.Cancel));
    }

    private async Task QueryAsync(List<Lookup> batch)
    {
        try
        {
            var results = await query(batch.ConvertAll(lookup => lookup.Key)).ConfigureAwait(false);
            Complete(batch, (lookup, i) => lookup.SetResult(results[i]));
        }
        catch (Exception cause) when (batch.Count > 1 && MayBeCausedByOneKey(cause))
        {
            // Halving finds the key that fails, and lets the others succeed.
            await QueryAsync(batch[..(batch.Count / 2)]).ConfigureAwait(false);
            await QueryAsync(batch[(batch.Count / 2)..]).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            Complete(batch, (lookup, _) => lookup.SetException(cause));
        }
    }

    private sealed class Lookup(QueryKey key, CancellationToken cancel) : TaskCompletionSource<T>
    {
        public QueryKey Key => key;

        public CancellationToken Cancel => cancel;
    }
}
