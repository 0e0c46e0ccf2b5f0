using System.Collections.Immutable;
using System.Text.Json.Nodes;
using ActorCluster.Settings;
using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>The one row that holds <see cref="LiveSettings"/>.</summary>
internal sealed class SettingTable(StoreAddress store, StoreSession db)
{
    public const string Name = "ac_setting";

    private readonly string _table = store.Table(Name);

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    one INTEGER PRIMARY KEY CHECK (one = 1), version BIGINT NOT NULL, cluster TEXT NOT NULL, configured TEXT NOT NULL, ordered TEXT NOT NULL)
                """,
            $"INSERT INTO {store.Table(Name)} VALUES(1, 1, '', '{{}}', '{{}}') ON CONFLICT DO NOTHING",
        ];

    public Task<LiveSettings> ReadAsync() => ReadAsync("");

    /// <summary>What an operator wants, as <see cref="ChangeAsync"/>.</summary>
    /// <exception cref="ArgumentException">It cannot be, or would leave the members without a node for rooms or for clients.</exception>
    public async Task<LiveSettings> OrderAsync(Func<LiveSettings, IEnumerable<KeyValuePair<string, string?>>> changes)
    {
        var members = await db.ReadAsync(
                row => (Name: row.GetString(0), Drains: !row.IsDBNull(1)),
                $"SELECT name, empty_by FROM {store.Table("ac_life")} LEFT JOIN {store.Table("ac_drain")} ON life = id WHERE state = 'In'"
            )
            .ConfigureAwait(false);
        return await ChangeAsync(live =>
            {
                var next = live.Changed(changes(live));
                foreach (var (mode, lacking) in new[] { (NodeMode.FrontEnd, "rooms"), (NodeMode.BackEnd, "clients") })
                    if (All(next, mode) && !All(live, mode))
                        throw new ArgumentException(
                            $"No node would be left for {lacking}. Start one, or change another's mode or drain first."
                        );
                return next;
            })
            .ConfigureAwait(false);

        bool All(LiveSettings settings, NodeMode mode) =>
            members.TrueForAll(m =>
                settings.Options.Modes.GetValueOrDefault(m.Name) == mode || (m.Drains && mode == NodeMode.FrontEnd)
            );
    }

    /// <summary>Inside a transaction; returns what counts afterwards.</summary>
    public async Task<LiveSettings> ChangeAsync(Func<LiveSettings, LiveSettings> change)
    {
        var before = await ReadAsync(store.Sql.ForUpdate).ConfigureAwait(false);
        var after = change(before);
        if (after == before)
            return after;
        await db.RunAsync(
                $"UPDATE {_table} SET version = @version, cluster = @cluster, configured = @configured, ordered = @ordered",
                ("version", after.Version),
                ("cluster", after.Cluster),
                ("configured", Text(after.Configured)),
                ("ordered", Text(after.Set))
            )
            .ConfigureAwait(false);
        return after;
    }

    private async Task<LiveSettings> ReadAsync(string locking) =>
        (
            await db.ReadAsync(
                    row => new LiveSettings(
                        row.GetInt64(0),
                        row.GetString(1),
                        Parse(row.GetString(2)),
                        Parse(row.GetString(3))
                    ),
                    $"SELECT version, cluster, configured, ordered FROM {_table} {locking}"
                )
                .ConfigureAwait(false)
        ).FirstOrDefault() ?? LiveSettings.First;

    private static string Text(ImmutableSortedDictionary<string, string> values) =>
        new JsonObject(values.Select(v => KeyValuePair.Create(v.Key, (JsonNode?)v.Value))).ToJsonString();

    private static ImmutableSortedDictionary<string, string> Parse(string text) =>
        LiveSettings.None.SetItems(
            JsonNode.Parse(text)!.AsObject().Select(v => KeyValuePair.Create(v.Key, $"{v.Value}"))
        );
}
