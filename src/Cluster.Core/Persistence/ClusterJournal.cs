using System.Collections.Concurrent;
using System.Collections.Immutable;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Akka.Persistence.Sql.Journal;

namespace ActorCluster.Persistence;

/// <summary>Akka's SQL journal, with a way of writing that is ours: events of many actors share a commit, and one that conflicts fails alone.</summary>
/// <remarks>All reads are Akka's.</remarks>
internal sealed class ClusterJournal : SqlWriteJournal
{
    private readonly ConcurrentDictionary<string, Task> _writing = new(StringComparer.Ordinal);
    private readonly ExtendedActorSystem _system = (ExtendedActorSystem)Context.System;
    private readonly JournalStore _store = JournalStore.Of(Context.System);

    public ClusterJournal(Config config)
        : base(config)
    {
    }

    /// <summary>Waits for what is being written of the same actor: a new life must see it.</summary>
    public override async Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken)
    {
        await _store.Address.Reach().ConfigureAwait(false);
        if (_writing.TryGetValue(persistenceId, out var writing)) await writing.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return await base.ReadHighestSequenceNrAsync(persistenceId, fromSequenceNr, cancellationToken).ConfigureAwait(false);
    }

    /// <returns>For each of them why it was rejected, which is that nobody can write it; the others are written. Null where none was.</returns>
    protected override async Task<IImmutableList<Exception>> WriteMessagesAsync(IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        var (id, followsOn, entries, rejected) = ("", false, new List<JournalEntry>(), ImmutableList.CreateBuilder<Exception>());
        List<StoreStatement>? beside = null;
        foreach (var write in messages)
        {
            var payloads = (IImmutableList<IPersistentRepresentation>)write.Payload;
            if (rejected.Count == 0) (id, followsOn) = (write.PersistenceId, payloads[0].Payload is IFollowsOn);
            try
            {
                entries.AddRange(payloads.Select(Entry).ToList());
                foreach (var payload in payloads)
                    if (payload.Payload is IWritesBeside { Beside.Count: > 0 } also) (beside ??= []).AddRange(also.Beside);
                rejected.Add(null!);
            }
            catch (Exception cause)
            {
                rejected.Add(cause);
            }
        }
        if (entries.Count > 0) await WriteAsync(new EventsWork(id, entries, followsOn, cancellationToken, beside)).ConfigureAwait(false);
        return rejected.Exists(r => r is not null) ? rejected.ToImmutable() : null!;
    }

    protected override Task DeleteMessagesToAsync(string persistenceId, long toSequenceNr, CancellationToken cancellationToken) =>
        _store.WriteAsync(new StatementWork(JournalRows.DeleteUpTo(_store.Address, persistenceId, toSequenceNr), cancellationToken));

    private async Task WriteAsync(EventsWork events)
    {
        var writing = _writing[events.Id] = _store.WriteAsync(events);
        try { await writing.ConfigureAwait(false); }
        finally { _writing.TryRemove(KeyValuePair.Create(events.Id, writing)); }
    }

    private JournalEntry Entry(IPersistentRepresentation message)
    {
        var (payload, tags) = message.Payload is Tagged tagged ? (tagged.Payload, tagged.Tags) : (message.Payload, null);
        var (serializer, manifest, bytes) = StoredBytes.Of(payload, _system);
        return new JournalEntry(message.SequenceNr, serializer, manifest, bytes, tags);
    }
}
