using System.Collections.Concurrent;
using System.Collections.Immutable;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql.Journal;

namespace ActorCluster.Persistence;

/// <summary>
/// Akka's SQL journal with batching: the events of many actors share a commit, and their recoveries share queries. An
/// actor whose write conflicts, or whose rows cannot be read, fails alone.
/// </summary>
internal sealed class ClusterJournal : SqlWriteJournal
{
    private readonly ConcurrentDictionary<string, Task> _writesInFlight = new(StringComparer.Ordinal);
    private readonly ExtendedActorSystem _system = (ExtendedActorSystem)Context.System;
    private readonly JournalStore _store = JournalStore.Of(Context.System);
    private readonly RecoveryQueries _queries;
    private readonly string? _defaultSerializer;

    public ClusterJournal(Config config)
        : base(config)
    {
        _queries = new RecoveryQueries(_store);
        _defaultSerializer = config.GetString("serializer", null);
    }

    /// <summary>
    /// Waits for the actor's write in flight before it reads, because the actor's next incarnation must see that write.
    /// </summary>
    public override Task<long> ReadHighestSequenceNrAsync(
        string persistenceId,
        long fromSequenceNr,
        CancellationToken cancellationToken
    )
    {
        return _writesInFlight.TryGetValue(persistenceId, out var writing) ? ReadAfterAsync(writing) : ReadAsync();

        Task<long> ReadAsync() => _queries.HighestAsync(persistenceId, fromSequenceNr, cancellationToken);

        async Task<long> ReadAfterAsync(Task write)
        {
            await write.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return await ReadAsync().ConfigureAwait(false);
        }
    }

    /// <exception cref="InvalidDataException">
    /// An event cannot be deserialized. The inner exception is the serializer's.
    /// </exception>
    public override async Task ReplayMessagesAsync(
        IActorContext context,
        string persistenceId,
        long fromSequenceNr,
        long toSequenceNr,
        long max,
        Action<IPersistentRepresentation> recoveryCallback
    )
    {
        var after = Math.Max(fromSequenceNr, 1) - 1;
        while (after < toSequenceNr && max > 0)
        {
            var page = await _queries
                .EventsAsync(persistenceId, after + 1, Math.Min(toSequenceNr - after, max))
                .ConfigureAwait(false);
            if (page is null)
                return;
            foreach (var row in page)
            {
                after = row.Seq;
                if (after > toSequenceNr)
                    return;
                if (row.IsDeleted)
                    continue;
                recoveryCallback(Deserialize(persistenceId, row));
                max--;
            }
        }
    }

    /// <returns>
    /// Null if all writes succeeded. Otherwise an entry for each write: its serialization error, or null if it was
    /// written.
    /// </returns>
    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages,
        CancellationToken cancellationToken
    )
    {
        var writes = messages as IReadOnlyList<AtomicWrite> ?? [.. messages];
        for (var i = 1; i < writes.Count; i++)
        {
            if (writes[i].PersistenceId != writes[0].PersistenceId)
                return WriteForEachIdAsync(writes, cancellationToken);
        }

        return WriteForOneIdAsync(writes, cancellationToken);
    }

    /// <summary>Handles a request that no persistent actor sends, but a program that copies a journal may.</summary>
    private async Task<IImmutableList<Exception>> WriteForEachIdAsync(
        IReadOnlyList<AtomicWrite> writes,
        CancellationToken cancel
    )
    {
        var rejections = new Exception[writes.Count];
        await Task.WhenAll(writes.Index().GroupBy(write => write.Item.PersistenceId).Select(WriteAsync))
            .ConfigureAwait(false);
        return [.. rejections];

        async Task WriteAsync(IEnumerable<(int Index, AtomicWrite Item)> ofOneId)
        {
            var results = await WriteForOneIdAsync(ofOneId.Select(write => write.Item), cancel).ConfigureAwait(false);
            foreach (var (write, rejection) in ofOneId.Zip(results ?? []))
                rejections[write.Index] = rejection;
        }
    }

    private async Task<IImmutableList<Exception>> WriteForOneIdAsync(
        IEnumerable<AtomicWrite> messages,
        CancellationToken cancel
    )
    {
        var batch = new WriteBatch(_system, _defaultSerializer);
        foreach (var write in messages)
            batch.Add(write);
        if (batch.ToWork(cancel) is not { } events)
            return batch.Rejections!;

        var writing = _writesInFlight[events.Id] = _store.WriteAsync(events);
        try
        {
            await writing.ConfigureAwait(false);
            return batch.Rejections!;
        }
        finally
        {
            _writesInFlight.TryRemove(KeyValuePair.Create(events.Id, writing));
        }
    }

    protected override Task DeleteMessagesToAsync(
        string persistenceId,
        long toSequenceNr,
        CancellationToken cancellationToken
    ) =>
        _store.WriteAsync(
            new StatementWork(JournalRows.DeleteUpTo(_store.Address, persistenceId, toSequenceNr), cancellationToken)
        );

    private Persistent Deserialize(string id, in PersistedRow row)
    {
        try
        {
            var payload = StoredBytes.Read(row, _system, _defaultSerializer);
            return new Persistent(
                payload,
                row.Seq,
                id,
                row.Manifest,
                sender: ActorRefs.NoSender,
                timestamp: row.Created
            );
        }
        catch (Exception cause)
        {
            throw new InvalidDataException($"Event {row.Seq} of {id} cannot be deserialized: {cause.Message}", cause);
        }
    }
}
