using System.Data.Common;
using ActorCluster.Entities;
using ActorCluster.Jobs;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Effects;

/// <summary>The first row of a lane; <see cref="EffectTable"/> explains its columns.</summary>
internal sealed record WaitingEffect(
    EffectClaim Place,
    string Sender,
    string Receiver,
    byte[] BodyBytes,
    byte[]? OutcomeBytes
)
{
    /// <exception cref="System.Text.Json.JsonException">The row is damaged.</exception>
    public EffectBody Body => field ??= EffectBody.Read(BodyBytes);

    /// <summary>An outcome has no outcome of its own.</summary>
    public EffectClaim Claim => Place with { WantsOutcome = OutcomeBytes is null && Body.WantsOutcome };

    public bool AwaitsJob => Place.Lane.StartsWith(EffectAddress.JobLanePrefix, StringComparison.Ordinal);

    public int Attempts { get; init; }

    public bool IsDue { get; init; }

    /// <summary>How long a message has waited for its room to be created; null if it has not found it missing.</summary>
    public TimeSpan? RoomAwaitedFor { get; init; }

    /// <summary>Whether the lane has further rows.</summary>
    public bool HasMore { get; init; }
}

/// <summary>Which effects an operator's action on a stuck effect covers.</summary>
internal enum EffectScope
{
    Effect,

    /// <summary>Also those that wait behind it.</summary>
    Pair,

    /// <summary>Also the others that have failed with the same cause.</summary>
    Cause,
}

/// <summary>Reads the outbox for delivery, and records failed attempts. Thread-safe.</summary>
internal sealed class EffectRows
{
    public const int LanesPerSweep = 2_000;

    private const string AwaitsRoom = "Its room does not exist yet.";

    private readonly StoreAddress _store;
    private readonly string _table;
    private readonly QueryBatcher<WaitingEffect?> _heads;

    public EffectRows(StoreAddress store)
    {
        _store = store;
        Reader = new StoreReader(store, connectionsMax: 2);
        _table = store.Table(EffectTable.Name);
        var heads = $"SELECT {Columns}, k.slot FROM {store.Sql.KeyRows} k {FirstOf("k.id", rows: 2)}";
        _heads = new(async keys =>
        {
            var found = new WaitingEffect?[keys.Count];
            var query = new StoreStatement(heads, store.Sql.Keys(keys)) { IsLookup = true, ForcesIndex = true };
            var rows = await Reader.ReadAsync(query, row => (row.GetInt64(12), Read(row))).ConfigureAwait(false);
            foreach (var (slot, effect) in rows)
                found[slot] = found[slot] is { } other ? Earlier(effect, other) with { HasMore = true } : effect;
            return found;
        });
    }

    public StoreReader Reader { get; }

    private string Columns =>
        $"""
            e.lane, e.number, e.id, e.chain, e.length, e.sender, e.receiver, e.body, e.outcome, e.attempts,
            e.due <= {_store.Sql.NowMs}, CASE WHEN e.cause = '{AwaitsRoom}' THEN {_store.Sql.NowMs} - e.since END
            """;

    /// <summary>Returns the first row of a lane; null if it is empty. Concurrent calls share a query.</summary>
    public Task<WaitingEffect?> HeadAsync(string lane) =>
        _heads.ReadAsync(new QueryKey(lane, 0), CancellationToken.None);

    /// <summary>
    /// Returns the rows in the scope of the row with an id, in their order. Returns none unless an attempt of that row
    /// has failed. Effects and outcomes are never in the same scope.
    /// </summary>
    public Task<List<WaitingEffect>> FindFailedAsync(StoreSession db, Guid id, EffectScope scope, int limit)
    {
        var inScope = scope switch
        {
            EffectScope.Pair => "e.lane = f.lane",
            EffectScope.Cause => "e.cause = f.cause AND e.attempts > 0",
            _ => "e.lane = f.lane AND e.number = f.number AND e.id = f.id",
        };
        return db.ReadAsync(
            Read,
            $"""
            SELECT {Columns} FROM {_table} f
            JOIN {_table} e ON {inScope} AND (e.outcome IS NULL) = (f.outcome IS NULL)
            WHERE f.id = @id AND f.attempts > 0
            ORDER BY e.id <> f.id, e.lane, e.number, e.id LIMIT {limit}
            """,
            ("id", $"{id}")
        );
    }

