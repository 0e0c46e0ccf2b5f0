using System.Collections.Immutable;
using System.Text.Json.Nodes;
using ActorCluster.Settings;
using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>Reads and writes the single row that holds the cluster's <see cref="LiveSettings"/>.</summary>
/// <remarks>
/// The column <c>configured</c> has the values from the nodes' configurations, and <c>ordered</c> those that operators
/// have set. Both are JSON objects. <c>cluster</c> is the id of the cluster whose nodes supplied <c>configured</c>, and
/// <c>one</c> restricts the table to a single row.
/// </remarks>
internal sealed class SettingTable(StoreAddress store, StoreSession db)
{
    public const string Name = "ac_setting";

    private readonly string _table = store.Table(Name);

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    one INTEGER PRIMARY KEY CHECK (one = 1), version BIGINT NOT NULL, cluster TEXT NOT NULL,
                    configured TEXT NOT NULL, ordered TEXT NOT NULL)
                """,
            $$"""
                INSERT INTO {{store.Table(Name)}}(one, version, cluster, configured, ordered)
                VALUES(1, 1, '', '{}', '{}')
                ON CONFLICT DO NOTHING
                """,
        ];

    public Task<LiveSettings> ReadAsync() => ReadAsync("");

    /// <summary>
    /// Validates and applies an operator's changes, and returns the resulting settings. Call it inside a transaction.
    /// </summary>
    /// <exception cref="ArgumentException">
    /// A change is invalid, or would leave no member for rooms or for clients.
    /// </exception>
    public async Task<LiveSettings> ApplyOperatorChangesAsync(
        Func<LiveSettings, IEnumerable<KeyValuePair<string, string?>>> changes
    )
    {
        var members = await db.ReadAsync(
                row => (Name: row.GetString(0), Drains: !row.IsDBNull(1)),
                $"""
                SELECT name, empty_by
                FROM {store.Table("ac_life")} LEFT JOIN {store.Table("ac_drain")} ON life = id
                WHERE state = 'In'
                """
            )
            .ConfigureAwait(false);
        return await ChangeAsync(live =>
            {
                var next = live.WithChanges(changes(live));
                foreach (var (mode, lacking) in new[] { (NodeMode.FrontEnd, "rooms"), (NodeMode.BackEnd, "clients") })
                    if (AreAllMembersIn(next, mode) && !AreAllMembersIn(live, mode))
                        throw new ArgumentException(
                            $"No node would be left for {lacking}. "
                                + "First start one, or change another node's mode or cancel its drain."
                        );
                return next;
            })
            .ConfigureAwait(false);

        // A draining node hosts no rooms, so it counts as a front end.
        bool AreAllMembersIn(LiveSettings settings, NodeMode mode) =>
            members.TrueForAll(m =>
                settings.Options.Modes.GetValueOrDefault(m.Name) == mode || (m.Drains && mode == NodeMode.FrontEnd)
            );
    }

    /// <summary>
    /// Locks the row, applies a change, and returns the resulting settings. Call it inside a transaction.
    /// </summary>
    public async Task<LiveSettings> ChangeAsync(Func<LiveSettings, LiveSettings> change)
    {
        var before = await ReadAsync(store.Sql.ForUpdate).ConfigureAwait(false);
        var after = change(before);
        if (after == before)
            return after;
        await db.RunAsync(
                $"""
                UPDATE {_table}
                SET version = @version, cluster = @cluster, configured = @configured, ordered = @ordered
                """,
                ("version", after.Version),
                ("cluster", after.Cluster),
                ("configured", ToJson(after.Configured)),
                ("ordered", ToJson(after.Overrides))
            )
            .ConfigureAwait(false);
        return after;
    }

    private async Task<LiveSettings> ReadAsync(string lockClause)
    {
        var rows = await db.ReadAsync(
                row => new LiveSettings(
                    row.GetInt64(0),
                    row.GetString(1),
                    Parse(row.GetString(2)),
                    Parse(row.GetString(3))
                ),
                $"SELECT version, cluster, configured, ordered FROM {_table} {lockClause}"
            )
            .ConfigureAwait(false);
        return rows.FirstOrDefault() ?? LiveSettings.First;
    }

    private static string ToJson(ImmutableSortedDictionary<string, string> values) =>
        new JsonObject(values.Select(v => KeyValuePair.Create(v.Key, (JsonNode?)v.Value))).ToJsonString();

    private static ImmutableSortedDictionary<string, string> Parse(string text) =>
        LiveSettings.None.SetItems(
            JsonNode.Parse(text)!.AsObject().Select(v => KeyValuePair.Create(v.Key, $"{v.Value}"))
        );
}
