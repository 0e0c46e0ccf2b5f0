using ActorCluster.ChatRooms;
using ActorCluster.Persistence;

namespace ActorCluster.Tests.Storage;

/// <summary>Writes events straight into a journal, as another node would have.</summary>
internal sealed class FilledJournal(TestStore store) : IDisposable
{
    private readonly IStoreWriter _writer = IStoreWriter.For(store.Address);
    private readonly RoomRows _rows = new(store.Address);
    private readonly Dictionary<string, long> _messages = [];

    /// <summary>Each room's events as they read now.</summary>
    public Dictionary<string, List<RoomItem>> Rooms { get; } = [];

    public long Now { get; private set; } = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();

    public Task AddAsync(string room, params IEnumerable<RoomEvent> events)
    {
        var items = Rooms[room] = Rooms.GetValueOrDefault(room, []);
        List<JournalEntry> entries = [];
        List<ActorCluster.Storage.StoreStatement> beside = [];
        foreach (var happened in events)
        {
            var stored = new StoredEvent(happened, ++Now, default, 1)
            {
                Messages = _messages[room] = _messages.GetValueOrDefault(room) + (happened is SaidEvent ? 1 : 0),
            };
            items.Add(stored.ToItem(items.Count + 1));
            var (serializer, manifest, bytes) = RoomWire.Serialize(stored);
            entries.Add(new JournalEntry(items.Count, serializer, manifest, bytes));
            if (happened is CreatedEvent or JoinedEvent)
                beside.Add(_rows.SetMember(RoomJournal.IdOf(room), new MemberChange(happened.User, items.Count)));
            if (happened is not ChangedEvent changed)
                continue;
            var message = items[(int)changed.MessageSeq - 1];
            items[(int)changed.MessageSeq - 1] = message = message with
            {
                Event = changed.Apply((SaidEvent)message.Event, items.Count),
            };
            beside.Add(
                _rows.Rewrite(room, changed.MessageSeq, new StoredEvent(message.Event, message.AtUnixMs, default, 1))
            );
        }

        return _writer.WriteAsync(
            new EventsWork(RoomJournal.IdOf(room), entries, requiresPredecessor: true, default, beside)
        );
    }

    public void Dispose() => _writer.Dispose();
}
