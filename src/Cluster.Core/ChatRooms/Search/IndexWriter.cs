using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>
/// Changes the search index in short transactions, so that chat messages are barely delayed. Not thread-safe.
/// </summary>
/// <remarks>
/// Each transaction checks and raises the index's version. Calls throw <see cref="IndexChangedException"/> if another
/// writer has changed the index in the meantime.
/// </remarks>
internal sealed class IndexWriter(StoreAddress store, IndexTables tables) : IAsyncDisposable
{
    /// <summary>On SQLite, messages wait for each commit.</summary>
    private readonly int _partsPerCommit = store.Engine.HasOneWriter ? 32 : 256;
    private readonly IndexTables _tables = tables;
    private readonly StoreConnection _connection = new(store);
    private long _version;

    /// <summary>
    /// Reads the version that later calls expect. Returns the journal position up to which edits and deletions have
    /// been recorded.
    /// </summary>
    public async Task<long> LoadAsync()
    {
        var state = await _connection
            .ReadAsync(db =>
                db.ReadAsync(
                    row => (Version: row.GetInt64(0), Seen: row.GetInt64(1)),
                    $"SELECT version, seen FROM {_tables.State}"
                )
            )
            .ConfigureAwait(false);
        _version = state[0].Version;
        return state[0].Seen;
    }

    /// <summary>
    /// Schedules the rebuild of the segments with edited or deleted messages, and records that all changes up to
    /// <paramref name="seen"/> have been handled.
    /// </summary>
    public Task RecordChangesAsync(
        IEnumerable<(long Position, bool IsEdit)> changes,
        long seen,
        TimeSpan rebuildAfter
    ) =>
        CommitAsync([
            .. changes.SelectMany(change =>
                RecordChange(change.Position, change.IsEdit, (long)rebuildAfter.TotalMilliseconds)
            ),
            new($"UPDATE {_tables.State} SET seen = @seen", ("seen", seen)),
        ]);

    /// <summary>Writes a segment that no search reads yet. Its id must be <see cref="NextId"/>.</summary>
    public async Task WriteAsync(Segment segment, byte[][] parts)
    {
        await CommitAsync([
                new(
                    $"""
                    INSERT INTO {_tables.Segments}(
                        id, live, after_position, last_position, parts, messages, oldest, newest, is_full, rebuild_at)
                    VALUES(@id, 0, @after, @last, @parts, @messages, @oldest, @newest, @full, 0)
                    """,
                    ("id", segment.Id),
                    ("after", segment.After),
                    ("last", segment.Last),
                    ("parts", segment.Parts),
                    ("messages", segment.Messages),
                    ("oldest", segment.Oldest),
                    ("newest", segment.Newest),
                    ("full", segment.IsFull ? 1 : 0)
                ),
            ])
            .ConfigureAwait(false);
        var insert = $"INSERT INTO {_tables.Parts}(id, data) VALUES(@id, @data)";
        foreach (var batch in parts.Index().Chunk(_partsPerCommit))
            await CommitAsync(
                    batch.Select(part => new StoreStatement(
                        insert,
                        ("id", segment.RowOf(part.Index)),
                        ("data", part.Item)
                    ))
                )
                .ConfigureAwait(false);
    }

    /// <summary>An id that no segment has ever had, because each write raises the version.</summary>
    public long NextId => _version + 1;

