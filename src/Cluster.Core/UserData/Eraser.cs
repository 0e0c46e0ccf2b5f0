using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Feed;
using ActorCluster.Legacy;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.Users;

namespace ActorCluster.UserData;

/// <summary>Carries out one erasure. Every step may be repeated, so any node can continue from the stored position.</summary>
/// <remarks>
/// A message is deleted by its room, because the room may be rewriting its row at that moment. Rows that no room changes are rewritten here:
/// the user's other events, expired messages, and those of a room that cannot be woken.
/// </remarks>
internal sealed class Eraser(
    UserErasure erasure,
    ChatHost host,
    RoomJournal journal,
    JournalStore writer,
    NodeCaches caches
)
{
    private const int RoomsAtOnce = 64;
    private const int AttemptsMax = 3;
    private const int RowsPerCommit = 200;
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(250);

    private readonly string _user = erasure.User;
    private readonly StoreAddress _store = journal.Store;
    private readonly StoreReader _reader = new(journal.Store, connectionsMax: 1);
    private readonly ErasureTable _table = new(journal.Store);
    private readonly IndexTables _index = new(journal.Store);
    private readonly TrustedCalls _calls = new(host);

    private UserTraces Traces => new(_store, _reader, _user);

    /// <summary>The first part, which nodes of every release can take part in. Returns what it had to leave, for the operator.</summary>
    /// <remarks>Like the second, it throws if a room or the database does not answer; run it again then.</remarks>
    public async Task<string> EraseContentAsync(StoreLine line, CancellationToken stop)
    {
        // First, so that the user can add nothing to a room while it is being searched.
        await foreach (var rooms in Traces.ListedAsync(stop).ConfigureAwait(false))
            await InParallelAsync(rooms, room => TryAsync(room, new LeaveCommand(_user), stop), stop)
                .ConfigureAwait(false);

        await journal.Files.WithdrawAllOfAsync(_user).ConfigureAwait(false);
        var rows = new UserRows(_store, _reader, _user);
        var position = erasure.Position;
        while (await rows.NextAsync(position).ConfigureAwait(false) is var (found, reached))
        {
            await EraseAsync(found, stop).ConfigureAwait(false);
            var messages = found.Count(row =>
                row.Stored.Event is SaidEvent { IsDeleted: false } said && said.User == _user
            );
            var changed = found.FindAll(row => row.Stored.Event is SaidEvent said && said.User == _user);
            StoreStatement[] held = changed.Count > 0 ? _index.Hold(changed[0].Position, changed[^1].Position) : [];
            await WriteAsync([.. held, _table.Advance(erasure, reached, messages)], stop).ConfigureAwait(false);
            position = reached;
        }

        await WriteAsync(_index.Release, stop).ConfigureAwait(false);
        await ForgetAsync(stop).ConfigureAwait(false);
        await caches.DropAsync(_user, stop).ConfigureAwait(false);
        var remains = await journal.Files.DropAllOfAsync(_user, stop).ConfigureAwait(false);
        while (await line.ReadAsync(db => db.CountAsync(_index.CountOutdated)).ConfigureAwait(false) > 0)
            await Task.Delay(s_pause, stop).ConfigureAwait(false);
        if (rows.Damaged > 0)
            remains.Add($"Damaged rows of the journal that name the user were left as they are: {rows.Damaged}.");
        remains.Add(await line.ReadAsync(db => FormerTables.AdviceAsync(db, _store)).ConfigureAwait(false));
        return string.Join(" | ", remains.Where(text => text.Length > 0));
    }

    /// <summary>The second part, which needs <see cref="EraseCodec.Capability"/> of all members: the id loses its rights.</summary>
    public async Task FinishAsync(string remains, CancellationToken stop)
    {
        await InEachRoomAsync(room => TryAsync(room, new EraseCommand(_user), stop), stop).ConfigureAwait(false);

        // Rooms that cannot be woken have left their rows.
        var rows = ((string[])[RoomSchema.Members, RoomSchema.Hidden, RoomSchema.Blocks]).Select(
            table => new StoreStatement(
                $"DELETE FROM {_store.Table(table)} WHERE user_name = @user {(table == RoomSchema.Members ? "AND room NOT LIKE 'direct/%'" : "")}",
                ("user", _user)
            )
        );
        await WriteAsync([.. rows, .. _table.Finish(erasure, remains)], stop).ConfigureAwait(false);
    }

    /// <summary>
    /// The second part for an erasure that a node of 0.2.1 has called done. The id may have a new owner by now, who keeps all
    /// that came after the last position that the erasure has read.
    /// </summary>
    public async Task CompleteAsync(CancellationToken stop)
    {
        await caches.DropAsync(_user, stop).ConfigureAwait(false);
        if (await new PresenceStore(_store).FindAsync(_user).ConfigureAwait(false) is [])
            await ErasePresenceAsync().ConfigureAwait(false);
        await InEachRoomAsync(
                async room =>
                {
                    if (await Traces.AsOfAsync(room, erasure.Position).ConfigureAwait(false) is { } command)
                        await TryAsync(room, command, stop).ConfigureAwait(false);
                },
                stop
            )
            .ConfigureAwait(false);
        await WriteAsync([_table.Complete(erasure)], stop).ConfigureAwait(false);
    }

    private async Task InEachRoomAsync(Func<string, Task> each, CancellationToken stop)
    {
        var visited = new HashSet<string>(StringComparer.Ordinal);
        await foreach (var rooms in Traces.RoomsAsync(skipsMessages: true, stop).ConfigureAwait(false))
            await InParallelAsync(rooms.FindAll(visited.Add), each, stop).ConfigureAwait(false);
    }

    private async Task EraseAsync(List<UserRow> rows, CancellationToken stop)
    {
        var unchanged = new ConcurrentBag<UserRow>(rows.Where(row => row.Stored.Event is not SaidEvent));
        await InParallelAsync(
                rows.GroupBy(row => row.Room),
                async room =>
                {
                    foreach (var row in room)
                    {
                        await ClearTopicAsync(row, stop).ConfigureAwait(false);
                        foreach (var command in Erased.CommandsFor(row, _user))
                        {
                            if (!await TryAsync(row.Room, command, stop).ConfigureAwait(false))
                                unchanged.Add(row);
                        }
                    }
                },
                stop
            )
            .ConfigureAwait(false);
        foreach (var some in unchanged.SelectMany(Rewrite).Chunk(RowsPerCommit))
            await WriteAsync(some, stop).ConfigureAwait(false);
    }

    /// <summary>If the room still has the topic of this event, it gets an empty one, so that its clients and the feed learn of it.</summary>
    private async Task ClearTopicAsync(UserRow row, CancellationToken stop)
    {
        if (Erased.TopicOf(row.Stored.Event) is not { Length: > 0 } topic)
            return;
        if (await journal.Catalog.FindAsync(row.Room).ConfigureAwait(false) is [var room] && room.Topic == topic)
            await TryAsync(row.Room, new ManageCommand("", RoomAct.Topic) { IsAdmin = true }, stop)
                .ConfigureAwait(false);
    }

    private IEnumerable<StoreStatement> Rewrite(UserRow row)
    {
        if (Erased.Of(row.Stored, _user) is not { } left)
            yield break;
        // Before the row, which is all that tells of it: the two may fall into different commits.
        if (Erased.TopicOf(row.Stored.Event) is { Length: > 0 } topic)
        {
            yield return new(
                $"UPDATE {_store.Table(RoomSchema.Titles)} SET topic = '' WHERE room = @room AND topic = @topic",
                ("room", RoomJournal.IdOf(row.Room)),
                ("topic", topic)
            );
        }

        // Only as it was read: it must not bring back a text that somebody has deleted since.
        yield return new(
            $"UPDATE {_store.Table(JournalSchema.Journal)} SET message = @now WHERE ordering = @position AND message = @before",
            ("now", RoomWire.Stored(left).Bytes),
            ("position", row.Position),
            ("before", row.Bytes)
        );
    }

    /// <summary>What is kept beside the journal.</summary>
    private async Task ForgetAsync(CancellationToken stop)
    {
        await ErasePresenceAsync().ConfigureAwait(false);
        await WriteAsync(
                [
                    new PresenceStore(_store).Delete(_user),
                    .. journal.Mentions.Tables.Forget(_user),
                    journal.Drafts.Forget(_user),
                    new StuckTable(_store).ForgetCauses,
                    new(
                        $"DELETE FROM {_store.Table(RoomSchema.DisplayNames)} WHERE user_name = @user",
                        ("user", _user)
                    ),
                ],
                stop
            )
            .ConfigureAwait(false);
    }

    private async Task ErasePresenceAsync()
    {
        try
        {
            await host.Presence.EraseAsync(_user).ConfigureAwait(false);
        }
        catch (HostException failure) when (failure.Kind == HostFailure.NotHosted)
        {
            // Then it is in nobody's memory.
        }
    }

    /// <summary>False if the room refuses for good.</summary>
    private async Task<bool> TryAsync(string room, RoomCommand command, CancellationToken stop, int attempt = 1)
    {
        try
        {
            return (await _calls.CommandAsync(room, command, once: null, stop).ConfigureAwait(false)).Refusal
                == RoomRefusal.None;
        }
        catch (ChatRoomException cause) when (cause.IsTransient && attempt < AttemptsMax)
        {
            // Many shards may be waiting for a node. One slow room does not make all others begin again.
            await Task.Delay(s_pause, stop).ConfigureAwait(false);
            return await TryAsync(room, command, stop, attempt + 1).ConfigureAwait(false);
        }
        catch (Exception cause)
            when (cause is ChatRoomException { IsTransient: false } or InvalidOperationException or ArgumentException)
        {
            return false;
        }
    }

    private static Task InParallelAsync<T>(IEnumerable<T> all, Func<T, Task> each, CancellationToken stop) =>
        Parallel.ForEachAsync(
            all,
            new ParallelOptions { MaxDegreeOfParallelism = RoomsAtOnce, CancellationToken = stop },
            (one, _) => new ValueTask(each(one))
        );

    private Task WriteAsync(IReadOnlyList<StoreStatement> statements, CancellationToken stop) =>
        writer.WriteAsync(new StatementWork(statements, stop) { Weight = statements.Count }).WaitAsync(stop);
}
