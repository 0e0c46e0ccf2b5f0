using System.Collections.Immutable;
using ActorCluster.Events;
using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>
/// The tables of membership and controllers. The statements are idempotent, and the same for both databases.
/// </summary>
/// <remarks>
/// The names of tables and columns never change, and some need explaining:
/// <list type="bullet">
/// <item><c>ac_life</c> is the membership table, with a row for each <see cref="Incarnation"/>. In other tables,
/// <c>life</c> is an incarnation's id.</item>
/// <item><c>pulse</c> is the database heartbeat, and <c>why</c> the reason for which an incarnation is down.</item>
/// <item><c>place</c> is <see cref="Incarnation.Ordinal"/>, and <c>next_place</c> its next value.</item>
/// <item><c>secret_mark</c> is the fingerprint of the cluster secret.</item>
/// <item><c>empty_by</c> is the deadline of a drain, in milliseconds since 1970.</item>
/// <item><c>uid</c> distinguishes actor systems that had the same address.</item>
/// <item>In <c>ac_controller</c>, <c>token</c> is the fencing token, and <c>wanted</c> the target node of a requested
/// move. <c>renewal</c> is a counter that changes with each takeover, renewal and release, and <c>timeline</c> changes
/// when a standby database is promoted.</item>
/// <item><c>one</c> restricts a table to a single row.</item>
/// </list>
/// </remarks>
internal static class NodeSchema
{
    /// <summary>
    /// The schema version in <c>ac_cluster</c>. A node rejects a higher version than its own, so raising it rules
    /// out a rolling update. Change the schema by adding a <see cref="Migration"/> instead.
    /// </summary>
    public const int Version = 1;

    public static readonly Migration First = new("nodes", 1, store => Statements(store));

    public static ImmutableArray<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table("ac_cluster")}(
                    one INTEGER PRIMARY KEY CHECK (one = 1), schema_version INTEGER NOT NULL, id TEXT NOT NULL,
                    settings TEXT NOT NULL, secret_mark TEXT NOT NULL, next_place BIGINT NOT NULL)
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table("ac_life")}(
                    id BIGINT PRIMARY KEY, name TEXT NOT NULL, address TEXT NOT NULL, uid INTEGER NOT NULL,
                    url TEXT NOT NULL, description TEXT NOT NULL, roles TEXT NOT NULL, zone TEXT NOT NULL,
                    capacity DOUBLE PRECISION NOT NULL, cluster TEXT NOT NULL, pulse BIGINT NOT NULL,
                    state TEXT NOT NULL, place BIGINT NOT NULL, why TEXT NOT NULL)
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table("ac_controller")}(
                    name TEXT PRIMARY KEY, node TEXT NOT NULL, life BIGINT NOT NULL, token BIGINT NOT NULL,
                    renewal BIGINT NOT NULL, wanted TEXT NOT NULL, timeline TEXT NOT NULL)
                """,
            $"CREATE TABLE IF NOT EXISTS {store.Table("ac_drain")}(life BIGINT PRIMARY KEY, empty_by BIGINT NOT NULL)",
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table("ac_controller_host")}(
                    name TEXT NOT NULL, life BIGINT NOT NULL, PRIMARY KEY(name, life))
                """,
            $"""
                INSERT INTO {store.Table("ac_cluster")}(one, schema_version, id, settings, secret_mark, next_place)
                VALUES(1, {Version}, '', '', '', 1)
                ON CONFLICT DO NOTHING
                """,
            .. SettingTable.Statements(store),
            EventTable.Statement(store),
            HomeTable.Statement(store),
        ];
}
