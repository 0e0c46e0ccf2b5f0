using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Diagnostics;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>What each node does and uses, now and in the last hour.</summary>
internal sealed class UsageViews(NodeState node, StoreSession db)
{
    /// <summary>Of all nodes together, for one chart.</summary>
    private const int PointsMax = 3_600;

    /// <summary>A node whose newest sample is older shows none.</summary>
    private static readonly TimeSpan FreshFor = 3 * UsageFeature.Every;

    private readonly UsageTable _table = new(node.Store, db);

    public async Task<JsonObject> NowAsync()
    {
        var newest = (await _table.ReadAsync(FreshFor).ConfigureAwait(false))
            .GroupBy(sample => sample.IncarnationId)
            .ToDictionary(all => all.Key, all => all.Last());
        var backup = await BackupFolder.LastAsync(node.Store, db).ConfigureAwait(false);
        return new()
        {
            ["usage"] = Shown.Table(
                node.Snapshot.Members.OrderBy(incarnation => incarnation.Name, StringComparer.Ordinal),
                incarnation => Row(incarnation.Name, newest.GetValueOrDefault(incarnation.Id))
            ),
            ["databases"] = (await Replication.ReadAsync(db, node.Store).ConfigureAwait(false))?.ToRows() ?? [],
            ["backup"] = Shown.Table(backup is null ? [] : (LastBackup[])[backup], last =>
                new() { ["at"] = Shown.Time(last.At), ["folder"] = last.Folder }
            ),
        };
    }

    public async Task<JsonObject> HistoryAsync() =>
        History(
            await _table.ReadAsync(UsageTable.Kept).ConfigureAwait(false),
            await _table.NowAsync().ConfigureAwait(false)
        );

    /// <summary>Many nodes get fewer points each. A point has the worst value of its samples, so that no peak is lost.</summary>
    public static JsonObject History(List<UsageSample> samples, long nowMs)
    {
        var merged = Math.Max(1, (samples.Count + PointsMax - 1) / PointsMax);
        return new()
        {
            ["from"] = nowMs - (long)UsageTable.Kept.TotalMilliseconds,
            ["to"] = nowMs,
            ["stepMs"] = merged * (long)UsageFeature.Every.TotalMilliseconds,
            ["history"] = Shown.Table(
                samples.GroupBy(sample => sample.Node).OrderBy(own => own.Key, StringComparer.Ordinal),
                own =>
                {
                    var points = own.Chunk(merged).ToList();
                    return new()
                    {
                        ["name"] = own.Key,
                        ["at"] = Series(some => some[^1].At),
                        ["connections"] = Series(some => some.Max(sample => sample.Connections)),
                        ["messagesPerSecond"] = Series(some =>
                            Math.Round(some.Max(sample => sample.MessagesPerSecond), 1)
                        ),
                        ["p99Ms"] = Series(some => Milliseconds(some.Max(sample => sample.Latency?.P99))),
                        ["cpu"] = Series(some => some.Max(sample => sample.Cpu)),
                        ["memoryMb"] = Series(some => Megabytes(some.Max(sample => sample.MemoryBytes))),
                        ["freeDiskMb"] = Series(some => Megabytes(some.Min(sample => sample.FreeDiskBytes))),
                    };

                    JsonArray Series(Func<UsageSample[], double?> value) =>
                        [.. points.Select(some => (JsonNode?)value(some))];
                }
            ),
        };
    }

    private static JsonObject Row(string name, UsageSample? sample) =>
        new()
        {
            ["name"] = name,
            ["version"] = sample?.Version,
            ["uptimeSeconds"] = (long?)sample?.Uptime.TotalSeconds,
            ["connections"] = sample?.Connections,
            ["messagesPerSecond"] = sample is null ? null : Math.Round(sample.MessagesPerSecond, 1),
            ["p50Ms"] = Milliseconds(sample?.Latency?.P50),
            ["p99Ms"] = Milliseconds(sample?.Latency?.P99),
            ["cpu"] = sample?.Cpu,
            ["memoryMb"] = Megabytes(sample?.MemoryBytes),
            ["freeDiskMb"] = Megabytes(sample?.FreeDiskBytes),
        };

    private static double? Milliseconds(TimeSpan? time) =>
        time is { } known ? Math.Round(known.TotalMilliseconds, 1) : null;

    private static long? Megabytes(long? bytes) => bytes / 1_000_000;
}
