using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Diagnosis;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>
/// Builds the operators' views of each node's activity and resource usage, currently and over the last hour.
/// </summary>
internal sealed class UsageViews(NodeState node, StoreSession db)
{
    /// <summary>The maximum number of points in one chart, for all nodes together.</summary>
    private const int PointsMax = 3_600;

    /// <summary>
    /// The maximum age of a current sample. A node whose newest sample is older is shown without values.
    /// </summary>
    private static readonly TimeSpan s_sampleAgeMax = 3 * UsageFeature.SampleInterval;

    private readonly UsageTable _table = new(node.Store, db);

    public async Task<JsonObject> CurrentAsync()
    {
        var newest = (await _table.ReadAsync(s_sampleAgeMax).ConfigureAwait(false))
            .GroupBy(sample => sample.IncarnationId)
            .ToDictionary(group => group.Key, group => group.Last());
        var backup = await BackupFolder.LastAsync(node.Store, db).ConfigureAwait(false);
        return new()
        {
            ["usage"] = ViewFormat.Table(
                node.Snapshot.Members.OrderBy(incarnation => incarnation.Name, StringComparer.Ordinal),
                incarnation => Row(incarnation.Name, newest.GetValueOrDefault(incarnation.Id))
            ),
            ["databases"] = (await Replication.ReadAsync(db, node.Store).ConfigureAwait(false))?.ToRows() ?? [],
            ["backup"] = ViewFormat.Table(backup is null ? [] : (LastBackup[])[backup], last =>
                new() { ["at"] = ViewFormat.Time(last.At), ["folder"] = last.Folder }
            ),
        };
    }

    public async Task<JsonObject> HistoryAsync() =>
        History(
            await _table.ReadAsync(UsageTable.Retention).ConfigureAwait(false),
            await _table.NowAsync().ConfigureAwait(false)
        );

    /// <summary>
    /// Builds the chart series. With many nodes, several samples are merged into one point, which has their worst value
    /// so that no peak is lost.
    /// </summary>
    public static JsonObject History(List<UsageSample> samples, long nowMs)
    {
        var samplesPerPoint = Math.Max(1, (samples.Count + PointsMax - 1) / PointsMax);
        return new()
        {
            ["from"] = nowMs - (long)UsageTable.Retention.TotalMilliseconds,
            ["to"] = nowMs,
            ["stepMs"] = samplesPerPoint * (long)UsageFeature.SampleInterval.TotalMilliseconds,
            ["history"] = ViewFormat.Table(
                samples.GroupBy(sample => sample.Node).OrderBy(nodeSamples => nodeSamples.Key, StringComparer.Ordinal),
                nodeSamples =>
                {
                    var points = nodeSamples.Chunk(samplesPerPoint).ToList();
                    return new()
                    {
                        ["name"] = nodeSamples.Key,
                        ["at"] = Series(point => point[^1].At),
                        ["connections"] = Series(point => point.Max(sample => sample.Connections)),
                        ["messagesPerSecond"] = Series(point =>
                            Math.Round(point.Max(sample => sample.MessagesPerSecond), 1)
                        ),
                        ["p99Ms"] = Series(point => Milliseconds(point.Max(sample => sample.Latency?.P99))),
                        ["cpu"] = Series(point => point.Max(sample => sample.Cpu)),
                        ["memoryMb"] = Series(point => Megabytes(point.Max(sample => sample.MemoryBytes))),
                        ["freeDiskMb"] = Series(point => Megabytes(point.Min(sample => sample.FreeDiskBytes))),
                    };

                    JsonArray Series(Func<UsageSample[], double?> value) =>
                        [.. points.Select(point => (JsonNode?)value(point))];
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
