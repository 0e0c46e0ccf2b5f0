using System.Data.Common;
using System.Globalization;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Reads what rooms need to wake: all that wait by then share two queries, and those that somebody waits for go first. Thread-safe.</summary>
/// <remarks>Each actor has one load under way, which bounds it.</remarks>
internal sealed class RoomLoader
{
    /// <summary>A room with more events behind its snapshot reads them in several loads.</summary>
    public const int EventsPerLoad = 1_000;

    private const int RoomsPerQuery = 256;
    private const int EventsPerQuery = 5_000;
    private const int Lanes = 2;
    private const int Digits = 19;

    private readonly Lock _lock = new();
    private readonly Queue<RoomLoad> _urgent = new();
    private readonly Queue<RoomLoad> _others = new();
    private readonly StoreReader _reader;
    private readonly SqlDialect _sql;
    private readonly string _heads;
    private readonly string _events;
    private int _lanes;

    public RoomLoader(StoreAddress store)
    {
        (_reader, _sql) = (new StoreReader(store), store.Sql);
        var (journal, snapshots) = (store.Table(JournalSchema.Journal), store.Table(JournalSchema.Snapshots));
        var oldest = $"FROM {journal} WHERE persistence_id = s.persistence_id ORDER BY sequence_number LIMIT 1";
        _heads = $"""
            SELECT w.id, (SELECT max(sequence_number) FROM {journal} WHERE persistence_id = w.id), s.sequence_number, s.manifest, s.snapshot,
                (SELECT sequence_number {oldest}), (SELECT created {oldest})
            FROM {_sql.Rows("ids", "id")} w LEFT JOIN {snapshots} s
                ON s.persistence_id = w.id AND s.sequence_number = (SELECT max(sequence_number) FROM {snapshots} WHERE persistence_id = w.id)
            """;
        // A span is one text, because a list of texts is the only kind that both databases take as a parameter.
        var within = $"""
            j.persistence_id = substr(w.span, {(2 * Digits) + 1}) AND j.sequence_number > CAST(substr(w.span, 1, {Digits}) AS BIGINT)
            AND j.sequence_number <= CAST(substr(w.span, {Digits + 1}, {Digits}) AS BIGINT) AND NOT j.deleted
            """;
        _events = $"SELECT w.span, j.sequence_number, j.manifest, j.message FROM {_sql.Rows("spans", "span")} w {_sql.LookUp(journal, "j", within)}";
    }

    /// <summary>A load that waits already may be added once more, to make it urgent.</summary>
    public void Add(RoomLoad load, bool isUrgent)
    {
        lock (_lock)
        {
            (isUrgent ? _urgent : _others).Enqueue(load);
            if (_lanes == Lanes || (_lanes > 0 && _urgent.Count + _others.Count < RoomsPerQuery)) return;
            _lanes++;
        }
        ThreadPool.UnsafeQueueUserWorkItem(static loader => _ = loader.RunAsync(), this, preferLocal: false); // Behind all who may bring more.
    }

    private async Task RunAsync()
    {
        while (Take() is { } loads) await ReadAsync(loads).ConfigureAwait(false);
    }

    private List<RoomLoad>? Take()
    {
        var taken = new List<RoomLoad>();
        lock (_lock)
        {
            while (taken.Count < RoomsPerQuery && (_urgent.TryDequeue(out var load) || _others.TryDequeue(out load)))
            {
                if (!load.IsTaken) taken.Add(load);
                load.IsTaken = true;
            }
            if (taken.Count > 0) return taken;
            _lanes--;
            return null;
        }
    }

    private async Task ReadAsync(List<RoomLoad> loads)
    {
        try
        {
            await ReadHeadsAsync(loads.FindAll(load => load.Highest is null)).ConfigureAwait(false);
            foreach (var load in loads.Where(load => load.Events == 0)) load.End();
            var left = new Queue<RoomLoad>(loads.Where(load => !load.HasEnded));
            while (left.Count > 0)
            {
                var some = new List<RoomLoad>();
                for (var events = 0; events < EventsPerQuery && left.TryDequeue(out var load); events += load.Events) some.Add(load);
                await ReadEventsAsync(some).ConfigureAwait(false);
            }
        }
        catch (Exception cause)
        {
            // Damage that only one room has takes nobody with it: the halves are read by themselves.
            var left = loads.FindAll(load => !load.HasEnded);
            if (left.Count > 1 && StoreErrors.Permanent(cause) is not null)
            {
                foreach (var half in left.Chunk((left.Count + 1) / 2)) await ReadAsync([.. half]).ConfigureAwait(false);
                return;
            }
            foreach (var load in left) load.End(cause);
        }
    }

    private async Task ReadHeadsAsync(List<RoomLoad> loads)
    {
        if (loads.Count == 0) return;
        var byId = loads.ToLookup(load => load.Id, StringComparer.Ordinal);
        var heads = await _reader.ReadAsync(
            new StoreStatement(_heads, ("ids", _sql.List(byId.Select(same => same.Key)))),
            row => (
                Id: row.GetString(0),
                Highest: row.IsDBNull(1) ? 0 : row.GetInt64(1),
                Snapshot: row.IsDBNull(2) ? (StoredRow?)null : RowAt(row, 2),
                Oldest: row.IsDBNull(5) ? ((long, DateTimeOffset)?)null : (row.GetInt64(5), new DateTimeOffset(row.GetInt64(6), TimeSpan.Zero))))
            .ConfigureAwait(false);
        foreach (var head in heads)
        {
            foreach (var load in byId[head.Id])
                (load.Highest, load.Snapshot, load.Oldest, load.After) = (head.Highest, head.Snapshot, head.Oldest, head.Snapshot?.Seq ?? 0);
        }
    }

    private async Task ReadEventsAsync(List<RoomLoad> loads)
    {
        var bySpan = loads.ToLookup(
            load => string.Create(CultureInfo.InvariantCulture, $"{load.After:D19}{load.After + load.Events:D19}{load.Id}"), StringComparer.Ordinal);
        var rows = await _reader.ReadAsync(
            new StoreStatement(_events, ("spans", _sql.List(bySpan.Select(same => same.Key)))),
            row => (Span: row.GetString(0), Row: RowAt(row, 1))).ConfigureAwait(false);
        foreach (var (span, row) in rows)
            foreach (var load in bySpan[span]) load.Rows.Add(row);
        foreach (var load in loads) load.End();
    }

    private static StoredRow RowAt(DbDataReader row, int first) =>
        new(row.GetInt64(first), row.IsDBNull(first + 1) ? "" : row.GetString(first + 1), row.GetFieldValue<byte[]>(first + 2));
}
