using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>
/// Writes the journal to an SQLite file, on a dedicated thread because SQLite blocks. Writes that were queued during
/// one commit share the next one.
/// </summary>
internal sealed class SqliteWriter : IStoreWriter
{
    private readonly StoreQueue _queue = new();
    private readonly StoreAddress _store;
    private readonly WriteTurnstile _turnstile;
    private readonly SqliteLane _lane;

    public SqliteWriter(StoreAddress store)
    {
        _store = store;
        _lane = new(store);
        _turnstile = WriteTurnstile.Open(store);
        new Thread(Loop) { IsBackground = true, Name = "journal" }.Start();
    }

    public Task WriteAsync(StoreWork work)
    {
        _queue.Add(work);
        return work.Done;
    }

    public void Dispose() => _queue.Close();

    private void Loop()
    {
        while (_queue.Wait())
        {
            _store.Health.CommitBegins();
            var writes = WriteInTurn();
            _store.Health.CommitEnded(StoreWork.FailureIn(writes));
            StoreQueue.CompleteAll(writes);
        }
        _lane.Dispose();
        _turnstile.Dispose();
    }

    /// <summary>
    /// Waits for the commits of other processes, and only then takes the writes, so that those which arrive meanwhile
    /// share the commit. Returns them, each with its outcome.
    /// </summary>
    private List<StoreWork> WriteInTurn()
    {
        List<StoreWork>? writes = null;
        var holdsTurnstile = false;
        try
        {
            _turnstile.Enter();
            holdsTurnstile = true;
            writes = _queue.Take() ?? [];
            Commit(writes);
        }
        catch (Exception cause) // For example, the disk is full. The next commit reopens the file.
        {
            _lane.Dispose();
            writes ??= _queue.Take() ?? [];
            foreach (var write in writes)
                write.Failure ??= cause;
        }
        finally
        {
            if (holdsTurnstile)
                _turnstile.Leave();
        }

        return writes;
    }

    private void Commit(List<StoreWork> writes)
    {
        while (writes.Count > 0 && _lane.CommitOrFindConflict(writes) is { } conflict)
        {
            conflict.FailWithConflict();
            writes = writes.FindAll(other => other != conflict);
            // Other processes get a turn before the rest is retried, because a batch may have many conflicts.
            _turnstile.Leave();
            _turnstile.Enter();
        }
    }
}
