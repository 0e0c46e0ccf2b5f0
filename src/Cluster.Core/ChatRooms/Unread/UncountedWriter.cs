using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Tails the journal and fills the <see cref="UncountedTable"/>. Calls must not overlap. Two writers on one database
/// are safe, and only waste work.
/// </summary>
/// <remarks>
/// It reads committed messages, and keeps a journal position of its own.
/// </remarks>
/// <param name="store">The database.</param>
/// <param name="write">Commits statements, together with the events of rooms.</param>
internal sealed class UncountedWriter(StoreAddress store, Func<StoreWork, Task> write) : IJournalFollower
{
    /// <summary>It bounds how long rooms wait for a commit that they share with a step.</summary>
    private const int PositionsPerStep = 5_000;

    private const int RowsPerCleanUp = 2_000;

    private readonly StoreReader _reader = new(store, connectionsMax: 1);
    private readonly UncountedTable _table = new(store);
    private (string User, string Room, long Block) _cleanedUpTo = ("", "", 0);
    private int _rowsToExamine;

    public async Task<bool> StepAsync(CancellationToken stop)
    {
        if (await _table.Progress.NextAsync(_reader, PositionsPerStep, stop).ConfigureAwait(false) is not { } range)
            return false;
        var statement = new StoreStatement(
            $"""
            SELECT {UncountedMessage.Columns} FROM {store.Table(JournalSchema.Journal)} j
            WHERE ordering > @after AND ordering <= @last AND manifest IN ('{RoomWire.Message}', '{RoomWire.Deleted}')
            """,
            ("after", range.After),
            ("last", range.Last)
        )
        {
            IsLookup = true,
        };
        // An erasure may have deleted a message without an event.
        var messages = await _reader
            .ReadAsync(statement, row => UncountedMessage.Of(row, withLaterDeletion: true))
            .ConfigureAwait(false);
        var rows = UncountedTable.RowsOf(messages.OfType<UncountedMessage>());
        var statements = _table.Advance(range, Random.Shared.NextInt64(), rows);
        await write(new StatementWork(statements, stop) { ExpectedRows = 1 + rows.Count }).ConfigureAwait(false);

        // The clean-up examines rows faster than they are added, so that obsolete rows cannot pile up.
        _rowsToExamine += 2 * rows.Count;
        while (_rowsToExamine >= RowsPerCleanUp)
            await CleanUpAsync(stop).ConfigureAwait(false);
        return range.HasMore;
    }

    /// <summary>Deletes the rows of read and expired messages, in the next slice of the table.</summary>
    public async Task<bool> CleanUpAsync(CancellationToken stop)
    {
        const string IsAfterStart = "(user_name, room, block) > (@user, @room, @block)";
        (string, object)[] start =
        [
            ("user", _cleanedUpTo.User),
            ("room", _cleanedUpTo.Room),
            ("block", _cleanedUpTo.Block),
        ];
        var select = $"""
            SELECT user_name, room, block, {_table.IsNeeded} FROM {_table.Table} u
            WHERE {IsAfterStart}
            ORDER BY user_name, room, block LIMIT {RowsPerCleanUp}
            """;
        var slice = await _reader
            .ReadAsync(new(select, start), row =>
                (Key: (row.GetString(0), row.GetString(1), row.GetInt64(2)), IsNeeded: row.GetBoolean(3))
            )
            .ConfigureAwait(false);
        var hasMore = slice.Count == RowsPerCleanUp;
        _cleanedUpTo = hasMore ? slice[^1].Key : ("", "", 0);
        _rowsToExamine = hasMore ? Math.Max(0, _rowsToExamine - slice.Count) : 0;
        if (slice.FindAll(row => !row.IsNeeded) is not [.., var last] obsolete)
            return hasMore;
        var (user, room, block) = last.Key;
        var delete = new StoreStatement(
            $"""
            DELETE FROM {_table.Table} AS u
            WHERE {IsAfterStart} AND (user_name, room, block) <= (@lastUser, @lastRoom, @lastBlock)
                AND NOT {_table.IsNeeded}
            """,
            [.. start, ("lastUser", user), ("lastRoom", room), ("lastBlock", block)]
        );
        await write(new StatementWork(delete, stop) { ExpectedRows = obsolete.Count }).ConfigureAwait(false);
        return hasMore;
    }
}
