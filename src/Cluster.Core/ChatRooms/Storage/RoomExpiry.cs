using ActorCluster.Persistence;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Deletes events that are older than the retention from the journal, without loading their rooms' actors. Several
/// nodes may do so at once.
/// </summary>
/// <remarks>
/// A room's members, roles and sequence numbers are rebuilt from its events, so the events cannot simply be deleted.
/// One pass saves a snapshot, and a later pass deletes the events that the snapshot covers. The delay lets a room that
/// began to recover from an older snapshot finish reading them.
/// </remarks>
/// <param name="journal">Performs the writes, in commits that are shared with the rooms.</param>
/// <param name="snapshotAgeMin">How old a snapshot must be before its events are deleted.</param>
/// <param name="time">The node's clock. The database's clock is used if it is earlier.</param>
internal sealed class RoomExpiry(JournalStore journal, TimeSpan snapshotAgeMin, TimeProvider time)
{
    private const int RoomsAtOnce = 2;
    private const int RowsPerCommit = 500;

    private readonly ExpiryRows _rows = new(journal.Address, new StoreReader(journal.Address, RoomsAtOnce));
    private readonly RoomReplay _replay = new(journal.Address, new StoreReader(journal.Address, RoomsAtOnce));
    private readonly SnapshotRows _snapshots = new(journal.Address);

    /// <summary>Makes one pass over all rooms.</summary>
    /// <param name="age">The maximum age of the events that are kept.</param>
    /// <param name="rulesOf">
    /// Creates a room's rules in their initial state. It returns null if this node does not host that kind of room.
    /// </param>
    /// <param name="stop">Cancels the pass.</param>
    /// <exception cref="System.Data.Common.DbException">The database is unavailable.</exception>
    public async Task<ExpiryPass> PassAsync(TimeSpan age, Func<string, IRoomRules?> rulesOf, CancellationToken stop)
    {
        var oldestKeptTicks =
            Math.Min(time.GetUtcNow().UtcTicks, await _rows.NowAsync().ConfigureAwait(false)) - age.Ticks;
        var pass = new ExpiryPass();
        var limits = new ParallelOptions { MaxDegreeOfParallelism = RoomsAtOnce, CancellationToken = stop };
        var after = "";
        while (true)
        {
            var rooms = await _rows.FirstOfEachAsync(after).ConfigureAwait(false);
            if (rooms.Count == 0)
                break;
            after = rooms[^1].Id;
            var due = rooms.Where(room => room.Created < oldestKeptTicks && JournalSchema.IsOfARoom(room.Id));
            await Parallel
                .ForEachAsync(due, limits, async (room, cancel) =>
                {
                    if (rulesOf(RoomJournal.RoomOf(room.Id)) is not { } rules)
                        return;
                    try
                    {
                        await ExpireAsync(room.Id, rules, room.Seq, oldestKeptTicks, pass, cancel)
                            .ConfigureAwait(false);
                    }
                    catch (Exception cause)
                        when (cause is InvalidDataException or InvalidProtocolBufferException
                            || StoreErrors.DamageIn(cause) is not null
                        )
                    {
                        // An unreadable room cannot get a snapshot, so its events stay. Its users already get an error,
                        // and the pass continues with the other rooms.
                    }
                })
                .ConfigureAwait(false);
        }

        return pass;
    }

    private async Task ExpireAsync(
        string id,
        IRoomRules rules,
        long firstSeq,
        long oldestKeptTicks,
        ExpiryPass pass,
        CancellationToken cancel
    )
    {
        var room = await _rows.RangeAsync(id, oldestKeptTicks).ConfigureAwait(false);
        if (room.LastExpired < firstSeq)
            return; // An event handler of the application (a feed handler) has not processed the events yet.
        var needsSnapshot = room.SnapshotSeq < room.LastExpired;
        if (needsSnapshot)
            await SaveSnapshotAsync(id, rules, room.LastExpired, cancel).ConfigureAwait(false);
        if (needsSnapshot || Math.Abs(time.GetUtcNow().UtcTicks - room.SnapshotAt) < snapshotAgeMin.Ticks)
        {
            pass.Postpone();
            return;
        }

        for (var done = firstSeq - 1; done < room.LastExpired; )
        {
            done = Math.Min(done + RowsPerCommit, room.LastExpired);
            List<StoreStatement> statements = [_rows.Delete(id, done)];
            if (
                done == room.Head
                && await _replay.EventsAsync(id, done - 1, done).ToListAsync(cancel).ConfigureAwait(false)
                    is [var newest]
            )
                statements.Add(_rows.Blank(id, done, newest.Event));
            await journal
                .WriteAsync(new StatementWork(statements, cancel) { ExpectedRows = RowsPerCommit })
                .ConfigureAwait(false);
        }

        pass.Count(room.LastExpired - firstSeq + 1);
    }

    /// <summary>Replays the room up to an event, as its actor would, and saves a snapshot.</summary>
    private async Task SaveSnapshotAsync(string id, IRoomRules rules, long upTo, CancellationToken cancel)
    {
        var memory = await _replay.LoadAsync(id, rules, upTo).ConfigureAwait(false);
        if (memory.Head < upTo)
            return;
        var now = time.GetUtcNow();
        var content = RoomWire.Serialize(memory.Save(now.ToUnixTimeMilliseconds()));
        await journal
            .WriteAsync(new StatementWork(_snapshots.Replace(id, memory.Head, now.UtcDateTime, content), cancel))
            .ConfigureAwait(false);
    }
}

/// <summary>The counts of one pass of <see cref="RoomExpiry"/>. Thread-safe.</summary>
internal sealed class ExpiryPass
{
    private long _events;
    private int _rooms;

    public long Events => _events;

    public int Rooms => _rooms;

    /// <summary>
    /// Whether a room's snapshot was too recent for its events to be deleted, so that another pass is needed.
    /// </summary>
    public bool IsUnfinished { get; private set; }

    public void Postpone() => IsUnfinished = true;

    public void Count(long events)
    {
        Interlocked.Add(ref _events, events);
        Interlocked.Increment(ref _rooms);
    }
}
