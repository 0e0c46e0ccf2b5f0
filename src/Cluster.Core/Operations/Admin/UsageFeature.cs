using System.Reflection;
using ActorCluster.Admin;
using ActorCluster.Background;
using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Storage;

[assembly: Module<UsageFeature>]

namespace ActorCluster.Admin;

/// <summary>
/// Periodically samples this node's activity and resource usage, for the control centre and the metrics.
/// </summary>
internal sealed class UsageFeature(NodeState node, ClusterOptions options) : NodeFeature, IModule
{
    /// <summary>Samples the node's usage for the control centre, every 10 s.</summary>
    /// <value>Each node</value>
    public const string UsageTask = "usage";

    public static IReadOnlyList<Migration> Tables { get; } = [new("usage", 1, UsageTable.Statements)];

    public static readonly TimeSpan SampleInterval = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan s_firstSampleDelay = TimeSpan.FromSeconds(2);

    private readonly long _startedAt = node.Clock.GetTimestamp();
    private (long At, long Messages, TimeSpan Cpu) _previous;
    private volatile LastBackup? _backup;
    private volatile Replication? _replication;

    /// <summary>The package version, with the first seven digits of the commit if the build has one.</summary>
    public static string Version { get; } =
        typeof(UsageFeature)
            .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
            .InformationalVersion.Split('+') switch
        {
            [var number, { Length: > 7 } commit] => $"{number}+{commit[..7]}",
            var parts => string.Join('+', parts),
        };

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        node.Meters.ObserveGauge(Metrics.DiskFree, () => FreeDiskBytes());
        node.Meters.ObserveGauge(Metrics.BackupAge, () => (node.Clock.GetUtcNow() - _backup?.At)?.TotalSeconds);
        node.Meters.ObserveGauge(Metrics.DatabaseCopies, () => _replication?.Copies);
        node.Meters.ObserveGauge(Metrics.DatabaseHosts, () => _replication?.Hosts);
        node.Meters.ObserveGauge(Metrics.DatabaseStandbyLag, () =>
            _replication?.Standbys?.Max(standby => (long?)standby.LagBytes)
        );
        _previous = ReadCounters();
        context.Run(
            new(UsageTask, "The control centre's charts have a gap", SampleInterval, _ => SampleAsync(membership))
            {
                FirstAfter = s_firstSampleDelay,
                Clock = node.Clock,
            }
        );
    }

    private async Task<NextStep> SampleAsync(MembershipAgent membership)
    {
        var now = ReadCounters();
        var seconds = node.Clock.GetElapsedTime(_previous.At, now.At).TotalSeconds;
        var sample = new UsageSample(node.Name, Version)
        {
            IncarnationId = membership.Self.Id,
            Uptime = node.Clock.GetElapsedTime(_startedAt),
            Connections = node.Meters.Connections(),
            MessagesPerSecond = (now.Messages - _previous.Messages) / seconds,
            Latency = node.Meters.Latencies.Take(),
            Cpu = Math.Min(1, (now.Cpu - _previous.Cpu).TotalSeconds / seconds / Environment.ProcessorCount),
            MemoryBytes = Environment.WorkingSet,
            FreeDiskBytes = FreeDiskBytes(),
        };
        _previous = now;
        _backup = await node
            .AdminConnection.ReadAsync(db => BackupFolder.LastAsync(node.Store, db))
            .ConfigureAwait(false);
        _replication = await node
            .AdminConnection.ReadAsync(db => Replication.ReadAsync(db, node.Store))
            .ConfigureAwait(false);
        await node
            .AdminConnection.TransactAsync(db => new UsageTable(node.Store, db).AddAsync(sample))
            .ConfigureAwait(false);

        // Wait a full interval instead of keeping a fixed schedule, so that each rate is averaged over a whole period.
        return NextStep.After(SampleInterval);
    }

    private (long At, long Messages, TimeSpan Cpu) ReadCounters() =>
        (node.Clock.GetTimestamp(), node.Meters.Messages, Environment.CpuUsage.TotalTime);

    private long? FreeDiskBytes()
    {
        try
        {
            var file = node.Store.File;
            return new DriveInfo(
                file is null ? Path.GetFullPath(options.Data) : StoreLocation.RealPathOf(file)
            ).AvailableFreeSpace;
        }
        catch (Exception cause) when (cause is IOException or ArgumentException or UnauthorizedAccessException)
        {
            return null; // A node on PostgreSQL may have no data folder.
        }
    }
}
