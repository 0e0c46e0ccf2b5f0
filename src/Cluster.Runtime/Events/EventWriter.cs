using System.Threading.Channels;
using ActorCluster.Storage;

namespace ActorCluster.Events;

/// <summary>Writes down what is for people, so that nobody who decides waits for it. While the store is away the newest notes wait. Thread-safe.</summary>
internal sealed class EventWriter(StoreAddress store, StoreLine line)
{
    private static readonly TimeSpan AgainAfter = TimeSpan.FromSeconds(1);

    private readonly Channel<Func<StoreSession, Task>> _notes = Channel.CreateBounded<Func<StoreSession, Task>>(
        new BoundedChannelOptions(256) { FullMode = BoundedChannelFullMode.DropOldest }
    );

    public void Tell(ClusterEvent happened) =>
        Note(async db =>
        {
            var events = new EventTable(store, db);
            await events.AddAsync(happened).ConfigureAwait(false);
            await events.TrimAsync().ConfigureAwait(false);
        });

    /// <param name="write">A transaction that may be repeated.</param>
    public void Note(Func<StoreSession, Task> write) => _notes.Writer.TryWrite(write);

    /// <summary>Once stopped, it writes what is left if the store takes it at once.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        using var over = stop.Register(() => _notes.Writer.TryComplete());
        await foreach (var write in _notes.Reader.ReadAllAsync(CancellationToken.None).ConfigureAwait(false))
            while (!await TryAsync(write).ConfigureAwait(false))
                await Task.Delay(AgainAfter, stop).ConfigureAwait(false);
    }

    private async Task<bool> TryAsync(Func<StoreSession, Task> write)
    {
        try
        {
            await line.TransactAsync(write).ConfigureAwait(false);
        }
        catch (StoreUnavailableException)
        {
            return false;
        }
        return true;
    }
}