    /// <summary>
    /// Returns the next lanes in the order of their names. It jumps from lane to lane in the index, so the rows behind
    /// a stuck effect cost nothing.
    /// </summary>
    public Task<List<(string Lane, string Receiver, bool IsDue)>> LanesAfterAsync(string after) =>
        Reader.ReadAsync(
            new(
                $"""
                WITH RECURSIVE lanes(name, place) AS (
                    SELECT (SELECT lane FROM {_table} WHERE lane > @after ORDER BY lane LIMIT 1), 1
                    UNION ALL
                    SELECT (SELECT lane FROM {_table} WHERE lane > name ORDER BY lane LIMIT 1), place + 1
                    FROM lanes WHERE name IS NOT NULL AND place < {LanesPerSweep})
                SELECT e.lane, e.receiver, e.due <= {_store.Sql.NowMs} AND coalesce(
                    (SELECT j.state FROM {_store.Table(JobSchema.Jobs)} j WHERE j.id = e.id), '')
                    NOT IN ('Queued', 'Running')
                FROM lanes k {FirstOf("k.name", rows: 1)}
                ORDER BY k.place
                """,
                ("after", after)
            ),
            row => (row.GetString(0), row.GetString(1), row.GetBoolean(2))
        );

    public Task<List<(string Id, string Sender, string Receiver)>> OldestStuckAsync() =>
        Reader.ReadAsync(
            new(
                $"""
                SELECT id, sender, receiver FROM {_table}
                WHERE attempts >= {EffectTable.StuckAttempts}
                ORDER BY since LIMIT 1
                """
            ),
            row => (row.GetString(0), row.GetString(1), row.GetString(2))
        );

    public StoreStatement Postpone(WaitingEffect effect, string cause, TimeSpan pause) =>
        new(
            $"""
            UPDATE {_table} SET attempts = attempts + 1, cause = @cause, due = {_store.Sql.NowMs} + @pause
            WHERE {EffectTable.IsClaimed}
            """,
            [.. EffectTable.KeyOf(effect.Place), ("cause", cause), ("pause", (long)pause.TotalMilliseconds)]
        );

    /// <summary>Begins the wait of a message for its room, and that of the messages behind it.</summary>
    public StoreStatement AwaitRoom(WaitingEffect effect) =>
        new(
            $"""
            UPDATE {_table} SET cause = '{AwaitsRoom}', since = {_store.Sql.NowMs}, attempts = 0
            WHERE lane = @lane AND cause <> '{AwaitsRoom}'
            """,
            ("lane", effect.Place.Lane)
        );

    /// <summary>Makes an effect due now. It begins a new chain, so that an operator can let a long one go on.</summary>
    public StoreStatement Retry(WaitingEffect effect) =>
        new(
            $"UPDATE {_table} SET due = 0, chain = @chain, length = 1 WHERE {EffectTable.IsClaimed}",
            [.. EffectTable.KeyOf(effect.Place), ("chain", EffectChain.Begin().Id)]
        );

    private static WaitingEffect Earlier(WaitingEffect one, WaitingEffect other) =>
        (one.Place.Number, one.Place.Id).CompareTo((other.Place.Number, other.Place.Id)) < 0 ? one : other;

    private static WaitingEffect Read(DbDataReader row)
    {
        var chain = new EffectChain(row.GetInt64(3), row.GetInt32(4));
        var place = new EffectClaim(row.GetString(0), row.GetInt64(1), Guid.Parse(row.GetString(2)), false, chain);
        var outcome = row.IsDBNull(8) ? null : (byte[])row.GetValue(8);
        return new(place, row.GetString(5), row.GetString(6), (byte[])row.GetValue(7), outcome)
        {
            Attempts = row.GetInt32(9),
            IsDue = row.GetBoolean(10),
            RoomAwaitedFor = row.IsDBNull(11) ? null : TimeSpan.FromMilliseconds(row.GetInt64(11)),
        };
    }

    private string FirstOf(string lane, int rows) =>
        _store.Sql.LookUpFirst(_table, "e", $"e.lane = {lane}", "e.number, e.id", rows);
}
