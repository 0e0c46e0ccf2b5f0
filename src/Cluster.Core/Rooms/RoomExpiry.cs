using ActorCluster.Persistence;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.Rooms;

/// <summary>Deletes the events that are older than the retention from the journal, without waking their rooms. Several nodes may do so at once.</summary>
/// <remarks>
/// Old events are also a room's members, roles and numbering. So one pass saves a snapshot, and a later pass deletes what it holds: a room that was
/// waking meanwhile has then read all that it needed.
/// </remarks>
/// <param name="journal">Takes the writes, in the commits of the rooms.</param>
/// <param name="age">Of the oldest event that stays.</param>
/// <param name="settlesWithin">How old a snapshot must be before its events are deleted.</param>
/// <param name="time">The node's clock. The database's counts where it is earlier.</param>
internal sealed class RoomExpiry(JournalStore journal, TimeSpan age, TimeSpan settlesWithin, TimeProvider time)
{
    private const int RoomsAtOnce = 2;
    private const int RowsPerCommit = 500;

    private readonly ExpiryRows _rows = new(journal.Address, new StoreReader(journal.Address, RoomsAtOnce));
    private readonly SnapshotRows _snapshots = new(journal.Address);

    /// <summary>One pass over all rooms.</summary>
    /// <param name="rulesOf">Makes the empty rules of a room; null if this node does not host its kind.</param>
    /// <param name="stop">Ends it.</param>
    /// <exception cref="System.Data.Common.DbException">The store does not answer.</exception>
    public async Task<ExpiryPass> PassAsync(Func<string, IRoomRules?> rulesOf, CancellationToken stop)
    {
        var oldest = Math.Min(time.GetUtcNow().UtcTicks, await _rows.NowAsync().ConfigureAwait(false)) - age.Ticks;
        var pass = new ExpiryPass();
        var limits = new ParallelOptions { MaxDegreeOfParallelism = RoomsAtOnce, CancellationToken = stop };
        for (
            var after = "";
            await _rows.FirstOfEachAsync(after).ConfigureAwait(false) is { Count: > 0 } rooms;
            after = rooms[^1].Id
        )
        {
            var due = rooms.Where(room => room.Created < oldest && JournalSchema.IsOfARoom(room.Id));
            await Parallel
                .ForEachAsync(due, limits, async (room, cancel) =>
                {
                    if (rulesOf(RoomJournal.RoomOf(room.Id)) is not { } rules)
                        return;
                    try
                    {
                        await ExpireAsync(room.Id, rules, room.Seq, oldest, pass, cancel).ConfigureAwait(false);
                    }
                    catch (Exception cause)
                        when (cause is InvalidDataException or InvalidProtocolBufferException
                            || StoreErrors.DamageIn(cause) is not null
                        )
                    {
                        // Its users are told so. What cannot be read cannot be saved, so it stays, and the other rooms go on.
                    }
                })
                .ConfigureAwait(false);
        }

        return pass;
    }

    private async Task ExpireAsync(
        string id,
        IRoomRules rules,
        long first,
        long oldest,
        ExpiryPass pass,
        CancellationToken cancel
    )
    {
        var room = await _rows.RangeAsync(id, oldest).ConfigureAwait(false);
        if (room.LastExpired < first)
            return; // A feed handler has not had them yet.
        if (room.SnapshotSeq < room.LastExpired)
            await SaveAsync(id, rules, room.LastExpired, cancel).ConfigureAwait(false);
        if (
            room.SnapshotSeq < room.LastExpired
            || Math.Abs(time.GetUtcNow().UtcTicks - room.SnapshotAt) < settlesWithin.Ticks
        )
        {
            pass.Postpone();
            return;
        }

        for (var done = first - 1; done < room.LastExpired; )
        {
            done = Math.Min(done + RowsPerCommit, room.LastExpired);
            List<StoreStatement> statements = [_rows.Delete(id, done)];
            if (done == room.Head && await _rows.EventsAsync(id, done - 1, done).ConfigureAwait(false) is [var newest])
                statements.Add(_rows.Blank(id, done, newest.Event));
            await journal
                .WriteAsync(new StatementWork(statements, cancel) { Weight = RowsPerCommit })
                .ConfigureAwait(false);
        }

        pass.Count(room.LastExpired - first + 1);
    }

    /// <summary>Replays the room as its actor would.</summary>
    private async Task SaveAsync(string id, IRoomRules rules, long upTo, CancellationToken cancel)
    {
        var memory = new RoomMemory(rules);
        if (await _rows.SnapshotAsync(id).ConfigureAwait(false) is var (seq, snapshot))
            memory.Restore(snapshot, seq);
        while (memory.Head < upTo)
        {
            var events = await _rows.EventsAsync(id, memory.Head, upTo).ConfigureAwait(false);
            if (events.Count == 0)
                return;
            foreach (var (at, stored) in events)
                memory.Replay(stored, at);
        }

        var now = time.GetUtcNow();
        var content = RoomWire.Stored(memory.Save(now.ToUnixTimeMilliseconds()));
        await journal
            .WriteAsync(new StatementWork(_snapshots.Replace(id, memory.Head, now.UtcDateTime, content), cancel))
            .ConfigureAwait(false);
    }
}

/// <summary>What one pass of <see cref="RoomExpiry"/> has done. Thread-safe.</summary>
internal sealed class ExpiryPass
{
    private long _events;
    private int _rooms;

    public long Events => _events;

    public int Rooms => _rooms;

    /// <summary>Some room waits for its snapshot to settle.</summary>
    public bool IsUnfinished { get; private set; }

    public void Postpone() => IsUnfinished = true;

    public void Count(long events)
    {
        Interlocked.Add(ref _events, events);
        Interlocked.Increment(ref _rooms);
    }
}
