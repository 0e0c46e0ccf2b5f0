using System.Runtime.CompilerServices;
using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>
/// Reads entities from the journal without starting their actors, for work that visits many of them. Thread-safe.
/// </summary>
internal sealed class StoredEntities(JournalStore journal)
{
    private const int EventsPerRead = 100;

    private readonly RecoveryQueries _queries = new(journal);

    /// <exception cref="InvalidDataException">An event cannot be read or applied.</exception>
    public async Task<IJsonMemory> LoadAsync(EntityKind kind, string key, long upToSeq, CancellationToken cancel)
    {
        var memory = kind.NewMemory(key);
        var id = EntityKind.PersistenceIdOf(key);
        var snapshots = await _queries.SnapshotAsync(id, upToSeq, DateTime.MaxValue, cancel).ConfigureAwait(false);
        if (snapshots is [var saved] && JsonWire.TryReadSnapshot(saved.Manifest, saved.Bytes) is { } snapshot)
            memory.TryRestore(snapshot, saved.Seq);
        var events = EventsAsync(id, memory.Head, cancel).TakeWhile(row => row.Seq <= upToSeq);
        await foreach (var (seq, stored) in events.ConfigureAwait(false))
            memory.Replay(stored, seq);
        return memory;
    }

    /// <summary>Returns the number of an entity's newest event, and whether that event has deleted it.</summary>
    public async Task<(long Seq, bool IsDeletion)> NewestAsync(string persistenceId, CancellationToken cancel)
    {
        var newest = await _queries.HighestAsync(persistenceId, 0, cancel).ConfigureAwait(false);
        try
        {
            var events = EventsAsync(persistenceId, newest - 1, cancel);
            return (newest, await events.AnyAsync(row => row.Event.Content.IsDeletion, cancel).ConfigureAwait(false));
        }
        catch (InvalidDataException)
        {
            return (newest, false); // Loading the entity reports the damaged row.
        }
    }

    /// <exception cref="InvalidDataException">A row is damaged.</exception>
    public async IAsyncEnumerable<(long Seq, JsonEvent Event)> EventsAsync(
        string persistenceId,
        long after,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        while (await _queries.EventsAsync(persistenceId, after + 1, EventsPerRead).ConfigureAwait(false) is { } page)
        {
            cancel.ThrowIfCancellationRequested();
            foreach (var row in page.Where(row => !row.IsDeleted))
                yield return (row.Seq, JsonRow.ReadAt(row.Seq, row.Manifest, row.Bytes));
            after = page[^1].Seq;
        }
    }
}
