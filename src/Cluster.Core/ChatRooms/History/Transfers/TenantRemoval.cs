using ActorCluster.ChatRooms;
using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.Presence;

namespace ActorCluster.History;

/// <summary>Deletes all that a transfer copies, and leaves no tombstone, so that the rooms can return.</summary>
/// <remarks>
/// A room's actor may outlive its events. Its next write lacks a predecessor, so it stores nothing. The search index
/// drops its entries by itself, as after the retention.
/// </remarks>
internal static class TenantRemoval
{
    /// <summary>Returns false if a feed handler still needs the events.</summary>
    public static async Task<bool> TryRunAsync(
        HistorySite site,
        TenantRows tenant,
        TenantFeeds feeds,
        CancellationToken cancel
    )
    {
        var store = tenant.Store;
        var members = store.Table(RoomSchema.Members);
        if (!await feeds.IsHandledAsync().ConfigureAwait(false))
            return false;

        // Without members, no more notices are sent.
        await DeleteAsync(RoomSchema.Members, "room").ConfigureAwait(false);
        foreach (var id in await tenant.RoomsAsync(cancel).ConfigureAwait(false))
        {
            var head = await site.Journal.Entities.HighestOfAsync(id).ConfigureAwait(false);
            await tenant.DeleteEventsAsync(site.Writer, id, head + 1, cancel).ConfigureAwait(false);
        }

        (string Table, string Column)[] tables =
        [
            (JournalSchema.Snapshots, "persistence_id"),
            (FileTables.FilesName, "room"),
            (MentionTables.Name, "room"),
            (UncountedTable.Name, "room"),
            (PresenceStore.Table, "user_name"),
            .. TenantRows.Tables.Reverse(),
        ];
        foreach (var (table, column) in tables)
            await DeleteAsync(table, column).ConfigureAwait(false);

        // A file that returns keeps its id, so its old content must be gone by then.
        await site.Journal.Files.Contents.Sweeper.SweepAsync(withPreviousCopies: false, cancel).ConfigureAwait(false);
        return true;

        Task DeleteAsync(string table, string column)
        {
            // A user who is a guest in another tenant's room keeps their name there.
            var unlessGuest =
                table == RoomSchema.DisplayNames
                    ? $"AND NOT EXISTS (SELECT 1 FROM {members} m WHERE m.user_name = t.user_name)"
                    : "";
            var delete = tenant.Statement(
                $"DELETE FROM {store.Table(table)} t WHERE {TenantRows.Owns(column)} {unlessGuest}"
            );
            return site.Writer.WriteAsync(new StatementWork(delete, cancel));
        }
    }
}
