using System.Collections.Immutable;
using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Diagnosis;

/// <summary>
/// Periodically checks a running node and reports its findings. If only a restart can fix an error, it ends the node's
/// incarnation.
/// </summary>
/// <param name="system">The node's actor system.</param>
/// <param name="membership">The membership agent of the node, which has already joined.</param>
/// <param name="store">The cluster's database.</param>
/// <param name="ownTypes">
/// The names of ActorCluster's own shard regions. A missing coordinator causes a restart only for these, because an
/// application's region may lack a coordinator for reasons that a restart does not fix.
/// </param>
/// <param name="warnings">Returns the current warnings of the node's features.</param>
/// <param name="tasks">Runs the node's background tasks, and reports their failures.</param>
/// <param name="times">The interval of the rounds, and how long a region may lack its coordinator.</param>
/// <param name="clock">Times the rounds. A round is one periodic run of all checks.</param>
/// <param name="log">Receives each finding once.</param>
internal sealed class NodeDiagnostics(
    ActorSystem system,
    MembershipAgent membership,
    StoreAddress store,
    ImmutableArray<string> ownTypes,
    Func<IEnumerable<Finding>> warnings,
    TaskRunner tasks,
    NodeTimes times,
    TimeProvider clock,
    ILogger log
)
{
    // These thresholds are multiples of NodeTimes.NoCoordinatorAfter. The oldest node, which should host the
    // coordinator, restarts first, because its restart may fix the regions of all other nodes.
    private const double RestartOldestAfter = 1.5;
    private const double RestartAfter = 3;

    /// <summary>The number of newest journal events that are checked for duplicates.</summary>
    private const int NewestEvents = 100_000;

    private readonly RegionChecks _regions = new(system);
    private long _lastUnstableAt;
    private int _failedWrites;
    private Dictionary<string, TimeSpan> _timeWithoutCoordinator = [];
    private HashSet<RegionChecks.DuplicateEntity> _previousDuplicates = [];
    private List<Finding> _databaseFindings = [];
    private ImmutableArray<Finding> _findings = [];
    private ImmutableArray<Finding> _storedFindings = [];

    /// <summary>
    /// True if the application configures Akka.Cluster itself, instead of calling <c>WithClusterNode</c>. Then only
    /// ActorCluster's own regions are checked, and no node is restarted or downed.
    /// </summary>
    public bool OnlyReports { get; init; }

    /// <summary>The findings of the last round and the current write failures, with errors before warnings.</summary>
    public ImmutableArray<Finding> Findings =>
        [.. WriteFindings.Union(_findings.Where(f => f.Kind != Codes.WritesFail)).OrderByDescending(f => f.IsFault)];

    /// <summary>
    /// The findings about failing writes. There are none while the database is unavailable, which the node reports
    /// instead.
    /// </summary>
    private IEnumerable<Finding> WriteFindings => membership.StoreError is null ? store.Health.Findings() : [];

    /// <summary>
    /// True if the database cannot stop two instances of an entity, running on different nodes, from both writing its
    /// events, for example because a unique key is missing. Rooms must then not write.
    /// </summary>
    public bool IsUnfenced => _databaseFindings.Exists(static f => f.IsFault);

    /// <summary>Checks the database once, and then starts the periodic rounds of all checks.</summary>
    public async Task StartAsync()
    {
        await PublishFindingsAsync([]).ConfigureAwait(false);
        _ = Task.Run(async () =>
        {
            while (
                await Task.WhenAny(
                        membership.Ended,
                        system.WhenTerminated,
                        Task.Delay(times.DiagnosticsInterval, clock)
                    )
                    .ConfigureAwait(false)
                    is var first
                && first != membership.Ended
                && first != system.WhenTerminated
            )
            {
                try
                {
                    await PublishFindingsAsync(await CheckRegionsAsync().ConfigureAwait(false)).ConfigureAwait(false);
                }
                catch (Exception cause)
                {
                    if (!membership.Ended.IsCompleted)
                        log.DiagnosticsSkipped(cause.Message);
                }
            }
        });
    }

    /// <summary>
    /// Checks the database, combines all findings, logs the new ones, and stores those of this node if they have
    /// changed.
    /// </summary>
    private async Task PublishFindingsAsync(List<Finding> regionFindings)
    {
        await using var connection = new StoreConnection(store);
        try
        {
            _databaseFindings = await connection
                .ReadAsync(db => CheckDatabaseAsync(StoreChecks.For(db, store)))
                .ConfigureAwait(false);
        }
        catch (StoreUnavailableException cause)
        {
            // The last findings remain. The membership agent reports an outage.
            if (membership.StoreError is null && !StoreErrors.IsOutage(cause))
                log.DiagnosticsSkipped(cause.Message);
        }
        ImmutableArray<Finding> nodeFindings = [.. WriteFindings, .. regionFindings, .. tasks.Findings, .. warnings()];
        foreach (var finding in _databaseFindings.Concat(nodeFindings).Except(_findings))
            log.FindingReported(finding.IsFault ? LogLevel.Error : LogLevel.Warning, finding.Text);
        _findings = [.. _databaseFindings, .. nodeFindings];
        if (_findings.SequenceEqual(_storedFindings))
            return;
        try
        {
            await connection
                .WriteAsync(db => FindingTable.WriteAsync(db, store, membership.Self.Id, nodeFindings, _findings))
                .ConfigureAwait(false);
            _storedFindings = _findings;
            _failedWrites = 0;
        }
        catch (StoreUnavailableException cause)
        {
            // The next round tries again. Only the second failure is logged, because the first may be the start of an
            // outage, which is reported elsewhere.
            if (membership.StoreError is null && ++_failedWrites == 2)
                log.FindingsNotStored(cause.Message);
        }
    }

    private async Task<List<Finding>> CheckDatabaseAsync(StoreChecks checks)
    {
        var missingKeys = await checks.CheckKeysAsync().ConfigureAwait(false);

        // Record the missing keys at once, which stops rooms from writing (IsUnfenced). The next query may take very
        // long on a table without an index.
        if (missingKeys.Count > 0)
            _databaseFindings = missingKeys;
        var duplicateEvents =
            missingKeys.Count > 0 ? await checks.FindDuplicateEventsAsync(NewestEvents).ConfigureAwait(false) : [];
        return
        [
            .. missingKeys,
            .. duplicateEvents
                .Take(1)
                .Select(f =>
                    f with
                    {
                        Text = "Two owners have written the journal. Run actorcluster check to list the entities.",
                    }
                ),
            .. await checks.CheckServerAsync().ConfigureAwait(false),
        ];
    }

    /// <summary>
    /// Checks the shard regions, and restarts or downs nodes for errors that persist over several rounds.
    /// </summary>
    private async Task<List<Finding>> CheckRegionsAsync()
    {
        var members = membership.Snapshot.Members.ToList();
        var isOldest = members.FirstOrDefault()?.Id == membership.Self.Id;
        var withoutCoordinator = await _regions.FindWithoutCoordinatorAsync(IsChecked).ConfigureAwait(false);
        var duplicates =
            isOldest && members.Count > 1 && !OnlyReports
                ? await _regions.FindDuplicatesAsync(members).ConfigureAwait(false)
                : [];
        var rememberEntitiesFindings = await _regions.CheckRememberEntitiesAsync().ConfigureAwait(false);
        var isStable = IsStable(members);
        if (!isStable)
            _lastUnstableAt = clock.GetTimestamp();

        // After a downing, the application's split brain resolver makes a new coordinator wait for Akka's
        // down-removal-margin. A missing coordinator is normal during that time.
        var isInMargin =
            OnlyReports
            && _lastUnstableAt != 0
            && clock.GetElapsedTime(_lastUnstableAt) < Cluster.Get(system).DowningProvider.DownRemovalMargin;
        if (!isStable || isInMargin)
        {
            withoutCoordinator = [];
            duplicates = [];
        }

        // Each round counts as one interval, so a pause of the process adds nothing.
        _timeWithoutCoordinator = withoutCoordinator.ToDictionary(
            type => type,
            type => _timeWithoutCoordinator.GetValueOrDefault(type) + times.DiagnosticsInterval
        );
        var persistent = duplicates
            .Intersect(_previousDuplicates)
            .GroupBy(t => t with { Entity = "" })
            .Take(Finding.ReportedMax)
            .ToList();
        _previousDuplicates = duplicates;

        var restartAfter = times.NoCoordinatorAfter * (isOldest ? RestartOldestAfter : RestartAfter);
        if (
            !OnlyReports
            && ownTypes.FirstOrDefault(type => _timeWithoutCoordinator.GetValueOrDefault(type) >= restartAfter)
                is { } regionName
        )
            Restart($"its region {regionName} cannot find a coordinator");

        // If a shard runs on two nodes, both must restart, because it is unknown which of them is the shard's rightful
        // owner.
        foreach (
            var member in members
                .Where(m => persistent.Exists(t => t.Key.IsSameShard && (t.Key.First == m.Id || t.Key.Second == m.Id)))
                .Reverse()
        )
        {
            if (member.Id == membership.Self.Id)
                Restart(DownReasons.ToStoredText(DownReason.DuplicateShard));
            else
                await membership.Table.DownAsync(member, DownReason.DuplicateShard).ConfigureAwait(false);
        }
        return
        [
            .. rememberEntitiesFindings,
            .. _timeWithoutCoordinator
                .Where(o => o.Value >= times.NoCoordinatorAfter)
                .Select(o => DescribeMissingCoordinator(o.Key)),
            .. persistent.Select(t => DescribeDuplicate(t.Key, members)),
        ];
    }

    private bool IsChecked(string type) => !OnlyReports || ownTypes.Contains(type);

    /// <summary>
    /// Returns true if no member is joining, leaving or unreachable. During such changes, regions are temporarily
    /// inconsistent.
    /// </summary>
    private bool IsStable(List<Incarnation> members) =>
        membership.StoreError is null
        && Cluster.Get(system).State is { Unreachable.IsEmpty: true } state
        && state.Members.All(m => m.Status == MemberStatus.Up)
        && (
            OnlyReports
            || (
                state.Members.Count == members.Count
                && state.Members.All(m => members.Exists(row => row.Is(m.UniqueAddress)))
            )
        );

    private Finding DescribeMissingCoordinator(string type)
    {
        var isOwn = ownTypes.Contains(type);
        string advice;
        if (OnlyReports)
            advice =
                "The oldest member of its role must host it. "
                + "If that member lacks it, use a role that only its hosts have.";
        else if (isOwn)
            advice = "The node restarts if the problem persists.";
        else
            advice =
                "Start the region on every node of its role. If they all run it, restart the oldest of those nodes.";
        return new(
            Codes.NoCoordinator,
            isOwn,
            $"The region {type} on {membership.Self.Name} cannot find a coordinator, "
                + $"so its shards cannot start. {advice}"
        )
        {
            Subject = type,
        };
    }

    /// <summary>
    /// Describes a duplicate entity without its id, because findings appear in the node's public status, and an
    /// entity's id may be a confidential room name.
    /// </summary>
    private static Finding DescribeDuplicate(RegionChecks.DuplicateEntity duplicate, List<Incarnation> members) =>
        new(
            Codes.AliveTwice,
            IsFault: true,
            $"Entities of {duplicate.Type} are running twice, on {members.Find(m => m.Id == duplicate.First)!.Name} "
                + $"and on {members.Find(m => m.Id == duplicate.Second)!.Name}. "
                + (
                    duplicate.IsSameShard
                        ? "Both nodes restart."
                        : "Nodes put them into different shards: "
                            + "use the same message extractor and number of shards on all nodes."
                )
        );

    private void Restart(string reason) => membership.End(new NodeEnd(ExitCodes.Invariant, reason, Restarts: true));
}
