using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.Commands;

/// <summary>Wakes the rooms that have open messages, so that one whose node has died with its writer's still interrupts them.</summary>
internal static class DraftSweep
{
    private static readonly TimeSpan s_every = TimeSpan.FromSeconds(30);

    public static async Task RunAsync(RoomJournal journal, IRoomHost host, TimeProvider time, CancellationToken stop)
    {
        while (true)
        {
            await Task.Delay(s_every, time, stop).ConfigureAwait(false);
            try
            {
                if (journal.IsAway()) continue;
                foreach (var room in await journal.Drafts.RoomsAsync().ConfigureAwait(false)) host.AskForDraft(room, of: 0);
            }
            catch (Exception cause) when (StoreErrors.IsOfTheStore(cause))
            {
                // The node reports that the database fails.
            }
        }
    }
}
