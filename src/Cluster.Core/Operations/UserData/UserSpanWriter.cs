using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>
/// Tails the journal and fills <see cref="UserSpans"/>. Calls must not
/// overlap. Two writers on one database are safe, and only waste work.
/// </summary>
internal sealed class UserSpanWriter : IJournalFollower
{
    private const int RowsPerCleanUp = 2_000;

    /// <summary>It bounds how long one query holds SQLite's log back from a checkpoint.</summary>
    private const int PositionsPerRead = 2_048;

    private readonly string _journal;
    private readonly Func<StoreWork, Task> _write;
    private readonly StoreReader _reader;
    private readonly UserSpans _spans;
    private (int Bucket, long Span) _cleanedUpTo = (-1, 0);

    /// <param name="store">The database.</param>
    /// <param name="write">Commits statements, together with the events of rooms.</param>
    public UserSpanWriter(StoreAddress store, Func<StoreWork, Task> write)
    {
        _journal = store.Table(JournalSchema.Journal);
        _write = write;
        _reader = new(store, connectionsMax: 1);
        _spans = new(store, _reader);
    }

    /// <summary>It waits for a span's worth of events, so that each span has few rows.</summary>
    public async Task<bool> StepAsync(CancellationToken stop)
    {
        var range = await _spans.Progress.NextAsync(_reader, UserSpans.Size, stop).ConfigureAwait(false);
        if (range is not { HasMore: true })
            return false;
        HashSet<(long Span, string? User)> found = [];
        List<(string Id, ReactedEvent Reaction)> reactions = [];
        for (var after = range.First - 1; after < range.Last; after += PositionsPerRead)
            await ReadAsync(after, Math.Min(range.Last, after + PositionsPerRead), Note).ConfigureAwait(false);
        found.UnionWith(await _spans.SpansOfMessagesAsync(reactions).ConfigureAwait(false));

        // If the position is not advanced, these rows only repeat what the next step records.
        var token = Random.Shared.NextInt64();
        List<StoreStatement> statements = [_spans.Progress.Advance(range, token), .. _spans.Add(found, token)];
        await _write(new StatementWork(statements, stop) { ExpectedRows = statements.Count }).ConfigureAwait(false);
        return true;

        void Note(long span, string id, RoomEvent? roomEvent)
        {
            if (roomEvent is null)
            {
                found.Add((span, null));
                return;
            }

            foreach (var user in UserRows.UsersOf(roomEvent, withTarget: true))
                found.Add((span, user));
            if (roomEvent is ReactedEvent reaction)
                reactions.Add((id, reaction));
        }
    }

    /// <summary>Deletes the spans of which the journal has no row left, in the next slice of the table.</summary>
    public async Task<bool> CleanUpAsync(CancellationToken stop)
    {
        var select = new StoreStatement(
            $"""
            SELECT bucket, span, NOT EXISTS (
                SELECT 1 FROM {_journal}
                WHERE ordering > s.span * {UserSpans.Size} AND ordering <= (s.span + 1) * {UserSpans.Size})
            FROM {_spans.Table} s WHERE (bucket, span) > (@bucket, @span) ORDER BY bucket, span LIMIT {RowsPerCleanUp}
            """,
            ("bucket", _cleanedUpTo.Bucket),
            ("span", _cleanedUpTo.Span)
        );
        var slice = await _reader
            .ReadAsync(select, row =>
                (Key: (Bucket: row.GetInt32(0), Span: row.GetInt64(1)), IsGone: row.GetBoolean(2))
            )
            .ConfigureAwait(false);
        var hasMore = slice.Count == RowsPerCleanUp;
        _cleanedUpTo = hasMore ? slice[^1].Key : (-1, 0);
        List<StoreStatement> deletions =
        [
            .. slice
                .Where(row => row.IsGone)
                .GroupBy(row => row.Key.Bucket, row => row.Key.Span)
                .Select(spans => new StoreStatement(
                    $"DELETE FROM {_spans.Table} WHERE bucket = {spans.Key} AND span IN ({string.Join(',', spans)})"
                )),
        ];
        if (deletions.Count > 0)
            await _write(new StatementWork(deletions, stop) { ExpectedRows = slice.Count }).ConfigureAwait(false);
        return hasMore;
    }

    /// <summary>Passes on each event of a room, with its span and persistence id. A damaged one is null.</summary>
    private Task<bool> ReadAsync(long after, long last, Action<long, string, RoomEvent?> note) =>
        _reader.RunAsync(
            new StoreStatement(
                $"""
                SELECT ordering, persistence_id, manifest, message FROM {_journal}
                WHERE ordering > @after AND ordering <= @last
                """,
                ("after", after),
                ("last", last)
            ),
            async rows =>
            {
                while (await rows.ReadAsync().ConfigureAwait(false))
                {
                    if (rows.GetString(1) is var id && JournalSchema.IsOfARoom(id))
                        note(UserSpans.SpanOf(rows.GetInt64(0)), id, EventRow.At(rows, 2).DecodeUnlessDamaged()?.Event);
                }

                return true;
            }
        );
}
