using System.Text.Json.Nodes;
using ActorCluster.Common;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Diagnosis;

/// <summary>A PostgreSQL standby server that streams the primary's write-ahead log.</summary>
/// <param name="Name">The standby's <c>application_name</c>.</param>
/// <param name="Address">The standby's address; empty for a Unix socket.</param>
/// <param name="IsSynchronous">True if commits wait until the standby has flushed them to disk.</param>
/// <param name="LagBytes">The amount of log that the standby has not flushed yet.</param>
/// <param name="LagSeconds">How long the standby took to flush the newest log records.</param>
internal sealed record Standby(string Name, string Address, bool IsSynchronous, long LagBytes, double LagSeconds);

/// <summary>
/// The replication state of the database. It is read from PostgreSQL itself, so it is valid with any failover manager.
/// </summary>
/// <param name="Primary">The primary's address; empty for a Unix socket.</param>
/// <param name="Hosts">The number of hosts in the connection string.</param>
/// <param name="Standbys">
/// The connected standbys; null if there are some, but the database role may not see their state.
/// </param>
internal sealed record Replication(string Primary, int Hosts, IReadOnlyList<Standby>? Standbys)
{
    /// <summary>Logical subscribers and base backups are left out, since they cannot take over.</summary>
    private const string Query = """
        SELECT coalesce(host(inet_server_addr()), ''), r.pid IS NOT NULL, r.state IS NOT NULL,
            r.application_name, coalesce(host(r.client_addr), ''),
            r.sync_state IN ('sync', 'quorum') AND r.state = 'streaming'
                AND current_setting('synchronous_commit') NOT IN ('off', 'local'),
            CAST(coalesce(greatest(pg_current_wal_lsn() - r.flush_lsn, 0), 0) AS BIGINT),
            CAST(coalesce(extract(epoch FROM r.flush_lag), 0) AS DOUBLE PRECISION)
        FROM (SELECT WHERE NOT pg_is_in_recovery()) primary_server
        LEFT JOIN pg_stat_replication r ON coalesce(r.state, '') <> 'backup'
            AND NOT EXISTS (SELECT FROM pg_stat_activity a WHERE a.pid = r.pid AND a.datid IS NOT NULL)
        ORDER BY r.application_name
        """;

    /// <summary>
    /// The number of servers that have a commit on disk when it is acknowledged: 1, or 2 for two or more. Null if it is
    /// unknown.
    /// </summary>
    public int? Copies
    {
        get
        {
            if (Standbys is null)
                return null;
            return Standbys.Any(standby => standby.IsSynchronous) ? 2 : 1;
        }
    }

    /// <summary>
    /// The warnings about replication. A single host without standbys causes none, because no second copy is expected.
    /// </summary>
    public IEnumerable<Finding> Findings =>
        this switch
        {
            { Standbys: null } =>
            [
                Finding.Warning(
                    Codes.DatabaseUnsafe,
                    "The standbys' state is hidden from the database role. Run: GRANT pg_read_all_stats TO the role"
                ),
            ],
            { Copies: > 1 } or { Hosts: 1, Standbys: [] } => [],
            _ =>
            [
                new Finding(
                    Codes.OneCopy,
                    IsFault: false,
                    "Commits have only one copy, so they are lost with the primary's disk. "
                        + (
                            Standbys.Count == 0
                                ? "No standby is connected: repair the other server."
                                : "The standby is behind, or not synchronous."
                        )
                ),
            ],
        };

    /// <summary>Reads the replication state. Returns null for SQLite, and when connected to a standby.</summary>
    public static async Task<Replication?> ReadAsync(StoreSession db, StoreAddress store)
    {
        if (!store.IsPostgres)
            return null;
        var rows = await db.ReadAsync(
                row =>
                    (
                        Primary: row.GetString(0),
                        IsHidden: row.GetBoolean(1) && !row.GetBoolean(2),
                        Standby: row.GetBoolean(2)
                            ? new Standby(
                                row.GetString(3),
                                row.GetString(4),
                                row.GetBoolean(5),
                                row.GetInt64(6),
                                row.GetDouble(7)
                            )
                            : null
                    ),
                Query
            )
            .ConfigureAwait(false);
        if (rows.Count == 0)
            return null;
        var hosts = CommaList.Split(new NpgsqlConnectionStringBuilder(store.ConnectionString).Host!).Length;
        return new Replication(
            rows[0].Primary,
            hosts,
            rows.Exists(row => row.IsHidden) ? null : [.. rows.Select(row => row.Standby).OfType<Standby>()]
        );
    }

    /// <summary>Returns a row for each server, for the control centre and the command-line tool.</summary>
    public JsonArray ToRows()
    {
        var state = Copies switch
        {
            null => "unknown",
            1 => "one copy",
            _ => "mirrored",
        };
        return
        [
            Row("primary", "", Primary, Copies == 1 && !Findings.Any() ? "single" : state, null),
            .. (Standbys ?? []).Select(standby =>
                Row(
                    "standby",
                    standby.Name,
                    standby.Address,
                    standby.IsSynchronous ? "synchronous" : "asynchronous",
                    standby
                )
            ),
        ];

        static JsonNode Row(string role, string name, string address, string state, Standby? standby) =>
            new JsonObject
            {
                ["role"] = role,
                ["name"] = name,
                ["address"] = address,
                ["state"] = state,
                ["lagBytes"] = standby?.LagBytes,
                ["lagMs"] = standby is null ? null : Math.Round(standby.LagSeconds * 1_000, 1),
            };
    }
}
