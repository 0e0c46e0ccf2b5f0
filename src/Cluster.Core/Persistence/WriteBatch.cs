using System.Collections.Immutable;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace ActorCluster.Persistence;

/// <summary>Serializes the atomic writes that one actor has sent together. One that cannot be serialized is rejected alone.</summary>
/// <remarks>Every event passes through here, on the journal's actor, so it allocates only what a write needs.</remarks>
internal sealed class WriteBatch(ExtendedActorSystem system)
{
    private readonly List<JournalEntry> _entries = [];
    private List<StoreStatement>? _beside;
    private List<Exception?>? _rejections;
    private IPersistentRepresentation? _first;
    private int _writes;

    /// <summary>For each write, why it was rejected, or null. Null if none was.</summary>
    public IImmutableList<Exception?>? Rejections => _rejections?.ToImmutableList();

    public void Add(AtomicWrite write)
    {
        var events = (IImmutableList<IPersistentRepresentation>)write.Payload;
        var entriesBefore = _entries.Count;
        var besideBefore = _beside?.Count ?? 0;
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
            _beside?.RemoveRange(besideBefore, _beside.Count - besideBefore);
            _rejections ??= [.. new Exception?[_writes]];
            _rejections.Add(cause);
        }

        _writes++;
    }

    /// <summary>Null if all writes were rejected.</summary>
    public EventsWork? ToWork(CancellationToken cancel)
    {
        if (_entries.Count == 0)
            return null;
        var first = Untagged(_first!).Payload;
        return new EventsWork(_first!.PersistenceId, _entries, first is IFollowsOn, cancel, _beside)
        {
            Abandoned = first is IMayBeAbandoned writer ? writer.Abandoned : CancellationToken.None,
        };
    }

    private static (object Payload, IImmutableSet<string>? Tags) Untagged(IPersistentRepresentation message) =>
        message.Payload is Tagged tagged ? (tagged.Payload, tagged.Tags) : (message.Payload, null);

    private void Add(IPersistentRepresentation message)
    {
        var (payload, tags) = Untagged(message);
        var (serializer, manifest, bytes) = StoredBytes.Of(payload, system);
        _entries.Add(new JournalEntry(message.SequenceNr, serializer, manifest, bytes, tags));
        if (payload is IWritesBeside { Beside: { Count: > 0 } beside })
            (_beside ??= []).AddRange(beside);
    }
}
