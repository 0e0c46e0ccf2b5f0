using System.Diagnostics;
using ActorCluster.Background;
using ActorCluster.Diagnosis;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Storage;

[assembly: Module<ConditionsFeature>]

namespace ActorCluster.Diagnosis;

/// <summary>
/// On one node, opens and closes a <see cref="Condition"/> for each problem that the members find. That node also makes
/// the checks that concern the whole cluster.
/// </summary>
internal sealed class ConditionsFeature(NodeState node) : NodeFeature, IModule
{
    /// <summary>Opens and closes conditions, and looks for failed jobs and for backups that have stopped.</summary>
    /// <value>One node</value>
    public const string ConditionsTask = "conditions";

    /// <summary>The capability of nodes that can open and close conditions.</summary>
    private const string Capability = "actorcluster:conditions";

    public static IReadOnlyList<Migration> Tables { get; } = [new("conditions", 1, ConditionTable.Statements)];

    /// <summary>The quiet time, in rounds of the diagnostics.</summary>
    private const int QuietRounds = 6;

    private IClusterCheck[] _checks = [];
    private volatile Finding[] _warnings = [];
    private long _watchingSince;
    private long _watchedAt;

    public override IEnumerable<Finding?> Warnings => RunsHere() ? _warnings : [];

    private TimeSpan Interval => node.Times.DiagnosticsInterval;

    /// <summary>Returns whether a finding says nothing about the node that has made it.</summary>
    public static bool ConcernsCluster(Finding finding) =>
        finding.Code is Codes.JobsFailed or Codes.JobsFailing or Codes.BackupOld or Codes.BackupUnhosted;

    /// <summary>A node with Core comes first, because only it checks the backups.</summary>
    public bool RunsHere() =>
        node.IsSelf(
            TaskPlacement.Choose(
                node.Snapshot.Members.Where(member => member.Has(Capability))
                    .OrderBy(member => member.Has(NodeState.WithoutCore))
            )
        );

    public override void Configure(NodeContext context)
    {
        node.Capabilities.Add(Capability);
        _checks = [.. context.Features.OfType<IClusterCheck>()];
    }

    public override void Serve(NodeContext context, MembershipAgent membership) =>
        context.Run(
            new(ConditionsTask, "Problems are not reported", Interval, _ => StepAsync())
            {
                ShouldRunHere = RunsHere,
                FirstAfter = Interval / 2,
            }
        );

    private async Task<NextStep> StepAsync()
    {
        // After a gap, as in an outage of the database, the nodes need time to find their problems again.
        if (Stopwatch.GetElapsedTime(_watchedAt) > Interval * QuietRounds / 2)
            _watchingSince = Stopwatch.GetTimestamp();
        var changes = await node.AdminConnection.ReadAsync(ReadChangesAsync).ConfigureAwait(false);
        foreach (var (known, next) in changes)
            await node
                .AdminConnection.TransactAsync(db => new ConditionTable(node.Store, db).ChangeAsync(known, next))
                .ConfigureAwait(false);
        _watchedAt = Stopwatch.GetTimestamp();
        _warnings = await node.AdminConnection.ReadAsync(CheckClusterAsync).ConfigureAwait(false);
        return NextStep.After(Interval);
    }

    private async Task<Finding[]> CheckClusterAsync(StoreSession db)
    {
        List<Finding> found = [];

        // The grace ends in time to keep open a condition that this node has taken over.
        foreach (var check in _checks)
            found.AddRange(await check.CheckAsync(db, grace: 2 * Interval).ConfigureAwait(false));
        return
        [
            .. found,
            .. await new FailedJobs(node.Store, db).WarningsAsync().ConfigureAwait(false),
            .. await new FailedJobs(node.Store, db).FailingWarningsAsync().ConfigureAwait(false),
        ];
    }

    private async Task<List<(Condition? Known, Condition? Next)>> ReadChangesAsync(StoreSession db)
    {
        var known = (await new ConditionTable(node.Store, db).ReadAsync().ConfigureAwait(false)).ToDictionary(c =>
            c.Key
        );
        var found = Condition
            .Of(await FindingTable.ReadCodedAsync(db, node.Store).ConfigureAwait(false))
            .ToDictionary(c => c.Key);
        if (known.Count + found.Count == 0)
            return [];
        var now = await db.CountAsync($"SELECT {node.Store.Sql.NowMs}").ConfigureAwait(false);
        var watchedMs = (long)Stopwatch.GetElapsedTime(_watchingSince).TotalMilliseconds;
        var quietMs = (long)(QuietRounds * Interval).TotalMilliseconds;
        return
        [
            .. from key in found.Keys.Union(known.Keys)
            let before = known.GetValueOrDefault(key)
            let next = Condition.Next(before, found.GetValueOrDefault(key), now, watchedMs, quietMs)
            where !IsSame(before, next)
            select (before, next),
        ];
    }

    /// <summary>The table does not keep a finding's kind.</summary>
    private static bool IsSame(Condition? stored, Condition? next) =>
        stored == (next is null ? null : next with { Finding = next.Finding with { Kind = next.Finding.Code } });
}
