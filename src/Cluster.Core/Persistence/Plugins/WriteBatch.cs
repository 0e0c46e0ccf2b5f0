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
    private List<StoreStatement>? _extraStatements;
    private List<Exception?>? _rejections;
    private IPersistentRepresentation? _first;
    private int _writes;

    /// <summary>
    /// An entry for each write: the reason for its rejection, or null. The list is null if no write was rejected.
    /// </summary>
    public IImmutableList<Exception?>? Rejections => _rejections?.ToImmutableList();

    public void Add(AtomicWrite write)
    {
        var events = (IImmutableList<IPersistentRepresentation>)write.Payload;
        var entriesBefore = _entries.Count;
        var extraStatementsBefore = _extraStatements?.Count ?? 0;
        _first ??= events[0];
        _entries.EnsureCapacity(entriesBefore + events.Count);
        try
        {
            for (var i = 0; i < events.Count; i++)
                Add(events[i]);
            _rejections?.Add(null);
        }
        catch (Exception cause)
        {
            _entries.RemoveRange(entriesBefore, _entries.Count - entriesBefore);
            _extraStatements?.RemoveRange(extraStatementsBefore, _extraStatements.Count - extraStatementsBefore);
            _rejections ??= [.. new Exception?[_writes]];
            _rejections.Add(cause);
        }

        _writes++;
    }

    /// <summary>Returns the work that stores the accepted writes; null if all were rejected.</summary>
    public EventsWork? ToWork(CancellationToken cancel)
    {
        if (_entries.Count == 0)
            return null;
        var first = Untagged(_first!).Payload;
        return new EventsWork(_first!.PersistenceId, _entries, first is IRequiresPredecessor, cancel, _extraStatements)
        {
            Abandoned = first is IMayBeAbandoned writer ? writer.Abandoned : CancellationToken.None,
        };
    }

    private static (object Payload, IImmutableSet<string>? Tags) Untagged(IPersistentRepresentation message) =>
        message.Payload is Tagged tagged ? (tagged.Payload, tagged.Tags) : (message.Payload, null);

    private void Add(IPersistentRepresentation message)
    {
        var (payload, tags) = Untagged(message);
        var (serializer, manifest, bytes) = StoredBytes.Of(payload, system, defaultSerializer);
        _entries.Add(new JournalEntry(message.SequenceNr, serializer, manifest, bytes, tags));
        if (payload is IHasExtraStatements { ExtraStatements: { Count: > 0 } extraStatements })
            (_extraStatements ??= []).AddRange(extraStatements);
    }
}
