using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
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
internal sealed class Eraser(UserErasure erasure, ChatHost host, RoomJournal journal, JournalStore writer)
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

    /// <summary>Throws if a room or the database does not answer; run it again then.</summary>
    public async Task RunAsync(StoreLine line, CancellationToken stop)
    {
        await LeaveAsync(stop).ConfigureAwait(false);
        var rows = new UserRows(_store, _reader, _user);
        var position = erasure.Position;
        while (await rows.NextAsync(position).ConfigureAwait(false) is var (found, reached))
        {
            await EraseAsync(found, stop).ConfigureAwait(false);
            var messages = found.Count(row => row.Stored.Event is SaidEvent { IsDeleted: false } said && said.User == _user);
            var changed = found.FindAll(row => row.Stored.Event is SaidEvent said && said.User == _user);
            StoreStatement[] held = changed.Count > 0 ? _index.Hold(changed[0].Position, changed[^1].Position) : [];
            await WriteAsync([.. held, _table.Advance(erasure, reached, messages)], stop).ConfigureAwait(false);
            position = reached;
        }

        await WriteAsync(_index.Release, stop).ConfigureAwait(false);
        await LeaveAsync(stop).ConfigureAwait(false); // The deletions have brought hidden conversations back.
        await ForgetAsync(stop).ConfigureAwait(false);
        while (await line.ReadAsync(db => db.CountAsync(_index.CountOutdated)).ConfigureAwait(false) > 0)
            await Task.Delay(s_pause, stop).ConfigureAwait(false);
        var remains = await line.ReadAsync(db => FormerTables.AdviceAsync(db, _store)).ConfigureAwait(false);
        if (rows.Damaged > 0) remains = $"Damaged rows of the journal that name the user were left as they are: {rows.Damaged}. {remains}".Trim();
        await WriteAsync([_table.Finish(erasure, remains)], stop).ConfigureAwait(false);
    }

    /// <summary>First, so that the user can add nothing to a room while it is being searched.</summary>
    private async Task LeaveAsync(CancellationToken stop)
    {
        var page = $"SELECT room FROM {_store.Table(RoomSchema.Members)} WHERE user_name = @user AND room > @after ORDER BY room LIMIT {OwnRooms.RoomsMax}";
        for (var after = ""; ;)
        {
            var ids = await _reader.ReadAsync(new(page, ("user", _user), ("after", after)), row => row.GetString(0)).ConfigureAwait(false);
            if (ids.Count == 0) return;
            await InParallelAsync(ids, id => TryAsync(RoomJournal.RoomOf(id), new LeaveCommand(_user), stop), stop).ConfigureAwait(false);
            after = ids[^1];
        }
    }

    private async Task EraseAsync(List<UserRow> rows, CancellationToken stop)
    {
        var unchanged = new ConcurrentBag<UserRow>(rows.Where(row => row.Stored.Event is not SaidEvent));
        await InParallelAsync(rows.GroupBy(row => row.Room), async room =>
        {
            foreach (var row in room)
            {
                foreach (var command in Erased.CommandsFor(row, _user))
                {
                    if (!await TryAsync(row.Room, command, stop).ConfigureAwait(false)) unchanged.Add(row);
                }
            }
        }, stop).ConfigureAwait(false);
        foreach (var some in unchanged.SelectMany(Rewrite).Chunk(RowsPerCommit)) await WriteAsync(some, stop).ConfigureAwait(false);
    }

    private IEnumerable<StoreStatement> Rewrite(UserRow row)
    {
        if (Erased.Of(row.Stored, _user) is not { } left) yield break;
        // Before the row, which is all that tells of it: the two may fall into different commits.
        if (Erased.TopicOf(row.Stored.Event) is { Length: > 0 } topic)
        {
            yield return new(
                $"UPDATE {_store.Table(RoomSchema.Titles)} SET topic = '' WHERE room = @room AND topic = @topic",
                ("room", RoomJournal.IdOf(row.Room)), ("topic", topic));
        }

        // Only as it was read: it must not bring back a text that somebody has deleted since.
        yield return new(
            $"UPDATE {_store.Table(JournalSchema.Journal)} SET message = @now WHERE ordering = @position AND message = @before",
            ("now", RoomWire.Stored(left).Bytes), ("position", row.Position), ("before", row.Bytes));
    }

    /// <summary>What is kept beside the journal.</summary>
    private async Task ForgetAsync(CancellationToken stop)
    {
        await journal.Files.DropAllOfAsync(_user, stop).ConfigureAwait(false);
        try
        {
            await host.SetPresenceAsync(_user, Availability.Available, "").ConfigureAwait(false); // The status is in memory too.
        }
        catch (HostException failure) when (failure.Kind == HostFailure.NotHosted)
        {
            // The row goes below.
        }

        await WriteAsync(
        [
            new PresenceStore(_store).Delete(_user),
            .. journal.Mentions.Tables.Forget(_user),
            new($"DELETE FROM {_store.Table(RoomSchema.DisplayNames)} WHERE user_name = @user", ("user", _user)),
            new($"DELETE FROM {_store.Table(RoomSchema.Members)} WHERE user_name = @user AND room NOT LIKE 'direct/%'", ("user", _user)),
        ], stop).ConfigureAwait(false);
    }

    /// <summary>False if the room refuses for good.</summary>
    private async Task<bool> TryAsync(string room, RoomCommand command, CancellationToken stop, int attempt = 1)
    {
        try
        {
            return (await _calls.CommandAsync(room, command, once: null, stop).ConfigureAwait(false)).Refusal == RoomRefusal.None;
        }
        catch (ChatRoomException cause) when (cause.IsTransient && attempt < AttemptsMax)
        {
            // Many shards may be waiting for a node. One slow room does not make all others begin again.
            await Task.Delay(s_pause, stop).ConfigureAwait(false);
            return await TryAsync(room, command, stop, attempt + 1).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is ChatRoomException { IsTransient: false } or InvalidOperationException or ArgumentException)
        {
            return false;
        }
    }

    private static Task InParallelAsync<T>(IEnumerable<T> all, Func<T, Task> each, CancellationToken stop) => Parallel.ForEachAsync(
        all, new ParallelOptions { MaxDegreeOfParallelism = RoomsAtOnce, CancellationToken = stop }, (one, _) => new ValueTask(each(one)));

    private Task WriteAsync(IReadOnlyList<StoreStatement> statements, CancellationToken stop) =>
        writer.WriteAsync(new StatementWork(statements, stop) { Weight = statements.Count }).WaitAsync(stop);
}
