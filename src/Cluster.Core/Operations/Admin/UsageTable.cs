using System.Data.Common;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>A node's activity and resource usage since its previous sample.</summary>
internal sealed record UsageSample(string Node, string Version)
{
    public long IncarnationId { get; init; }

    /// <summary>The time of the sample by the database's clock, in milliseconds since 1970.</summary>
    public long At { get; init; }

    public TimeSpan Uptime { get; init; }

    public long Connections { get; init; }

    public double MessagesPerSecond { get; init; }

    /// <summary>The latency percentiles of commands to rooms; null if there were no commands.</summary>
    public (TimeSpan P50, TimeSpan P99)? Latency { get; init; }

    /// <summary>The CPU usage as a share of all cores that the process may use, from 0 to 1.</summary>
    public double Cpu { get; init; }

    public long MemoryBytes { get; init; }

    /// <summary>The free disk space; null if it cannot be determined.</summary>
    public long? FreeDiskBytes { get; init; }
}

/// <summary>
/// The table with the last hour of each node's usage samples. They are stored in the database so that they outlive a
/// failed node, whose last minutes matter most.
/// </summary>
/// <remarks>
/// The column <c>life</c> is the incarnation's id, and <c>millimessages</c> is the messages per second times 1,000.
/// <c>p50_us</c> and <c>p99_us</c> are latency percentiles in microseconds. <c>memory</c> and <c>free_disk</c> are in
/// bytes, and <c>free_disk</c> is -1 if it is unknown.
/// </remarks>
internal sealed class UsageTable(StoreAddress store, StoreSession db)
{
    public const string Name = "ac_usage";

    public static readonly TimeSpan Retention = TimeSpan.FromHours(1);

    private const string Columns =
        "node, version, life, at, uptime_ms, connections, millimessages, "
        + "p50_us, p99_us, cpu_permille, memory, free_disk";

    private readonly string _table = store.Table(Name);

    private string ExpiryTimeSql => $"{store.Sql.NowMs} - {(long)Retention.TotalMilliseconds}";

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    at BIGINT NOT NULL, node TEXT NOT NULL, version TEXT NOT NULL, life BIGINT NOT NULL,
                    uptime_ms BIGINT NOT NULL, connections BIGINT NOT NULL, millimessages BIGINT NOT NULL,
                    p50_us BIGINT NOT NULL, p99_us BIGINT NOT NULL, cpu_permille BIGINT NOT NULL,
                    memory BIGINT NOT NULL, free_disk BIGINT NOT NULL, PRIMARY KEY(at, node))
                """,
        ];

    /// <summary>
    /// Adds a sample, and deletes the expired samples of all nodes. An unknown value is stored as -1.
    /// </summary>
    public Task AddAsync(UsageSample sample) =>
        db.RunAllAsync([
            new(
                $"""
                INSERT INTO {_table}({Columns})
                VALUES(
                    @node, @version, @life, {store.Sql.NowMs}, @uptime, @connections, @messages,
                    @p50, @p99, @cpu, @memory, @disk)
                ON CONFLICT DO NOTHING
                """,
                ("node", sample.Node),
                ("version", sample.Version),
                ("life", sample.IncarnationId),
                ("uptime", (long)sample.Uptime.TotalMilliseconds),
                ("connections", sample.Connections),
                ("messages", (long)Math.Round(1_000 * sample.MessagesPerSecond)),
                ("p50", (long?)sample.Latency?.P50.TotalMicroseconds ?? -1),
                ("p99", (long?)sample.Latency?.P99.TotalMicroseconds ?? -1),
                ("cpu", (long)Math.Round(1_000 * sample.Cpu)),
                ("memory", sample.MemoryBytes),
                ("disk", sample.FreeDiskBytes ?? -1)
            ),
            new(
                $"""
                DELETE FROM {_table}
                WHERE {store.Sql.AmongUnlocked("at", $"SELECT at FROM {_table} WHERE at < {ExpiryTimeSql}")}
                """
            ),
        ]);

    /// <summary>Returns the samples up to the given age, oldest first.</summary>
    public Task<List<UsageSample>> ReadAsync(TimeSpan ageMax) =>
        db.ReadAsync(
            Read,
            $"SELECT {Columns} FROM {_table} WHERE at >= {store.Sql.NowMs} - @since ORDER BY at",
            ("since", (long)ageMax.TotalMilliseconds)
        );

    public Task<long> NowAsync() => db.CountAsync($"SELECT {store.Sql.NowMs}");

    private static UsageSample Read(DbDataReader row) =>
        new(row.GetString(0), row.GetString(1))
        {
            IncarnationId = row.GetInt64(2),
            At = row.GetInt64(3),
            Uptime = TimeSpan.FromMilliseconds(row.GetInt64(4)),
            Connections = row.GetInt64(5),
            MessagesPerSecond = row.GetInt64(6) / 1_000.0,
            Latency =
                row.GetInt64(7) < 0
                    ? null
                    : (TimeSpan.FromMicroseconds(row.GetInt64(7)), TimeSpan.FromMicroseconds(row.GetInt64(8))),
            Cpu = row.GetInt64(9) / 1_000.0,
            MemoryBytes = row.GetInt64(10),
            FreeDiskBytes = row.GetInt64(11) < 0 ? null : row.GetInt64(11),
        };
}
