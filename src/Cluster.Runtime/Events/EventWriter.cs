using System.Threading.Channels;
using ActorCluster.Storage;

namespace ActorCluster.Events;

/// <summary>
/// Writes events and other records for operators in the background, so that the code that reports them never waits for
/// the database. While the database is unavailable, the newest writes stay queued. Thread-safe.
/// </summary>
internal sealed class EventWriter(StoreAddress store, StoreConnection connection)
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private readonly Channel<Func<StoreSession, Task>> _writes = Channel.CreateBounded<Func<StoreSession, Task>>(
        new BoundedChannelOptions(256) { FullMode = BoundedChannelFullMode.DropOldest }
    );

    /// <summary>Queues an event for the event log.</summary>
    public void Report(ClusterEvent clusterEvent) =>
        Enqueue(async db =>
        {
            var events = new EventTable(store, db);
            await events.AddAsync(clusterEvent).ConfigureAwait(false);
            await events.TrimAsync().ConfigureAwait(false);
        });

    /// <summary>Queues a write.</summary>
    /// <param name="write">The body of a transaction, which may be retried.</param>
    public void Enqueue(Func<StoreSession, Task> write) => _writes.Writer.TryWrite(write);

    /// <summary>
    /// Runs the queued writes. After <paramref name="stop"/> is cancelled, it still runs those that remain in the
    /// queue, but gives up at the first failure.
    /// </summary>
    public async Task RunAsync(CancellationToken stop)
    {
        using var onStop = stop.Register(() => _writes.Writer.TryComplete());
        await foreach (var write in _writes.Reader.ReadAllAsync(CancellationToken.None).ConfigureAwait(false))
            while (!await TryWriteAsync(write).ConfigureAwait(false))
                await Task.Delay(RetryDelay, stop).ConfigureAwait(false);
    }

    private async Task<bool> TryWriteAsync(Func<StoreSession, Task> write)
    {
        try
        {
            await connection.TransactAsync(write).ConfigureAwait(false);
        }
        catch (StoreUnavailableException)
        {
            return false;
        }
        return true;
    }
}
