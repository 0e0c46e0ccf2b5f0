using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Tails the journal and stores the mentions in it. Calls must not overlap. Two writers on one database are safe, and
/// only waste work.
/// </summary>
/// <remarks>
/// It reads messages after they are committed. So posting a message never waits for its mentions.
/// </remarks>
/// <param name="journal">The journal to read.</param>
/// <param name="write">Commits statements, together with the events of rooms.</param>
internal sealed class MentionWriter(RoomJournal journal, Func<StoreWork, Task> write) : IJournalFollower
{
    /// <summary>The maximum number of journal positions that one step covers.</summary>
    public const int PositionsPerStep = 5_000;

    /// <summary>
    /// The maximum number of mentions that one step stores. It bounds how long rooms wait for a commit that they share
    /// with the step.
    /// </summary>
    private const int MentionsPerCommit = 2_000;

    /// <summary>The maximum number of stored mentions that one call of <see cref="CleanUpAsync"/> examines.</summary>
    private const int RowsPerCleanUp = 2_000;

    private readonly StoreAddress _store = journal.Store;
    private readonly StoreReader _reader = new(journal.Store, connectionsMax: 1);
    private readonly MentionTables _tables = new(journal.Store);
    private int _positionsInNextStep = PositionsPerStep;
    private long _cleanedUpTo;

    public async Task<bool> StepAsync(CancellationToken stop)
    {
        if (
            await _tables.Progress.NextAsync(_reader, _positionsInNextStep, stop).ConfigureAwait(false) is not { } range
        )
            return false;
        var source = new MentionSource(_store, _reader, journal.OldestTicks, journal.Mentions.HasReplies);
        var (messages, changed) = await source.ChangesAsync(range.After, range.Last).ConfigureAwait(false);
        var found = await journal.Mentions.ResolveAsync(messages).ConfigureAwait(false);

        // Size the next step so that, at this density of mentions, it finds half of MentionsPerCommit. If this step has
        // found more than MentionsPerCommit, it stores nothing, and is repeated in the smaller size.
        var covered = range.Last - range.First + 1;
        _positionsInNextStep = (int)
            Math.Clamp(covered * MentionsPerCommit / 2 / Math.Max(1, found.Count), 1, PositionsPerStep);
        if (found.Count > MentionsPerCommit)
            return true;

        await WriteAsync([.. _tables.Advance(range, Random.Shared.NextInt64(), changed, found)], found.Count, stop)
            .ConfigureAwait(false);
        return range.HasMore;
    }

    /// <summary>
    /// Deletes the rows of expired messages and of ended memberships, in the next slice of the table.
    /// </summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<bool> CleanUpAsync(CancellationToken stop)
    {
        var slice = await _reader
            .ReadAsync(
                new(
                    $"""
                    SELECT position, {_tables.IsObsolete} FROM {_tables.Mentions} m
                    WHERE position > @after ORDER BY position LIMIT {RowsPerCleanUp}
                    """,
                    ("after", _cleanedUpTo)
                ),
                row => (Position: row.GetInt64(0), IsObsolete: row.GetBoolean(1))
            )
            .ConfigureAwait(false);
        var hasMore = slice.Count == RowsPerCleanUp;
        _cleanedUpTo = hasMore ? slice[^1].Position - 1 : 0;
        var obsolete = slice.Where(row => row.IsObsolete).Select(row => row.Position).ToHashSet();
        if (obsolete.Count == 0)
            return hasMore;
        var delete = $"""
            DELETE FROM {_tables.Mentions} AS m
            WHERE position IN ({string.Join(',', obsolete)}) AND {_tables.IsObsolete}
            """;
        await WriteAsync([new(delete)], obsolete.Count, stop).ConfigureAwait(false);
        return hasMore;
    }

    private Task WriteAsync(IReadOnlyList<StoreStatement> statements, int rows, CancellationToken stop) =>
        write(new StatementWork(statements, stop) { ExpectedRows = 1 + rows });
}
