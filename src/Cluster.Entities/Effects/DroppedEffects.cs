using System.Collections.Concurrent;
using ActorCluster.Diagnosis;
using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Effects;

/// <summary>An effect that its receiver has rejected, and that nothing makes up for.</summary>
internal sealed record LostWork(string Sender, string Receiver, string Reason);

/// <summary>
/// Remembers between which kinds rejected effects were dropped: by this node, and according to the table, which
/// outlasts a restart. Thread-safe.
/// </summary>
internal sealed class DroppedEffects(StoreAddress store)
{
    private const string Table = "ac_effect_dropped";
    private const long ReportedForMs = 3_600_000;
    private const long RefreshEveryMs = 30_000;

    /// <summary>When each route's warning ends, by <see cref="Environment.TickCount64"/>.</summary>
    private readonly ConcurrentDictionary<string, long> _reportedUntil = new();
    private long _refreshAt;

    /// <summary>The warnings are public, so they name only kinds.</summary>
    public IEnumerable<Finding> Warnings =>
        from route in _reportedUntil
        where Environment.TickCount64 < route.Value
        orderby route.Key
        select Finding.Warning(
            Codes.EffectsDropped,
            $"Effects from {route.Key} were rejected within the last hour, and are dropped. "
                + "The log has each with its reason (events 2381 and 2382, at the level Information).",
            route.Key
        );

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [$"CREATE TABLE IF NOT EXISTS {store.Table(Table)}(route TEXT PRIMARY KEY, at BIGINT NOT NULL)"];

    public static string RouteOf(string sender, string receiver) =>
        $"{EffectAddress.GroupOf(sender).TrimEnd(':')} to {EffectAddress.GroupOf(receiver).TrimEnd(':')}";

    /// <summary>
    /// Returns the work that is lost when a row ends with a rejection, or null. Work is lost if it was rejected and the
    /// sender has stored nothing about that. There are two exceptions: an entity's rejection is an answer to the rule
    /// that sees it, and a failed job is kept, and has a condition of its own.
    /// </summary>
    public static LostWork? LostWorkOf(WaitingEffect effect, string reason)
    {
        if (effect.OutcomeBytes is not { } outcome)
            return new(effect.Sender, effect.Receiver, reason);
        return
            EffectAddress.GroupOf(effect.Sender) == EffectAddress.Rooms
            && StoredOutcome.Read(outcome).Rejection is { } rejection
            && rejection != StoredOutcome.Skipped.Rejection
            ? new(effect.Receiver, effect.Sender, rejection)
            : null;
    }

    /// <summary>Reports lost work at once, and returns the statement that stores it.</summary>
    public StoreStatement Add(LostWork lost)
    {
        var route = RouteOf(lost.Sender, lost.Receiver);
        Report(route, ageMs: 0);
        return new(
            $"""
            INSERT INTO {store.Table(Table)}(route, at) VALUES(@route, {store.Sql.NowMs})
            ON CONFLICT (route) DO UPDATE SET at = excluded.at
            """,
            ("route", route)
        );
    }

    /// <summary>Reads the table, unless it has just been read. Make one call at a time.</summary>
    public async Task RefreshAsync(StoreReader reader)
    {
        if (Environment.TickCount64 < _refreshAt)
            return;
        var query = new StoreStatement($"SELECT route, {store.Sql.NowMs} - at FROM {store.Table(Table)}");
        var rows = await reader.ReadAsync(query, row => (row.GetString(0), row.GetInt64(1))).ConfigureAwait(false);
        foreach (var (route, ageMs) in rows)
            Report(route, ageMs);
        _refreshAt = Environment.TickCount64 + RefreshEveryMs;
    }

    private void Report(string route, long ageMs)
    {
        var until = Environment.TickCount64 + ReportedForMs - ageMs;
        _reportedUntil.AddOrUpdate(route, until, (_, known) => Math.Max(known, until));
    }
}
