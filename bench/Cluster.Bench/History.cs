using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Bench;

/// <summary>
/// Fills the database of a stopped node with 1,000 rooms, whose messages lie between each other as they do in use.
/// </summary>
internal static class History
{
    public const int Rooms = 1_000;

    public static string RoomOf(int number) => $"room{number}";

    /// <summary>Makes the tables, by starting a node and stopping it.</summary>
    public static async Task<StoreAddress> PrepareAsync(TempFolder folder, string? postgres)
    {
        await using var node = await BenchNode.StartAsync("first", folder.Path, postgres).ConfigureAwait(false);
        return new StoreAddress(node.Store.IsPostgres, node.Store.ConnectionString, node.Store.Schema);
    }

    /// <param name="store">Without rooms.</param>
    /// <param name="messages">How many, in all rooms.</param>
    /// <param name="member">The one member of a room.</param>
    /// <param name="message">The next message of a room.</param>
    public static async Task WriteAsync(
        StoreAddress store,
        int messages,
        Func<int, string> member,
        Func<int, SaidEvent> message
    )
    {
        const int MessagesInARow = 10;
        using var writer = IStoreWriter.For(store);
        var (rows, now) = (new RoomRows(store), DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());
        await ToAllAsync(room =>
                Work(
                    room,
                    [Entry(1, new CreatedEvent(member(room)))],
                    [rows.SetMember(IdOf(room), new MemberChange(member(room), 1))]
                )
            )
            .ConfigureAwait(false);
        for (var seq = 2; seq - 2 < messages / Rooms; seq += MessagesInARow)
            await ToAllAsync(room =>
                    Work(
                        room,
                        [.. Enumerable.Range(seq, MessagesInARow).Select(each => Entry(each, message(room)))],
                        []
                    )
                )
                .ConfigureAwait(false);

        Task ToAllAsync(Func<int, EventsWork> work) =>
            Task.WhenAll(Enumerable.Range(0, Rooms).Select(room => writer.WriteAsync(work(room))));

        JournalEntry Entry(int seq, RoomEvent happened)
        {
            var (serializer, manifest, bytes) = RoomWire.Serialize(
                new StoredEvent(happened, now, default, 1) { Messages = seq - 1 }
            );
            return new JournalEntry(seq, serializer, manifest, bytes);
        }
    }

    private static string IdOf(int room) => RoomJournal.IdOf(RoomOf(room));

    private static EventsWork Work(int room, JournalEntry[] entries, StoreStatement[] beside) =>
        new(IdOf(room), entries, requiresPredecessor: false, default, beside);
}
