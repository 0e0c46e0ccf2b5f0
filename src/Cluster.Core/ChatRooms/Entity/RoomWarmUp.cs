using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Actor;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Exercises a temporary room before the node hosts real ones. The first run of a room's code takes seconds, for JIT
/// compilation and other initialization. Without the warm-up, the users of the first room that moves here would wait
/// for that.
/// </summary>
internal static class RoomWarmUp
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Writes, snapshots, recovers and deletes the room. It never fails, because other checks report an unavailable
    /// database.
    /// </summary>
    /// <param name="system">A system that <see cref="JournalSetup"/> has configured.</param>
    /// <param name="room">A key that no other room has.</param>
    /// <param name="journal">The journal that this node's rooms use.</param>
    public static async Task RunAsync(ActorSystem system, string room, RoomJournal journal)
    {
        try
        {
            using var timeout = new CancellationTokenSource(s_timeout);
            await RunActorAsync(SnapshotRule.TailMax / 4, timeout.Token).ConfigureAwait(false); // Ends with a snapshot.
            await RunActorAsync(1, timeout.Token).ConfigureAwait(false);
            await RunActorAsync(1, timeout.Token).ConfigureAwait(false); // Recovers from a snapshot and a later event.
        }
        catch (Exception)
        {
            // The database is unavailable, or the machine is busy.
        }
        try
        {
            using var timeout = new CancellationTokenSource(s_timeout);
            var store = JournalStore.Of(system);
            // Delete the events first. The save of the last snapshot may still be in flight, and it stores nothing once
            // its event is gone.
            (string Table, string Key)[] tables =
            [
                (JournalSchema.Snapshots, "persistence_id"),
                (RoomSchema.Members, "room"),
            ];
            await store
                .WriteAsync(
                    new StatementWork(
                        [
                            .. TemporaryRows.Delete(store.Address, RoomJournal.IdOf(room)),
                            .. tables.Select(t => new StoreStatement(
                                $"DELETE FROM {store.Address.Table(t.Table)} WHERE {t.Key} = @id",
                                ("id", RoomJournal.IdOf(room))
                            )),
                        ],
                        timeout.Token
                    )
                )
                .ConfigureAwait(false);
        }
        catch (Exception)
        {
            // Remaining rows are deleted after the next start.
        }

        // Starts the room's actor, posts messages, queries the room and stops the actor.
        async Task RunActorAsync(int messages, CancellationToken timeout)
        {
            var actor = system.ActorOf(ChatRoomActor.PropsOf(room, new RoomActorSetup(journal)));
            try
            {
                var client = new ClientId((UInt128)Random.Shared.NextInt64());
                await Task.WhenAll(
                        Enumerable
                            .Range(1, messages + 1)
                            .Select(number => actor.Ask<CallReplies>(Call(client, number), timeout))
                    )
                    .ConfigureAwait(false);
                await actor.Ask<CallReplies>(new RoomQuery(room, 0, ""), timeout).ConfigureAwait(false);
            }
            finally
            {
                // Wait for the stop, or the actor could write after its rows were deleted.
                await actor.GracefulStop(s_timeout, StopEntity.Instance).ConfigureAwait(false);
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
