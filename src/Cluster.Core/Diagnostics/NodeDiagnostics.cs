using System.Collections.Immutable;
using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Diagnostics;

/// <summary>
/// Checks a running node, reports its findings, and ends its incarnation if nothing else can fix a fault.
/// </summary>
/// <param name="system">Of the node.</param>
/// <param name="membership">Its incarnation, which is a member.</param>
/// <param name="store">Its store.</param>
/// <param name="ownTypes">Regions that every node has. Those of the program may lack a coordinator for reasons that no new start mends.</param>
/// <param name="warnings">Those of its features.</param>
/// <param name="log">Told each finding once.</param>
internal sealed class NodeDiagnostics(
    ActorSystem system,
    MembershipAgent membership,
    StoreAddress store,
    ImmutableArray<string> ownTypes,
    Func<IEnumerable<string>> warnings,
    ILogger log
)
{
    /// <summary>In rounds without a coordinator. The oldest, which should have it, begins anew first: that may mend all others.</summary>
    private const int ToldAfter = 2,
        OldestAnewAfter = 3,
        AnewAfter = 6;

    private const int NewestEvents = 100_000;

    private readonly RegionChecks _regions = new(system);
    private long _disturbedAt;
    private int _failedWrites;
    private Dictionary<string, int> _orphans = [];
    private HashSet<RegionChecks.Twin> _twins = [];
    private List<Finding> _ofStore = [];
    private ImmutableArray<Finding> _found = [];
    private ImmutableArray<Finding> _written = [];

    public required TimeProvider Clock { get; init; }

    public required TaskRunner Tasks { get; init; }

    /// <summary>Warnings about settings that were logged at the start.</summary>
    public IReadOnlyList<string> Logged { get; init; } = [];

    /// <summary>The application runs the cluster: only our regions are checked, and no node is restarted or downed.</summary>
    public bool OnlyReports { get; init; }

    /// <summary>Of the last round, and what happens to writes right now; faults first.</summary>
    public ImmutableArray<Finding> Findings =>
        [.. OfWrites.Union(_found.Where(f => f.Kind != Finding.WritesFail)).OrderByDescending(f => f.IsFault)];

    /// <summary>While the database does not answer at all, the node says that instead.</summary>
    private IEnumerable<Finding> OfWrites => membership.StoreFault is null ? store.Health.Findings() : [];

    /// <summary>Nothing keeps two owners from writing: rooms must write nothing.</summary>
    public bool IsUnfenced => _ofStore.Exists(static f => f.IsFault);

    /// <summary>Looks at the store now, and at everything again and again from then on.</summary>
    public async Task StartAsync(TimeSpan every)
    {
        await ConcludeAsync([]).ConfigureAwait(false);
        _ = Task.Run(async () =>
        {
            while (
                await Task.WhenAny(membership.Ended, system.WhenTerminated, Task.Delay(every, Clock))
                    .ConfigureAwait(false)
                    is var first
                && first != membership.Ended
                && first != system.WhenTerminated
            )
            {
                try
                {
                    await ConcludeAsync(await OfRegionsAsync().ConfigureAwait(false)).ConfigureAwait(false);
                }
                catch (Exception cause)
                {
                    if (!membership.Ended.IsCompleted)
                        log.NotExamined(cause.Message);
                }
            }
        });
    }

    private async Task ConcludeAsync(List<Finding> ofRegions)
    {
        await using var line = new StoreLine(store);
        try
        {
            _ofStore = await line.ReadAsync(db => OfStoreAsync(StoreChecks.Of(db, store))).ConfigureAwait(false);
        }
        catch (StoreUnavailableException failed)
        {
            // The last findings remain. The membership agent reports an outage.
            if (membership.StoreFault is null && !StoreErrors.IsOutage(failed))
                log.NotExamined(failed.Message);
        }
        ImmutableArray<Finding> ofNode =
        [
            .. OfWrites,
            .. ofRegions,
            .. Tasks.Findings,
            .. warnings().Concat(Logged).Select(Finding.OfSettings),
        ];
        foreach (var news in _ofStore.Concat(ofNode).Except(_found).Where(f => !Logged.Contains(f.Text)))
            log.Found(news.IsFault ? LogLevel.Error : LogLevel.Warning, news.Text);
        _found = [.. _ofStore, .. ofNode];
        if (ofNode.SequenceEqual(_written))
            return;
        try
        {
            await line.WriteAsync(db => FindingTable.WriteAsync(db, store, membership.Self.Id, ofNode))
                .ConfigureAwait(false);
            _written = ofNode;
            _failedWrites = 0;
        }
        catch (StoreUnavailableException failed)
        {
            // The next round tries again. An outage is reported elsewhere, and one failure may be the start of one.
            if (membership.StoreFault is null && ++_failedWrites == 2)
                log.FindingsNotStored(failed.Message);
        }
    }

    private async Task<List<Finding>> OfStoreAsync(StoreChecks exam)
    {
        var keys = await exam.KeysAsync().ConfigureAwait(false);
        if (keys.Count > 0)
            _ofStore = keys; // Without any index the next question may take too long.
        var doubles = keys.Count > 0 ? await exam.DoublesAsync(NewestEvents).ConfigureAwait(false) : [];
        return
        [
            .. keys,
            .. doubles
                .Take(1)
                .Select(f => f with { Text = "Two owners have written the journal. actorcluster check says where." }),
            .. await exam.ServerAsync().ConfigureAwait(false),
        ];
    }

    private async Task<List<Finding>> OfRegionsAsync()
    {
        var members = membership.Snapshot.Members.ToList();
        var isOldest = members.FirstOrDefault()?.Id == membership.Self.Id;
        var orphans = await _regions.WithoutCoordinatorAsync(IsChecked).ConfigureAwait(false);
        var twins =
            isOldest && members.Count > 1 && !OnlyReports
                ? await _regions.TwinsAsync(members).ConfigureAwait(false)
                : [];
        var forgetting = await _regions.ForgettingAsync().ConfigureAwait(false);
        var isCalm = IsCalm(members);
        if (!isCalm)
            _disturbedAt = Clock.GetTimestamp();

        // After a downing, the application's resolver has coordinators wait for its removal margin.
        var isInMargin =
            OnlyReports
            && _disturbedAt != 0
            && Clock.GetElapsedTime(_disturbedAt) < Cluster.Get(system).DowningProvider.DownRemovalMargin;
        if (!isCalm || isInMargin)
            (orphans, twins) = ([], []);
        _orphans = orphans.ToDictionary(type => type, type => _orphans.GetValueOrDefault(type) + 1);
        var lasting = twins.Intersect(_twins).GroupBy(t => t with { Entity = "" }).Take(Finding.ToldMax).ToList();
        _twins = twins;

        if (
            !OnlyReports
            && ownTypes.FirstOrDefault(type =>
                _orphans.GetValueOrDefault(type) >= (isOldest ? OldestAnewAfter : AnewAfter)
            )
                is { } lost
        )
            BeginAnew($"its region {lost} finds no coordinator");
        // Nobody knows which of the two is right.
        foreach (
            var member in members
                .Where(m => lasting.Exists(t => t.Key.IsSameShard && (t.Key.First == m.Id || t.Key.Second == m.Id)))
                .Reverse()
        )
        {
            if (member.Id == membership.Self.Id)
                BeginAnew(DownReasons.Text(DownReason.DuplicateShard));
            else
                await membership.Table.DownAsync(member, DownReason.DuplicateShard).ConfigureAwait(false);
        }
        return
        [
            .. forgetting,
            .. _orphans.Where(o => o.Value >= ToldAfter).Select(o => Orphan(o.Key)),
            .. lasting.Select(t => AliveTwice(t.Key, members)),
        ];
    }

    private bool IsChecked(string type) => !OnlyReports || ownTypes.Contains(type);

    /// <summary>While members come, go or are not heard, regions are in disorder for reasons that pass.</summary>
    private bool IsCalm(List<Incarnation> members) =>
        membership.StoreFault is null
        && Cluster.Get(system).State is { Unreachable.IsEmpty: true } state
        && state.Members.All(m => m.Status == MemberStatus.Up)
        && (
            OnlyReports
            || (
                state.Members.Count == members.Count
                && state.Members.All(m => members.Exists(row => row.Is(m.UniqueAddress)))
            )
        );

    private Finding Orphan(string type) =>
        new(
            Finding.NoCoordinator,
            ownTypes.Contains(type),
            $"The region {type} on {membership.Self.Name} finds no coordinator, so no shard of it opens. "
                + (
                    OnlyReports
                        ? "The oldest member of its role must host it. If that one runs an older build, use a role that only updated nodes have."
                    : ownTypes.Contains(type) ? "The node restarts if that lasts."
                    : "Start the region on every node of its role; if it is there, restart the oldest of them."
                )
        );

    /// <remarks>Names no entity: the status is open to everybody, and the names of rooms are not.</remarks>
    private static Finding AliveTwice(RegionChecks.Twin twin, List<Incarnation> members) =>
        new(
            Finding.AliveTwice,
            IsFault: true,
            $"Entities of {twin.Type} are alive twice, on {members.Find(m => m.Id == twin.First)!.Name} and on {members.Find(m => m.Id == twin.Second)!.Name}. "
                + (
                    twin.IsSameShard
                        ? "Both nodes restart."
                        : "Nodes put them into different shards: give all the same extractor and number of shards."
                )
        );

    private void BeginAnew(string why) => membership.End(new NodeEnd(ExitCodes.Invariant, why, Restarts: true));
}
