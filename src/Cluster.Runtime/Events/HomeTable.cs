using ActorCluster.Storage;

namespace ActorCluster.Events;

/// <summary>
/// Records on which node a shard, media room or controller runs. It only informs operators; no decision depends on it.
/// </summary>
/// <param name="Name">The name of the shard, media room or controller.</param>
/// <param name="Node">The name of its node.</param>
/// <param name="IncarnationId">The incarnation of that node.</param>
/// <param name="Reason">Why it runs there.</param>
/// <param name="PreviousNode">The name of its previous node; empty if it had none.</param>
/// <param name="Since">When it came to this node.</param>
internal sealed record Home(
    string Name,
    string Node,
    long IncarnationId,
    string Reason,
    string PreviousNode = "",
    DateTimeOffset Since = default
);

/// <summary>
/// The table that has a <see cref="Home"/> for each shard of rooms, each media room and each controller. An instance
/// handles the rows of one of these kinds.
/// </summary>
/// <remarks>
/// A media room is the part of a conference that runs on a media server; its kind is <see cref="Conference"/>. The
/// column <c>life</c> is the incarnation's id, <c>why</c> the reason, and <c>former</c> the previous node.
/// </remarks>
internal sealed class HomeTable(StoreAddress store, StoreSession db, string kind)
{
    public const string Name = "ac_home";
    public const string Shard = "shard";
    public const string Conference = "conference";
    public const string Controller = "controller";

    private readonly string _table = store.Table(Name);

    public static string Statement(StoreAddress store) =>
        $"""
            CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                kind TEXT NOT NULL, name TEXT NOT NULL, node TEXT NOT NULL, life BIGINT NOT NULL, why TEXT NOT NULL,
                former TEXT NOT NULL, since BIGINT NOT NULL, PRIMARY KEY(kind, name))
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

    /// <summary>
    /// Inserts or updates the records. A record that already names the same incarnation is left unchanged.
    /// </summary>
    public Task WriteAsync(params IEnumerable<Home> homes) =>
        db.RunAllAsync(
            homes.Select(home => new StoreStatement(
                $"""
                INSERT INTO {_table} AS home(kind, name, node, life, why, former, since)
                VALUES(@kind, @name, @node, @life, @why, '', {store.Sql.NowMs})
                ON CONFLICT (kind, name) DO UPDATE SET former = home.node, node = excluded.node, life = excluded.life,
                    why = excluded.why, since = excluded.since
                WHERE home.life <> excluded.life
                """,
                ("kind", kind),
                ("name", home.Name),
                ("node", home.Node),
                ("life", home.IncarnationId),
                ("why", home.Reason)
            ))
        );

    /// <summary>Deletes all records of this kind except those that a query selects.</summary>
    /// <param name="namesQuery">An SQL query for the names to keep.</param>
    public Task DeleteAllExceptAsync(string namesQuery) =>
        db.RunAsync($"DELETE FROM {_table} WHERE kind = @kind AND name NOT IN ({namesQuery})", ("kind", kind));
}
