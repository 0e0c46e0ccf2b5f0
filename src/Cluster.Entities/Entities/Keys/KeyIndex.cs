using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>
/// Finds the entities of one kind by their keys, but only while those keys are complete. Thread-safe.
/// </summary>
/// <remarks>
/// The kind's row in <see cref="KeyTable.Indexes"/> names the version of the keys. They are complete once the rebuild's
/// <c>position</c> in the journal has reached its <c>target</c>. A host with another version deletes the row.
/// If only the state's version differs, the stored keys stay valid meanwhile. A second row, <see cref="Interim"/>, says
/// so. Its <c>position</c> is the state's version that is being replaced.
/// </remarks>
/// <param name="node">This node.</param>
/// <param name="host">The node's services for entities.</param>
/// <param name="kind">The kind.</param>
/// <param name="role">The role of the members that host the kind.</param>
internal sealed partial class KeyIndex(NodeState node, EntityHost host, EntityKind kind, string role) : IPreparationStep
{
    private const string CapabilityPrefix = "actorcluster:keys:";

    private static readonly TimeSpan s_askAgainAfter = TimeSpan.FromMilliseconds(100);

    private readonly string _indexes = node.Store.Table(KeyTable.Indexes);

    /// <summary>Gives no row while the keys are incomplete, and one with a null if nothing is found.</summary>
    private readonly string _findSql = $"""
        SELECT k.id FROM (
            SELECT 1 FROM {node.Store.Table(KeyTable.Indexes)}
            WHERE (kind = @kind AND version = @version AND position >= target) OR (kind = @interim AND version = @rules)
            LIMIT 1) i
        LEFT JOIN (
            SELECT id FROM {node.Store.Table(KeyTable.Keys)}
            WHERE name = @key AND kind = @kind AND id > @after
            ORDER BY id LIMIT @limit) k ON TRUE
        ORDER BY k.id
        """;

    /// <summary>The entry by which a node announces the version of the keys that it writes.</summary>
    public string Capability { get; } = $"{CapabilityPrefix}{kind.Name}:{kind.KeysVersion}";

    /// <summary>The name of a node that hosts the kind with other keys; null if there is none.</summary>
    public string? HostWithOtherKeys =>
        node
            .Snapshot.Incarnations.FirstOrDefault(row =>
                row.State != IncarnationState.Down && row.Has(role) && !row.Has(Capability)
            )
            ?.Name;

    /// <summary>The statement that begins a rebuild, unless one has begun. An empty journal needs none.</summary>
    public StoreStatement Begin =>
        new(
            $"""
            INSERT INTO {_indexes}(kind, version, position, target)
            VALUES(@kind, @version, 0, coalesce(({Newest}), 0))
            ON CONFLICT DO NOTHING
            """,
            ("kind", kind.Name),
            ("version", kind.KeysVersion)
        );

    /// <summary>The statement for the end of a rebuild.</summary>
    /// <remarks>
    /// A host of the replaced version may rebuild its own keys before it sees the first updated host join. That rebuild
    /// is discarded, so it must not end the interim.
    /// </remarks>
    public StoreStatement EndInterim =>
        new(
            $"DELETE FROM {_indexes} WHERE kind = @interim AND position <> @state",
            ("interim", Interim),
            ("state", StateOf(kind.KeysVersion))
        );

    /// <summary>No kind can have this name.</summary>
    private string Interim => $"{kind.Name}/interim";

    private string Newest => JournalPositions.Newest(node.Store, TemporaryRows.IdPrefix);

    public static string BeingRebuilt(string kind) => $"The keys of the kind '{kind}' are being rebuilt. Retry later.";

