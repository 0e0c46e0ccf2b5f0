using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Bench.Office;

/// <summary>
/// Writes a floor's rooms, members and unread messages into the database, before any node has opened those rooms.
/// </summary>
internal static class UnreadHistory
{
    private const int MentionEvery = 20;

    /// <param name="store">Has its tables.</param>
    /// <param name="floor">The rooms.</param>
    /// <param name="unread">
    /// The messages of each room. They lie between those of other rooms, as they do in use.
    /// </param>
    public static async Task WriteAsync(StoreAddress store, Floor floor, int unread)
    {
        using var writer = IStoreWriter.For(store);
        var rows = new RoomRows(store);
        var now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        var random = new Random(2);
        await ToAllAsync(
                (id, members) =>
                    new(
                        id,
                        [
                            .. members.Select(
                                (user, index) => Entry(index + 1, Arrival(Floor.NameOf(user), index), index + 1, 0)
                            ),
                        ],
                        requiresPredecessor: false,
                        default,
                        [
                            .. members.Select(
                                (user, index) => rows.SetMember(id, new MemberChange(Floor.NameOf(user), index + 1))
                            ),
                        ]
                    )
            )
            .ConfigureAwait(false);
        foreach (var count in Enumerable.Range(1, unread))
        {
            await ToAllAsync(
                    (id, members) =>
                        new(
                            id,
                            [Entry(members.Length + count, Message(members), members.Length, count)],
                            requiresPredecessor: false,
                            default
                        )
                )
                .ConfigureAwait(false);
        }

        Task ToAllAsync(Func<string, int[], EventsWork> work) =>
            Task.WhenAll(floor.Members.Select(room => writer.WriteAsync(work(RoomJournal.IdOf(room.Key), room.Value))));

        SaidEvent Message(int[] members) =>
            new(Floor.NameOf(members[random.Next(members.Length)]), TextIn(members, random));

        JournalEntry Entry(long seq, RoomEvent happened, int members, long messages)
        {
            var (serializer, manifest, bytes) = RoomWire.Serialize(
                new StoredEvent(happened, now, default, members) { Messages = messages }
            );
            return new JournalEntry(seq, serializer, manifest, bytes);
        }
    }

    /// <summary>About 60 characters. One text in twenty mentions a member.</summary>
    public static string TextIn(int[] members, Random random)
    {
        var mention = random.Next(MentionEvery) == 0 ? $"@{Floor.NameOf(members[random.Next(members.Length)])} " : "";
        return $"{mention}The figures for order {random.Next(1_000)} are in, have a look before lunch.";
    }

    private static RoomEvent Arrival(string user, int index) =>
        index == 0 ? new CreatedEvent(user) : new JoinedEvent(user);
}
