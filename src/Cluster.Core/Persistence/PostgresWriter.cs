using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Persistence;

/// <summary>Writes the journal into a PostgreSQL table: all that waits by then is one statement, which is one commit.</summary>
internal sealed class PostgresWriter : IStoreWriter
{
    public const int DefaultLanes = 2;

    private readonly StoreQueue _queue = new();

    /// <param name="store">Where.</param>
    /// <param name="lanes">Connections. With two, one fills the next commit while the other waits for the disk.</param>
    public PostgresWriter(StoreAddress store, int lanes = DefaultLanes)
    {
        for (var i = 0; i < lanes; i++)
            _ = Task.Run(() => LoopAsync(store));
    }

    public Task WriteAsync(StoreWork work)
    {
        _queue.Add(work);
        return work.Done;
    }

    public void Dispose() => _queue.Close();

    private async Task LoopAsync(StoreAddress store)
    {
        await using var lane = new PostgresLane(store);
        while (true)
        {
            await _queue.WaitAsync().ConfigureAwait(false);
            if (_queue.Take() is not { } writes)
                break;
            store.Health.CommitBegins();
            await WriteAsync(lane, [.. writes.OfType<EventsWork>().Where(w => w.Beside.Count == 0)])
                .ConfigureAwait(false);
            await WriteAsync(lane, [.. writes.OfType<EventsWork>().Where(w => w.Beside.Count > 0)])
                .ConfigureAwait(false);
            StoreQueue.Tell([.. writes.OfType<EventsWork>()]); // Nobody's message waits for what is only noted, such as who has read how far.
            List<StatementWork> notes = [.. writes.OfType<StatementWork>()];
            await RunAsync(lane, notes).ConfigureAwait(false);
            store.Health.CommitEnded(StoreWork.FailureIn(writes));
            StoreQueue.Tell([.. notes]);
        }

        _queue.Close(); // The other lane waits too.
    }

    private static async Task WriteAsync(PostgresLane lane, List<EventsWork> writes)
    {
        if (writes.Count == 0)
            return;
        try
        {
            if (await lane.TryInsertAsync(writes).ConfigureAwait(false))
                return;
        }
        catch (PostgresException data)
            when (writes.Count > 1 && data.SqlState is ['2', '2' or '3', ..] or ['5', '4', ..])
        {
            // A value that the database does not take: whose it is, the halves tell.
        }
        catch (Exception cause)
        {
            foreach (var write in writes)
                write.Failure = cause;
            return;
        }

        if (writes.Count == 1)
        {
            writes[0].Conflicts();
            return;
        }

        // One conflict takes nobody with it: the halves are tried by themselves.
        var half = writes.Count / 2;
        await WriteAsync(lane, writes[..half]).ConfigureAwait(false);
        await WriteAsync(lane, writes[half..]).ConfigureAwait(false);
    }

    /// <summary>All in one commit; if the server refuses one of them, each by itself.</summary>
    private static async Task RunAsync(PostgresLane lane, List<StatementWork> works)
    {
        if (works.Count == 0)
            return;
        try
        {
            await lane.RunAsync([.. works.SelectMany(work => work.Statements)]).ConfigureAwait(false);
        }
        catch (PostgresException) when (works.Count > 1)
        {
            foreach (var work in works)
                await RunAsync(lane, [work]).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            foreach (var work in works)
                work.Failure = cause;
        }
    }
}
