using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Commands;
using ActorCluster.Effects;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>Lists the effects that wait or are stuck, and retries or skips them. Any node can do that.</summary>
internal sealed class EffectOperations(NodeState node)
{
    /// <summary>The view counts at most this many rows, so that it stays quick however many wait.</summary>
    private const int CountedMax = 100_000;

    /// <summary>An action is one transaction, during which SQLite takes no other write.</summary>
    private const int ChangedMax = 1_000;

    private readonly string _table = node.Store.Table(EffectTable.Name);
    private readonly EffectRows _rows = new(node.Store);
    private readonly EffectTable _statements = new(node.Store);

    public async Task<JsonObject> ViewAsync(StoreSession db, int limit)
    {
        var stuck = await db.ReadAsync(
                row => new JsonObject
                {
                    ["effect"] = row.GetString(0),
                    ["sender"] = RoomEffectsFeature.Shown(row.GetString(1)),
                    ["receiver"] = RoomEffectsFeature.Shown(row.GetString(2)),
                    ["name"] = row.GetBoolean(7) ? NameOf((byte[])row.GetValue(6)) : "(outcome)",
                    ["since"] = TimeOf(row.GetInt64(3)),
                    ["attempts"] = row.GetInt32(4),
                    ["cause"] = row.GetString(5),
                },
                $"""
                SELECT id, sender, receiver, since, attempts, cause, body, outcome IS NULL FROM {_table}
                WHERE attempts >= {EffectTable.StuckAttempts}
                ORDER BY since LIMIT {limit}
                """
            )
            .ConfigureAwait(false);
        var waiting = await db.ReadAsync(
                row => new JsonObject
                {
                    ["sender"] = RoomEffectsFeature.Shown(row.GetString(0)),
                    ["receiver"] = RoomEffectsFeature.Shown(row.GetString(1)),
                    ["waiting"] = row.GetInt64(2),
                    ["since"] = TimeOf(row.GetInt64(3)),
                },
                $"""
                SELECT sender, receiver, count(*), min(since)
                FROM (SELECT sender, receiver, since FROM {_table} LIMIT {CountedMax}) e
                GROUP BY 1, 2 ORDER BY 4 LIMIT {limit}
                """
            )
            .ConfigureAwait(false);
        var total = await db.CountAsync(
                $"""
                SELECT count(*)
                FROM (SELECT 1 FROM {_table} WHERE attempts >= {EffectTable.StuckAttempts} LIMIT {CountedMax}) e
                """
            )
            .ConfigureAwait(false);
        return new()
        {
            ["stuckEffectCount"] = total,
            ["stuckEffects"] = new JsonArray([.. stuck]),
            ["waitingEffects"] = new JsonArray([.. waiting]),
        };
    }

    public (string Description, Func<Task<Outcome>> Run) PrepareRetry(AdminArguments arguments) =>
        Prepare("retry", arguments, _rows.Retry, "is being retried.");

    public (string Description, Func<Task<Outcome>> Run) PrepareSkip(AdminArguments arguments) =>
        Prepare("skip", arguments, Skip, "is skipped.");

    private static string TimeOf(long unixMs) => ViewFormat.Time(DateTimeOffset.FromUnixTimeMilliseconds(unixMs));

    private static string NameOf(byte[] body) => TryRead(body) is { } read ? read.Command?.Name ?? "" : "(damaged)";

    private static EffectBody? TryRead(byte[] body)
    {
        try
        {
            return EffectBody.Read(body);
        }
        catch (Exception cause) when (cause is JsonException or KeyNotFoundException or FormatException)
        {
            return null; // The row's cause has the error.
        }
    }

    private StoreStatement Skip(WaitingEffect effect) =>
        _statements.Settle(TryRead(effect.BodyBytes) is null ? effect.Place : effect.Claim, StoredOutcome.Skipped);

    private (string Description, Func<Task<Outcome>> Run) Prepare(
        string verb,
        AdminArguments arguments,
        Func<WaitingEffect, StoreStatement> change,
        string done
    )
    {
        if (!Guid.TryParse(arguments.Required("effect"), out var id))
            throw new ArgumentException(
                $"effect is '{arguments["effect"]}'; give the effect's whole id, as 'actorcluster effects' shows it."
            );
        var scope = arguments["scope"].Length == 0 ? EffectScope.Effect : arguments.Choice<EffectScope>("scope");
        return ($"{verb} effect {id}{(scope == EffectScope.Effect ? "" : $" with the scope {scope}")}", RunAsync);

        async Task<Outcome> RunAsync()
        {
            var found = await node
                .AdminConnection.ReadAsync(db => _rows.FindFailedAsync(db, id, scope, ChangedMax + 1))
                .ConfigureAwait(false);
            if (found is not [var effect, ..])
                return new(false, $"Effect {id} is not among the stuck effects.");
            var name =
                $"Effect {id} from {RoomEffectsFeature.Shown(effect.Sender)} to {RoomEffectsFeature.Shown(effect.Receiver)}";
            var rest = found.Count > ChangedMax ? " That is the limit of one action, and more are left." : "";
            return await ChangeAsync([.. found.Take(ChangedMax).Select(change)]).ConfigureAwait(false) switch
            {
                0 => new(false, $"{name} is no longer stuck."),
                1 => new(true, $"{name} {done}"),
                var count => new(true, $"{name} {done} The action covered {count} effects.{rest}"),
            };
        }
    }

    /// <summary>
    /// Returns the number of changed rows. If the first statement changes none, the others do not run.
    /// </summary>
    private Task<int> ChangeAsync(List<StoreStatement> statements) =>
        node.AdminConnection.TransactAsync(async db =>
        {
            var changed = 0;
            foreach (var statement in statements)
            {
                changed += await db.RunAsync(statement.Sql, statement.Values!).ConfigureAwait(false);
                if (changed == 0)
                    break;
            }

            return changed;
        });
}
