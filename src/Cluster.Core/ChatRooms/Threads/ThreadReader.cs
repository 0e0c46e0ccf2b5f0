using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Reads who has replied to messages: from the <see cref="ReplyTable"/>, and from the newest events, which that lacks.
/// Thread-safe.
/// </summary>
internal sealed class ThreadReader(StoreAddress store, JournalBacklog backlog, Func<long> oldestKeptTicks)
{
    /// <summary>The maximum number of threads in one call.</summary>
    public const int ThreadsMax = 50;

    /// <summary>Only this many of a thread's newest replies are read.</summary>
    public const int RepliesMax = 1_000;

    private readonly StoreReader _reader = new(store, connectionsMax: 2);
    private readonly ReplyTable _table = new(store);
    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>Returns the threads of those messages that exist and have not expired.</summary>
    /// <param name="id">The room's persistence id.</param>
    /// <param name="seqs">Up to <see cref="ThreadsMax"/> sequence numbers.</param>
    /// <param name="last">Later replies are left out.</param>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<MessageThread>> ReadAsync(string id, IEnumerable<long> seqs, long last)
    {
        var isMessage =
            $"j.persistence_id = k.id AND j.sequence_number = k.number1 AND j.manifest = '{RoomWire.Message}'";
        var roots = await RowsAsync(
                $"{store.Sql.KeyRows} k {store.Sql.LookUp(_journal, "j", isMessage)} WHERE NOT j.deleted",
                store.Sql.Keys([.. seqs.Distinct().Select(seq => new QueryKey(id, seq))])
            )
            .ConfigureAwait(false);
        if (roots.Count == 0)
            return [];

        // The position comes first. A reply that the writer stores meanwhile is then read twice, and never missed.
        var unprocessed = await UnprocessedAsync(new(id, roots.Min(root => root.Seq), last)).ConfigureAwait(false);
        var replies = await StoredAsync(roots).ConfigureAwait(false);
        var isComplete = await backlog.ReadAsync(unprocessed, AddAsync).ConfigureAwait(false);
        var byRoot = replies.Where(row => row.Id == id).DistinctBy(row => row.Seq).ToLookup(row => row.Root);
        return roots.ConvertAll(root => new MessageThread(
            root,
            [.. byRoot[root.Seq].Where(row => row.Seq <= last).OrderBy(row => row.Seq).TakeLast(RepliesMax)],
            IsPartial: !isComplete || byRoot[root.Seq].Count() > RepliesMax
        ));

        async Task AddAsync(List<EventSpan> spans) =>
            replies.AddRange(
                await RowsAsync(
                        $"{JournalBacklog.Rows(store)} WHERE {_table.MayBeReply}",
                        [.. JournalBacklog.ValuesOf(store, unprocessed.Position, spans), ReplyTable.ReplyTag]
                    )
                    .ConfigureAwait(false)
            );
    }

    private Task<List<ReplyRow>> StoredAsync(List<ReplyRow> roots) =>
        RowsAsync(
            $"""
            {store.Sql.KeyRows} k
            {store.Sql.LookUpFirst(_table.Replies, "r", "r.root = k.number1", "r.position DESC", RepliesMax + 1)}
            {store.Sql.LookUp(_journal, "j", "j.ordering = r.position")}
            WHERE {_table.MayBeReply}
            """,
            [.. store.Sql.Keys(roots.ConvertAll(root => new QueryKey("", root.Position))), ReplyTable.ReplyTag]
        );

    private async Task<UnprocessedEvents> UnprocessedAsync(EventSpan span)
    {
        var sql = $"SELECT {_table.Progress.Position}, coalesce((SELECT max(ordering) FROM {_journal}), 0)";
        var rows = await _reader
            .ReadAsync(new(sql) { IsLookup = true }, row => new UnprocessedEvents(
                row.GetInt64(0),
                row.GetInt64(1),
                [span]
            ))
            .ConfigureAwait(false);
        return rows[0];
    }

    private async Task<List<ReplyRow>> RowsAsync(string fromWhere, IEnumerable<(string, object)> values)
    {
        var statement = new StoreStatement(
            $"SELECT {ReplyRow.Columns} FROM {fromWhere} AND j.created >= @oldest",
            [.. values, ("oldest", oldestKeptTicks())]
        );
        return [.. (await _reader.ReadAsync(statement, ReplyRow.Of).ConfigureAwait(false)).OfType<ReplyRow>()];
    }
}
