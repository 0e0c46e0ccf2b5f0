using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.UserData;

/// <summary>Finds where a user id is stored, by reading the database without starting any room's actor.</summary>
/// <remarks>Each call throws <see cref="DbException"/> if the database is unavailable.</remarks>
internal sealed class UserTraces(StoreAddress store, StoreReader reader, string user)
{
    private const int SnapshotsPerQuery = 100;
    private const int RowsPerQuery = 1_000;

    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>Returns whether anything is stored about the id.</summary>
    public async Task<bool> AnyAsync(CancellationToken cancel)
    {
        string[] tables =
        [
            RoomSchema.Members,
            RoomSchema.DisplayNames,
            DirectoryNames.Name,
            RoomSchema.Blocks,
            PresenceStore.Table,
            PushTables.Devices,
            ClaimTable.Name,
            FileTables.FilesName,
            ErasureTable.Requests,
            ErasureTable.Completions,
        ];
        var rows = tables.Select(table => $"EXISTS (SELECT 1 FROM {store.Table(table)} WHERE user_name = @user)");
        var any = new StoreStatement($"SELECT 1 WHERE {string.Join(" OR ", rows)}", ("user", user));
        if ((await reader.ReadAsync(any, _ => true).ConfigureAwait(false)).Count > 0)
            return true;
        await foreach (var rooms in RoomsAsync(skipsMessages: false, cancel).ConfigureAwait(false))
        {
            if (rooms.Count > 0)
                return true;
        }

        return false;
    }

    /// <summary>
    /// Yields, in batches, the keys of the rooms that refer to the id. A room may occur more than once.
    /// </summary>
    /// <remarks>
    /// When the retention deletes a room's old events from the journal, the members and rights that they created remain
    /// only in the room's snapshot. The journal is searched before the snapshots, so that a room whose events are
    /// deleted during the search is still found by its snapshot.
    /// </remarks>
    public async IAsyncEnumerable<List<string>> RoomsAsync(
        bool skipsMessages,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        IAsyncEnumerable<List<string>>[] sources =
        [
            InJournalAsync(skipsMessages, cancel),
            InSnapshotsAsync(cancel),
            ListedAsync(cancel),
        ];
        foreach (var source in sources)
        {
            await foreach (var rooms in source.ConfigureAwait(false))
                yield return rooms;
        }
    }

    /// <summary>Yields, in batches, the keys of the rooms in the user's own room list.</summary>
    public async IAsyncEnumerable<List<string>> ListedAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        var page = $"""
            SELECT room FROM {store.Table(RoomSchema.Members)}
            WHERE user_name = @user AND room > @after
            ORDER BY room LIMIT {RowsPerQuery}
            """;
        for (var after = ""; ; cancel.ThrowIfCancellationRequested())
        {
            var ids = await reader
                .ReadAsync(new(page, ("user", user), ("after", after)), row => row.GetString(0))
                .ConfigureAwait(false);
            if (ids.Count == 0)
                yield break;
            yield return ids.ConvertAll(RoomJournal.RoomOf);
            after = ids[^1];
        }
    }

    /// <summary>
    /// Decodes a snapshot, or returns null if it is damaged. A damaged row stops its room, but must not stop an
    /// erasure.
    /// </summary>
    private static RoomSnapshot? DecodeSnapshot(byte[] bytes)
    {
        try
        {
            return RoomWire.ReadSnapshot(RoomWire.Snapshot, bytes);
        }
        catch (InvalidProtocolBufferException)
        {
            return null;
        }
    }

    private async IAsyncEnumerable<List<string>> InJournalAsync(
        bool skipsMessages,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var rows = new UserRows(store, reader, user) { AlsoAsTarget = true, SkipsMessages = skipsMessages };
        for (
            var position = 0L;
            await rows.NextAsync(position).ConfigureAwait(false) is var (found, reached);
            position = reached
        )
        {
            cancel.ThrowIfCancellationRequested();
            yield return found.ConvertAll(row => row.Room);
        }
    }

    private async IAsyncEnumerable<List<string>> InSnapshotsAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        var containsUser = store.Sql.HasBytes("snapshot", "user");
        var page = $"""
            SELECT persistence_id, snapshot FROM {store.Table(JournalSchema.Snapshots)}
            WHERE persistence_id > @after AND manifest = '{RoomWire.Snapshot}' AND {containsUser}
            ORDER BY persistence_id LIMIT {SnapshotsPerQuery}
            """;
        for (var after = ""; ; cancel.ThrowIfCancellationRequested())
        {
            var rows = await reader
                .ReadAsync(new(page, ("after", after), ("user", Encoding.UTF8.GetBytes(user))), row =>
                    (Id: row.GetString(0), HasUser: HasUser(row.GetFieldValue<byte[]>(1)))
                )
                .ConfigureAwait(false);
            if (rows.Count == 0)
                yield break;
            yield return [.. rows.Where(row => row.HasUser).Select(row => RoomJournal.RoomOf(row.Id))];
            after = rows[^1].Id;
        }
    }

    private bool HasUser(byte[] bytes) =>
        DecodeSnapshot(bytes) is { Metadata: var metadata } snapshot
        && (
            snapshot.CreatedBy == user
            || metadata.LastOwner == user
            || snapshot.Members.Any(member => member.User == user)
            || metadata.Invited.Concat(metadata.FormerGuests).Concat(metadata.Blockers).Contains(user)
            || (
                snapshot.State is ConferenceState conference
                && conference.Participants.Any(participant => participant.Name == user)
            )
        );
}
