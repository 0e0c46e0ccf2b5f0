using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.Upgrades;
using ActorCluster.Users;

namespace ActorCluster.UserData;

/// <summary>
/// Carries out the erasure of one user. Every step is idempotent, so any node can continue from the stored position.
/// </summary>
/// <remarks>
/// A message is deleted by its room, because the room may be rewriting that row at the same moment. This class rewrites
/// only the rows that no room changes: the user's other events, expired messages, and the messages of a room that
/// cannot be started.
/// </remarks>
internal sealed class Eraser(
    UserErasure erasure,
    ChatHost host,
    RoomJournal journal,
    JournalStore writer,
    NodeCaches caches,
    EntityEraser entities,
    IReadOnlyList<IUserRows> features
)
{
    private const int RowsPerCommit = 200;
    private const int LogAttempts = 5;
    private const string LogRemains =
        "SQLite's write-ahead log may still hold the data, because a reader, such as a backup, was using it. "
        + "Once that has ended, run: PRAGMA wal_checkpoint(TRUNCATE)";

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_logPause = TimeSpan.FromSeconds(2);

    private readonly string _user = erasure.User;
    private readonly StoreAddress _store = journal.Store;
    private readonly StoreReader _reader = new(journal.Store, connectionsMax: 1);
    private readonly ErasureTable _table = new(journal.Store);
    private readonly IndexTables _index = new(journal.Store);
    private readonly BulkCommands _rooms = new(host);

    private UserTraces Traces => new(_store, _reader, _user);

    /// <summary>
    /// Runs the first phase, which removes the user's content and works with nodes of every release. Returns a
    /// description, for the operator, of the data that it could not remove.
    /// </summary>
    /// <remarks>
    /// Like the second phase, it throws if a room or the database is unavailable, and must then be run again.
    /// </remarks>
    public async Task<string> EraseContentAsync(StoreConnection connection, CancellationToken stop)
    {
        // A leave would end the user's open messages with their texts, which webhooks would then get.
        var related = new RelatedMessages(journal, _user);
        await DeleteOpenAsync().ConfigureAwait(false);

        // Leave all rooms, so that the user cannot add anything to a room while it is being searched.
        await foreach (var rooms in Traces.ListedAsync(stop).ConfigureAwait(false))
            await BulkCommands
                .InParallelAsync(rooms, room => _rooms.TrySendAsync(room, new LeaveCommand(_user), stop), stop)
                .ConfigureAwait(false);

        await DeleteOpenAsync().ConfigureAwait(false); // Another answer may have begun until the leave.
        await journal.Files.WithdrawAllOfAsync(_user).ConfigureAwait(false);
        var rows = new UserRows(_store, _reader, _user);
        var position = erasure.Position;
        while (await rows.NextAsync(position).ConfigureAwait(false) is var (found, reached))
        {
            await EraseAsync(found, stop).ConfigureAwait(false);
            var messages = found.Count(row =>
                row.Stored.Event is SaidEvent { IsDeleted: false } posted && posted.User == _user
            );

            // The search index still lists these messages. Put its segments that cover them on hold (see
            // IndexTables.OnHold), so that each segment is rebuilt only once, after the whole journal is processed.
            var changed = found.FindAll(row => row.Stored.Event is SaidEvent posted && posted.User == _user);
            StoreStatement[] holdStatements =
                changed.Count > 0 ? _index.Hold(changed[0].Position, changed[^1].Position) : [];
            await WriteAsync([.. holdStatements, _table.Advance(erasure, reached, messages)], stop)
                .ConfigureAwait(false);
            position = reached;
        }

        // The user's questions are deleted by now, so no further answer begins.
        await foreach (var (room, item) in related.OfBotsAsync().ConfigureAwait(false))
            await _rooms.TrySendAsync(room, ErasureRules.Deletion(item.Seq), stop).ConfigureAwait(false);

        // Have the segments on hold rebuilt. The loop below waits until their old versions have been deleted.
        await WriteAsync(_index.ReleaseHolds, stop).ConfigureAwait(false);
        var keptEntities = await entities.EraseAsync(stop).ConfigureAwait(false);
        await DeleteOutsideJournalAsync(stop).ConfigureAwait(false);
        await caches.DropAsync(_user, stop).ConfigureAwait(false);
        var remains = await journal.Files.DropAllOfAsync(_user, stop).ConfigureAwait(false);
        while (await connection.ReadAsync(db => db.CountAsync(_index.CountOutdated)).ConfigureAwait(false) > 0)
            await Task.Delay(s_pause, stop).ConfigureAwait(false);
        remains.Add(keptEntities);
        if (rows.Damaged > 0)
            remains.Add($"Damaged rows of the journal that name the user were left as they are: {rows.Damaged}.");
        remains.Add(await connection.ReadAsync(db => TakenOverTables.AdviceAsync(db, _store)).ConfigureAwait(false));
        return string.Join(" | ", remains.Where(text => text.Length > 0));

        async Task DeleteOpenAsync()
        {
            await foreach (var (room, seq) in related.OpenAsync().ConfigureAwait(false))
                await _rooms.TrySendAsync(room, ErasureRules.Deletion(seq), stop).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Runs the second phase, which removes the user id's memberships and rights in all rooms, and records the erasure
    /// as done.
    /// </summary>
    /// <param name="remains">The result of <see cref="EraseContentAsync"/>, which is stored with the erasure.</param>
    /// <param name="stop">Stops the work.</param>
    public async Task RemoveRightsAsync(string remains, CancellationToken stop)
    {
        await InEachRoomAsync(room => _rooms.TrySendAsync(room, new EraseCommand(_user), stop), stop)
            .ConfigureAwait(false);

        // A room deletes the user's rows in these tables itself. Delete them here too, for rooms that cannot be
        // started. A name from the directory may be stored again until the last membership is gone.
        string[] tables =
        [
            RoomSchema.Members,
            RoomSchema.Hidden,
            RoomSchema.Blocks,
            DirectoryNames.Name,
            NotifyChoices.Name,
            NotifyCommands.Name,
            FormerIds.Name,
        ];
        await WriteAsync([.. tables.Select(DeleteUserRows)], stop).ConfigureAwait(false);
        if (!await TryEmptyLogAsync(stop).ConfigureAwait(false))
            remains = remains.Length == 0 ? LogRemains : $"{remains} | {LogRemains}";
        await WriteAsync([.. _table.MarkDone(erasure, remains)], stop).ConfigureAwait(false);
    }

    /// <summary>
    /// Runs the second phase for an erasure that was recorded as done without it; see <see cref="RemainingRights"/>.
    /// </summary>
    public async Task RemoveRemainingRightsAsync(CancellationToken stop)
    {
        await caches.DropAsync(_user, stop).ConfigureAwait(false);
        if (await new PresenceStore(_store).FindAsync(_user).ConfigureAwait(false) is [])
            await ErasePresenceAsync().ConfigureAwait(false);
        var remaining = new RemainingRights(_store, _reader, _user);
        await InEachRoomAsync(
                async room =>
                {
                    if (await remaining.CommandForAsync(room, erasure.Position).ConfigureAwait(false) is { } command)
                        await _rooms.TrySendAsync(room, command, stop).ConfigureAwait(false);
                },
                stop
            )
            .ConfigureAwait(false);
        await WriteAsync([_table.MarkRightsRemoved(erasure)], stop).ConfigureAwait(false);
    }

    private async Task<bool> TryEmptyLogAsync(CancellationToken stop)
    {
        for (var attempt = 1; !await _store.Engine.TryEmptyLogAsync(_store).ConfigureAwait(false); attempt++)
        {
            if (attempt == LogAttempts)
                return false;
            await Task.Delay(s_logPause, stop).ConfigureAwait(false);
        }

        return true;
    }

    private async Task InEachRoomAsync(Func<string, Task> action, CancellationToken stop)
    {
        var visited = new HashSet<string>(StringComparer.Ordinal);
        await foreach (var rooms in Traces.RoomsAsync(skipsMessages: true, stop).ConfigureAwait(false))
            await BulkCommands.InParallelAsync(rooms.FindAll(visited.Add), action, stop).ConfigureAwait(false);
    }

    private async Task EraseAsync(List<UserRow> rows, CancellationToken stop)
    {
        var toRewrite = new ConcurrentBag<UserRow>(rows.Where(row => row.Stored.Event is not SaidEvent));
        await BulkCommands
            .InParallelAsync(
                rows.GroupBy(row => row.Room),
                async room =>
                {
                    foreach (var row in room)
                    {
                        await ClearTopicAsync(row, stop).ConfigureAwait(false);
                        foreach (var command in ErasureRules.CommandsFor(row, _user))
                        {
                            if (!await _rooms.TrySendAsync(row.Room, command, stop).ConfigureAwait(false))
                                toRewrite.Add(row);
                        }
                    }
                },
                stop
            )
            .ConfigureAwait(false);
        foreach (var batch in toRewrite.SelectMany(Rewrite).Chunk(RowsPerCommit))
            await WriteAsync(batch, stop).ConfigureAwait(false);
    }

    /// <summary>
    /// If this event set the room's topic and the room still has that topic, sends the room a command to clear it. The
    /// room does this itself, so that its clients and the feed are notified.
    /// </summary>
    private async Task ClearTopicAsync(UserRow row, CancellationToken stop)
    {
        if (ErasureRules.TopicOf(row.Stored.Event) is not { Length: > 0 } topic)
            return;
        if (await journal.Catalog.FindAsync(row.Room).ConfigureAwait(false) is [var room] && room.Topic == topic)
            await _rooms
                .TrySendAsync(row.Room, new ManageCommand("", RoomAct.Topic) { IsAdmin = true }, stop)
                .ConfigureAwait(false);
    }

    private IEnumerable<StoreStatement> Rewrite(UserRow row)
    {
        if (ErasureRules.Redact(row.Stored, _user) is not { } redacted)
            yield break;
        // The two statements may end up in different transactions, so clear the topic first. Once the journal row is
        // redacted, nothing shows that this user set the topic, and a retry could not clear it.
        if (ErasureRules.TopicOf(row.Stored.Event) is { Length: > 0 } topic)
        {
            yield return new(
                $"UPDATE {_store.Table(RoomSchema.Titles)} SET topic = '' WHERE room = @room AND topic = @topic",
                ("room", RoomJournal.IdOf(row.Room)),
                ("topic", topic)
            );
        }

        if (redacted.Event is SaidEvent { IsDeleted: true })
            yield return new UncountedTable(_store).AddDeleted(row.Room, row.Seq);

        // Update the row only if it is unchanged, so that a text that has since been deleted does not come back.
        yield return new(
            $"""
            UPDATE {_store.Table(JournalSchema.Journal)} SET message = @now
            WHERE ordering = @position AND message = @before
            """,
            ("now", RoomWire.Serialize(redacted).Bytes),
            ("position", row.Position),
            ("before", row.Bytes)
        );
    }

    /// <summary>
    /// Returns the statement that deletes the user's rows of a table. Memberships of direct conversations are kept.
    /// </summary>
    private StoreStatement DeleteUserRows(string table)
    {
        var exceptDirect = table == RoomSchema.Members ? "AND room NOT LIKE 'direct/%'" : "";
        return new($"DELETE FROM {_store.Table(table)} WHERE user_name = @user {exceptDirect}", ("user", _user));
    }

    /// <summary>Deletes the user's data that is stored outside the journal.</summary>
    private async Task DeleteOutsideJournalAsync(CancellationToken stop)
    {
        await ErasePresenceAsync().ConfigureAwait(false);
        await WriteAsync([.. features.SelectMany(feature => feature.Forget(_user))], stop).ConfigureAwait(false);
    }

    private async Task ErasePresenceAsync()
    {
        try
        {
            await host.Presence.EraseAsync(_user).ConfigureAwait(false);
        }
        catch (CallFailedException failure) when (failure.Kind == CallFailure.NotHosted)
        {
            // No node hosts presence, so no node has the user's presence in memory.
        }
    }

    private Task WriteAsync(IReadOnlyList<StoreStatement> statements, CancellationToken stop) =>
        writer.WriteAsync(new StatementWork(statements, stop) { ExpectedRows = statements.Count }).WaitAsync(stop);
}
