using ActorCluster.Storage;

namespace ActorCluster.Events;

/// <summary>Where something is, since when, where it was before, and why. For people: nothing is decided by it.</summary>
internal sealed record Home(
    string Name,
    string Node,
    long IncarnationId,
    string Why,
    string Before = "",
    DateTimeOffset Since = default
);

/// <summary>One <see cref="Home"/> for each shard of rooms, each media room and each controller.</summary>
internal sealed class HomeTable(StoreAddress store, StoreSession db, string kind)
{
    public const string Name = "ac_home";
    public const string Shard = "shard",
        Conference = "conference",
        Controller = "controller";

    private readonly string _table = store.Table(Name);

    public static string Statement(StoreAddress store) =>
        $"""
            CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                kind TEXT NOT NULL, name TEXT NOT NULL, node TEXT NOT NULL, life BIGINT NOT NULL, why TEXT NOT NULL, former TEXT NOT NULL, since BIGINT NOT NULL, PRIMARY KEY(kind, name))
            """;

    public async Task<Dictionary<string, Home>> ReadAsync() =>
        (
            await db.ReadAsync(
                    row => new Home(
                        row.GetString(0),
                        row.GetString(1),
                        row.GetInt64(2),
                        row.GetString(3),
                        row.GetString(4),
                        DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(5))
                    ),
                    $"SELECT name, node, life, why, former, since FROM {_table} WHERE kind = @kind",
                    ("kind", kind)
                )
                .ConfigureAwait(false)
        ).ToDictionary(h => h.Name);

    /// <summary>Nothing changes for a home that is on that incarnation already.</summary>
    public Task WriteAsync(params IEnumerable<Home> homes) =>
        db.RunAllAsync(
            homes.Select(home => new StoreStatement(
                $"""
                INSERT INTO {_table} AS home VALUES(@kind, @name, @node, @life, @why, '', {store.Sql.NowMs}) ON CONFLICT (kind, name)
                DO UPDATE SET former = home.node, node = excluded.node, life = excluded.life, why = excluded.why, since = excluded.since WHERE home.life <> excluded.life
                """,
                ("kind", kind),
                ("name", home.Name),
                ("node", home.Node),
                ("life", home.IncarnationId),
                ("why", home.Why)
            ))
        );

    /// <param name="names">A query for those that stay.</param>
    public Task KeepAsync(string names) =>
        db.RunAsync($"DELETE FROM {_table} WHERE kind = @kind AND name NOT IN ({names})", ("kind", kind));
}