    /// <summary>Returns a page of ids. It waits for incomplete keys as long as a call waits for its reply.</summary>
    /// <exception cref="CallFailedException">The database is unavailable, or the keys are incomplete.</exception>
    public async Task<IReadOnlyList<string>> FindAsync(string key, string after, int limit, CancellationToken cancel)
    {
        for (var began = Stopwatch.GetTimestamp(); ; await Task.Delay(s_askAgainAfter, cancel).ConfigureAwait(false))
        {
            var obstacle = FindObstacle();
            var find = new StoreStatement(
                _findSql,
                ("key", key),
                ("kind", kind.Name),
                ("after", after),
                ("limit", limit),
                ("version", obstacle is null ? kind.KeysVersion : ""),
                ("interim", Interim),
                ("rules", RulesOf(kind.KeysVersion))
            );
            if (
                node.Membership is not null
                && await ReadAsync(find).WaitAsync(cancel).ConfigureAwait(false) is { Count: > 0 } ids
            )
                return [.. ids.OfType<string>()];
            if (Stopwatch.GetElapsedTime(began) > host.Limits.AskTimeout)
                throw new CallFailedException(CallFailure.Unavailable, obstacle ?? BeingRebuilt(kind.Name));
        }
    }

    /// <summary>
    /// Invalidates keys of another version, before this node can write any event without them. It also does so for
    /// keys that <see cref="MayBeStale"/>.
    /// </summary>
    async Task<string?> IPreparationStep.AfterMigrationsAsync(StoreSession db)
    {
        await db.RunAllAsync([new KeyTable(node.Store).RecordOwners(kind)]).ConfigureAwait(false);
        await UpdateInterimAsync(db).ConfigureAwait(false);
        await db.RunAsync(
                $"DELETE FROM {_indexes} WHERE kind = @kind AND (version <> @version OR {MayBeStale(node.Store)})",
                ("kind", kind.Name),
                ("version", kind.KeysVersion)
            )
            .ConfigureAwait(false);
        if (kind.HasKeys && await db.ScalarAsync(Newest).ConfigureAwait(false) is null)
            await db.RunAllAsync([Begin]).ConfigureAwait(false);
        return null;
    }

    /// <summary>
    /// The SQL condition that a kind's last possible host had other keys, or is unknown.
    /// </summary>
    private static string MayBeStale(StoreAddress store) =>
        $"""
            0 = coalesce((
                SELECT {store.Sql.Position}(roles || ',', '{CapabilityPrefix}' || kind || ':' || version || ',')
                FROM {store.Table("ac_life")}
                WHERE place > 0
                    AND {store.Sql.Position}(roles, '{KindHosts.Prefix}' || kind || ':') > 0
                ORDER BY place DESC, 1 LIMIT 1), 0)
            """;

    /// <summary>Returns a version of keys without the version of the state.</summary>
    private static string RulesOf(string version) => StateVersion().Replace(version, "");

    private static long StateOf(string version) =>
        long.Parse(StateVersion().Match(version).ValueSpan[1..], CultureInfo.InvariantCulture);

    [GeneratedRegex(@"\.-?\d+")]
    private static partial Regex StateVersion();

    private async Task UpdateInterimAsync(StoreSession db)
    {
        (string, object?)[] values = [("interim", Interim), ("rules", RulesOf(kind.KeysVersion))];
        await db.RunAsync($"DELETE FROM {_indexes} WHERE kind = @interim AND version <> @rules", values)
            .ConfigureAwait(false);
        var complete = await db.ScalarAsync(
                $"""
                SELECT version FROM {_indexes}
                WHERE kind = @kind AND position >= target AND NOT ({MayBeStale(node.Store)})
                """,
                ("kind", kind.Name)
            )
            .ConfigureAwait(false);
        if (complete is string version && version != kind.KeysVersion && RulesOf(version) == RulesOf(kind.KeysVersion))
            await db.RunAsync(
                    $"""
                    INSERT INTO {_indexes}(kind, version, position, target) VALUES(@interim, @rules, @state, 0)
                    ON CONFLICT (kind) DO UPDATE SET position = @state
                    """,
                    [.. values, ("state", StateOf(version))]
                )
                .ConfigureAwait(false);
    }

    private string? FindObstacle()
    {
        if (node.Membership is null)
            return node.NotStarted ?? "This node is not a member of the cluster yet.";
        return HostWithOtherKeys is { } other
            ? $"Node {other} has another version of the keys of the kind '{kind.Name}'. "
                + "Retry once all nodes are updated."
            : null;
    }

    private Task<List<string?>> ReadAsync(StoreStatement find) =>
        CallFailedException.OfStoreAsync(() =>
            host.Setup.Journal.Reader.ReadAsync(find, row => row.IsDBNull(0) ? null : row.GetString(0))
        );
}
