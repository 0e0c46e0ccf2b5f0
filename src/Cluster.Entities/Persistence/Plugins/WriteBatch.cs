using System.Collections.Immutable;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace ActorCluster.Persistence;

/// <summary>
/// Serializes the atomic writes that one actor has sent together. A write that cannot be serialized is rejected without
/// affecting the others.
/// </summary>
/// <remarks>Every event passes through here, on the journal's actor, so it allocates only what a write needs.</remarks>
internal sealed class WriteBatch(ExtendedActorSystem system, string? defaultSerializer)
{
    private readonly List<JournalEntry> _entries = [];
    private readonly List<StoreStatement> _extraStatements = [];
    private List<Exception?>? _rejections;
    private IPersistentRepresentation? _first;
    private int _writes;

    /// <summary>
    /// An entry for each write: the reason for its rejection, or null. The list is null if no write was rejected.
    /// </summary>
    public IImmutableList<Exception?>? Rejections => _rejections?.ToImmutableList();

    private (int Entries, int Statements) Size => (_entries.Count, _extraStatements.Count);

    public void Add(AtomicWrite write)
    {
        var events = (IImmutableList<IPersistentRepresentation>)write.Payload;
        var before = Size;
        _entries.EnsureCapacity(before.Entries + events.Count);
        try
        {
            for (var i = 0; i < events.Count; i++)
            {
                if (Untagged(events[i].Payload).Payload is ISharesCommit { IsStored: true })
                    continue;
                _first ??= events[i];
                Add(events[i].Payload, events[i].SequenceNr);
            }
            _rejections?.Add(null);
        }
        catch (Exception cause)
        {
            CutTo(before);
            _rejections ??= [.. new Exception?[_writes]];
            _rejections.Add(cause);
        }

        _writes++;
    }

    /// <summary>Returns the work that stores the accepted writes; null if there is nothing to store.</summary>
    public EventsWork? ToWork(CancellationToken cancel)
    {
        if (_entries.Count == 0)
            return null;
        var first = Untagged(_first!.Payload).Payload;
        return new EventsWork(_first.PersistenceId, _entries, first is IRequiresPredecessor, cancel, _extraStatements)
        {
            Abandoned = first is IMayBeAbandoned writer ? writer.Abandoned : CancellationToken.None,
            // An event that an adapter has tagged lets none join, because those would not pass the adapter.
            BeforeCommit = _first.Payload is ISharesCommit { Open: { } open } ? () => AddJoined(open) : null,
        };
    }

    private static (object Payload, IImmutableSet<string>? Tags) Untagged(object payload) =>
        payload is Tagged tagged ? (tagged.Payload, tagged.Tags) : (payload, null);

    private void AddJoined(OpenWrite open)
    {
        var events = open.Close();
        var before = Size;
        try
        {
            for (var i = 0; i < events.Count; i++)
                Add(events[i], _entries[^1].Seq + 1);
            open.Joined = events.Count;
        }
        catch (Exception)
        {
            CutTo(before); // The actor's next write has these events, and is rejected with the same error.
        }
    }

    private void Add(object adapted, long seq)
    {
        var (payload, tags) = Untagged(adapted);
        var (serializer, manifest, bytes) = StoredBytes.Of(payload, system, defaultSerializer);
        _entries.Add(new JournalEntry(seq, serializer, manifest, bytes, tags));
        if (payload is IHasExtraStatements { ExtraStatements: { Count: > 0 } extraStatements })
            _extraStatements.AddRange(extraStatements);
    }

    private void CutTo((int Entries, int Statements) size)
    {
        _entries.RemoveRange(size.Entries, _entries.Count - size.Entries);
        _extraStatements.RemoveRange(size.Statements, _extraStatements.Count - size.Statements);
    }
}