    /// <summary>
    /// Atomically makes written segments live in place of others. A new segment is put on hold if it overlaps one that
    /// is on hold. <paramref name="seen"/> is stored as the journal position up to which edits and deletions have been
    /// recorded.
    /// </summary>
    public Task ReplaceAsync(IEnumerable<Segment> replaced, IEnumerable<Segment> written, long seen) =>
        CommitAsync([
            .. replaced.SelectMany(old =>
                (StoreStatement[])
                    [
                        new($"UPDATE {_tables.Segments} SET live = 0 WHERE id = @id", ("id", old.Id)),
                        new(
                            $"DELETE FROM {_tables.Edits} WHERE position > @after AND position <= @last",
                            ("after", old.After),
                            ("last", old.Last)
                        ),
                    ]
            ),
            .. written.Select(segment => new StoreStatement(
                $"""
                UPDATE {_tables.Segments} SET live = 1, rebuild_at = (
                    SELECT coalesce(min(rebuild_at), 0) FROM {_tables.Segments}
                    WHERE rebuild_at = {IndexTables.OnHold} AND last_position > @after AND after_position < @last)
                WHERE id = @id
                """,
                ("id", segment.Id),
                ("after", segment.After),
                ("last", segment.Last)
            )),
            new($"UPDATE {_tables.State} SET seen = @seen", ("seen", seen)),
        ]);

    /// <summary>Deletes the segments that were replaced, or that a writer left unfinished.</summary>
    public async Task DeleteUnusedSegmentsAsync(CancellationToken stop)
    {
        var unused = await _connection
            .ReadAsync(db =>
                db.ReadAsync(
                    row => new Segment(row.GetInt64(0), 0, 0) { Parts = row.GetInt32(1) },
                    $"SELECT id, parts FROM {_tables.Segments} WHERE live = 0"
                )
            )
            .ConfigureAwait(false);
        foreach (var segment in unused)
        {
            for (var left = segment.Parts; left > 0; left -= _partsPerCommit)
            {
                stop.ThrowIfCancellationRequested();
                var first = Math.Max(0, left - _partsPerCommit);
                await CommitAsync([
                        new(
                            $"DELETE FROM {_tables.Parts} WHERE id >= @first AND id < @end",
                            ("first", segment.RowOf(first)),
                            ("end", segment.RowOf(left))
                        ),
                        new(
                            $"DELETE FROM {_tables.Segments} WHERE id = @id AND @first = 0",
                            ("id", segment.Id),
                            ("first", first)
                        ),
                    ])
                    .ConfigureAwait(false);
            }
        }
    }

    /// <summary>Deletes all segments.</summary>
    public async Task DropAsync(StoreReader reader, CancellationToken stop)
    {
        await LoadAsync().ConfigureAwait(false);
        var live = await _tables.ReadLiveSegmentsAsync(reader).ConfigureAwait(false);
        if (live.Count > 0)
            await ReplaceAsync(live, [], seen: 0).ConfigureAwait(false);
        await DeleteUnusedSegmentsAsync(stop).ConfigureAwait(false);
    }

    /// <summary>
    /// Runs the statements in one transaction, provided that the index still has the expected version.
    /// </summary>
    public async Task CommitAsync(IEnumerable<StoreStatement> statements)
    {
        await _connection
            .TransactAsync(async db =>
            {
                var fence = $"UPDATE {_tables.State} SET version = version + 1 WHERE version = @version";
                if (await db.RunAsync(fence, ("version", _version)).ConfigureAwait(false) == 0)
                    throw new IndexChangedException();
                await db.RunAllAsync(statements).ConfigureAwait(false);
            })
            .ConfigureAwait(false);
        _version++;
    }

    public ValueTask DisposeAsync() => _connection.DisposeAsync();

    private IEnumerable<StoreStatement> RecordChange(long position, bool isEdit, long afterMs)
    {
        yield return new(
            $"""
            UPDATE {_tables.Segments} SET rebuild_at = {store.Sql.NowMs} + @ms
            WHERE after_position < @position AND last_position >= @position AND rebuild_at = 0
            """,
            ("position", position),
            ("ms", afterMs)
        );
        if (isEdit)
            yield return new(
                $"INSERT INTO {_tables.Edits}(position) VALUES(@position) ON CONFLICT DO NOTHING",
                ("position", position)
            );
    }
}

/// <summary>The search index has changed since it was read, so the caller must read it again.</summary>
internal sealed class IndexChangedException : Exception;
