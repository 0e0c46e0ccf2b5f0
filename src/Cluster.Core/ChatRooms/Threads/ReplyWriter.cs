using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Tails the journal and fills the <see cref="ReplyTable"/>.
/// Calls must not overlap. Two writers on one database are safe, and only waste work.
/// </summary>
/// <param name="store">The database.</param>
/// <param name="write">Commits statements, together with the events of rooms.</param>
internal sealed class ReplyWriter(StoreAddress store, Func<StoreWork, Task> write) : IJournalFollower
{
    /// <summary>It bounds how long rooms wait for a commit that they share with a step.</summary>
    private const int PositionsPerStep = 5_000;

    private const int ThreadsPerCleanUp = 2_000;

    private readonly StoreReader _reader = new(store, connectionsMax: 1);
    private readonly ReplyTable _table = new(store);
    private long _cleanedUpTo;

    public async Task<bool> StepAsync(CancellationToken stop)
    {
        if (await _table.Progress.NextAsync(_reader, PositionsPerStep, stop).ConfigureAwait(false) is not { } range)
            return false;
        var statement = new StoreStatement(
            $"""
            SELECT {ReplyRow.Columns} FROM {store.Table(JournalSchema.Journal)} j
            WHERE j.ordering > @after AND j.ordering <= @last AND {_table.MayBeReply}
            """,
            ("after", range.After),
            ("last", range.Last),
            ReplyTable.ReplyTag
        )
        {
            IsLookup = true,
        };
        var rows = await _reader.ReadAsync(statement, ReplyRow.Of).ConfigureAwait(false);
        var replies = rows.OfType<ReplyRow>().Where(row => row.Root > 0).ToList();
        var statements = _table.Advance(range, Random.Shared.NextInt64(), replies);
        await write(new StatementWork([.. statements], stop) { ExpectedRows = 1 + replies.Count })
            .ConfigureAwait(false);
        return range.HasMore;
    }

    /// <summary>Deletes the threads whose first message is gone, in the next slice of the table.</summary>
    public async Task<bool> CleanUpAsync(CancellationToken stop)
    {
        var select = $"""
            SELECT r.root, {_table.IsObsolete}
            FROM (SELECT DISTINCT root FROM {_table.Replies} WHERE root > @after ORDER BY root LIMIT {ThreadsPerCleanUp}) r
            ORDER BY r.root
            """;
        var slice = await _reader
            .ReadAsync(new(select, ("after", _cleanedUpTo)), row => (Root: row.GetInt64(0), IsGone: row.GetBoolean(1)))
            .ConfigureAwait(false);
        var hasMore = slice.Count == ThreadsPerCleanUp;
        _cleanedUpTo = hasMore ? slice[^1].Root : 0;
        var gone = slice.Where(row => row.IsGone).Select(row => row.Root).ToList();
        if (gone.Count == 0)
            return hasMore;
        var delete =
            $"DELETE FROM {_table.Replies} AS r WHERE root IN ({string.Join(',', gone)}) AND {_table.IsObsolete}";
        await write(new StatementWork([new(delete)], stop) { ExpectedRows = gone.Count }).ConfigureAwait(false);
        return hasMore;
    }
}
