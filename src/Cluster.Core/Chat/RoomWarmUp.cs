using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Akka.Actor;

namespace ActorCluster.Chat;

/// <summary>A room that a node makes for itself alone before it takes others in. What a process does for the first time takes it seconds, and people in a room that has just moved here would wait for it.</summary>
internal static class RoomWarmUp
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>Writes, saves, reads and deletes the room. Returns when that is over, however it went: that the store is away is told elsewhere.</summary>
    /// <param name="system">A system with <see cref="JournalSetup"/>.</param>
    /// <param name="room">A name that nobody else gives a room.</param>
    /// <param name="journal">As the rooms of this node use it.</param>
    public static async Task RunAsync(ActorSystem system, string room, RoomJournal journal)
    {
        try
        {
            using var over = new CancellationTokenSource(Patience);
            await LiveAsync(SnapshotRule.TailMax / 4, over.Token).ConfigureAwait(false); // Ends with a snapshot.
            await LiveAsync(1, over.Token).ConfigureAwait(false);
            await LiveAsync(1, over.Token).ConfigureAwait(false); // The first that reads a snapshot and an event behind it.
        }
        catch (Exception)
        {
            // The store is away, or the machine is busy.
        }
        try
        {
            using var over = new CancellationTokenSource(Patience);
            var store = JournalStore.Of(system);
            // In this order: the last snapshot may be under way, and is saved with its event or not at all.
            (string Table, string Key)[] tables =
            [
                (JournalSchema.Journal, "persistence_id"),
                (JournalSchema.Snapshots, "persistence_id"),
                (RoomSchema.Members, "room"),
            ];
            await store
                .WriteAsync(
                    new StatementWork(
                        [
                            .. tables.Select(t => new StoreStatement(
                                $"DELETE FROM {store.Address.Table(t.Table)} WHERE {t.Key} = @id",
                                ("id", RoomJournal.IdOf(room))
                            )),
                        ],
                        over.Token
                    )
                )
                .ConfigureAwait(false);
        }
        catch (Exception)
        {
            // What is left is deleted after the next start.
        }

        async Task LiveAsync(int messages, CancellationToken over)
        {
            var owner = system.ActorOf(
                ChatRoomActor.PropsOf(room, new RoomOwnerSetup(journal, new EventRetention(TimeSpan.Zero, 0)))
            );
            try
            {
                var client = new ClientId((UInt128)Random.Shared.NextInt64());
                await Task.WhenAll(
                        Enumerable
                            .Range(1, messages + 1)
                            .Select(number => owner.Ask<EntityAnswers>(Call(client, number), over))
                    )
                    .ConfigureAwait(false);
                await owner.Ask<EntityAnswers>(new RoomQuery(room, 0, ""), over).ConfigureAwait(false);
            }
            finally
            {
                await owner.GracefulStop(Patience, StopEntity.Instance).ConfigureAwait(false); // Else it could write after all was deleted.
            }
        }

        RoomCall Call(ClientId client, int number) =>
            new(
                room,
                number,
                number == 1 ? new JoinCommand("me") : new SayCommand("me", "Can you hear me?"),
                new CommandId(client, number),
                number - 1
            );
    }
}
