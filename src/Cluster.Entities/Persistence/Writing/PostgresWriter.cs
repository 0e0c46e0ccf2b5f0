using System.Text;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Persistence;

/// <summary>
/// Writes the journal to PostgreSQL. Events that were queued during the previous commit are inserted together, by one
/// statement.
/// </summary>
internal sealed class PostgresWriter : IStoreWriter
{
    public const int DefaultLanes = 2;

    private readonly StoreQueue _queue = new();

    /// <param name="store">The database.</param>
    /// <param name="lanes">
    /// The number of connections. With two, one prepares the next commit while the other waits for the disk.
    /// </param>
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
            var groups = writes
                .OfType<EventsWork>()
                .GroupBy(w => (HasExtras: w.ExtraStatements.Count > 0, IsTemporary: TemporaryRows.Has(w.Id)));
            foreach (var alike in groups)
                await WriteAsync(lane, [.. alike]).ConfigureAwait(false);
            // Complete the events first, so that no message waits for bookkeeping such as read positions.
            StoreQueue.CompleteAll([.. writes.OfType<EventsWork>()]);
            List<StatementWork> statements = [.. writes.OfType<StatementWork>()];
            await RunAsync(lane, statements).ConfigureAwait(false);
            await lane.PauseAsync().ConfigureAwait(false);
            store.Health.CommitEnded(StoreWork.FailureIn(writes));
            StoreQueue.CompleteAll([.. statements]);
            // Such commits take several round trips. Let waiting actors run first, so that more share the next.
            if (writes.Exists(write => write is EventsWork { ExtraStatements.Count: > 0 }))
                await Task.Yield();
        }

        _queue.Close(); // This wakes the next lane, so that it stops too.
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
        catch (Exception error) when (writes.Count > 1 && MayBeCausedByOneWrite(error))
        {
            // Splitting the batch below finds the write that causes it.
        }
        catch (Exception cause)
        {
            foreach (var write in writes)
                write.Failure = cause;
            return;
        }

        if (writes.Count == 1)
        {
            writes[0].FailWithConflict();
            return;
        }

        // One failing write must not fail the others, so each half is retried separately.
        var half = writes.Count / 2;
        await WriteAsync(lane, writes[..half]).ConfigureAwait(false);
        await WriteAsync(lane, writes[half..]).ConfigureAwait(false);
    }

    /// <summary>
    /// Matches the SQLSTATE classes 22 (data exception), 23 (constraint violation) and 54 (limit exceeded), a deadlock,
    /// and a text that the driver cannot encode.
    /// </summary>
    private static bool MayBeCausedByOneWrite(Exception error) =>
        error
            is EncoderFallbackException
                or InvalidCastException { InnerException: EncoderFallbackException }
                or PostgresException { SqlState: ['2', '2' or '3', ..] or ['5', '4', ..] or "40P01" };

    /// <summary>
    /// Runs all statements in one commit. If the server rejects that, it runs each unit of work separately.
    /// </summary>
    private static async Task RunAsync(PostgresLane lane, List<StatementWork> works)
    {
        if (works.Count == 0)
            return;
        try
        {
            await lane.RunAsync([.. works.SelectMany(work => work.Statements)]).ConfigureAwait(false);
        }
        catch (Exception error) when (works.Count > 1 && (error is PostgresException || MayBeCausedByOneWrite(error)))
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
