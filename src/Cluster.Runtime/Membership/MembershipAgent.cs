using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Membership;

/// <summary>
/// Runs this node's incarnation, which is one run of the node in the membership table. It registers the incarnation,
/// joins or bootstraps the cluster, writes database heartbeats, downs failed nodes, and ends when it is downed itself.
/// </summary>
/// <remarks>Thread-safe. One loop reads the membership table, decides by pure rules, and acts.</remarks>
internal sealed class MembershipAgent : IAsyncDisposable
{
    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(1);

    /// <summary>The pause between steps while this node joins, or while the database is unavailable.</summary>
    private static readonly TimeSpan JoiningInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>The shortest pause between steps, used for example while another node may have crashed.</summary>
    private static readonly TimeSpan SuspicionInterval = TimeSpan.FromMilliseconds(50);

    private const int DecisionsKept = 20;

    /// <summary>The reason that is stored in <c>ac_life.why</c> for a graceful leave. It is a stored format.</summary>
    public const string LeftGracefully = "it left in good order";

    private readonly Cluster _cluster;
    private readonly IJoiner _joiner;
    private readonly MemberDowner _downer;
    private readonly DowningDecider _decider;
    private readonly SuspectedNodes _suspects = new();
    private readonly ConcurrentDictionary<long, bool> _expectedViaRelay = [];
    private readonly StoreOutageTracker _outage;
    private readonly SemaphoreSlim _wake = new(0);
    private readonly TaskCompletionSource _joined = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<NodeEnd> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ILogger _log;
    private readonly NodeTimes _times;
    private volatile MembershipSnapshot _snapshot = MembershipSnapshot.Empty;
    private volatile bool _isLeaving;
    private long _heartbeat;
    private string _timeline = "";
    private Task _loop = Task.CompletedTask;
    private bool _isStarted;
    private bool _isRegistered;
    private int _isDisposed;

    /// <param name="system">The actor system that joins.</param>
    /// <param name="table">The membership table. This agent owns and disposes it.</param>
    /// <param name="self">The row to register.</param>
    /// <param name="joiner">Makes the incarnation a member.</param>
    /// <param name="rules">Which side of a network partition survives.</param>
    /// <param name="times">When other nodes count as failed.</param>
    /// <param name="log">The node's log.</param>
    public MembershipAgent(
        ActorSystem system,
        MembershipTable table,
        Incarnation self,
        IJoiner joiner,
        DowningRules rules,
        NodeTimes times,
        ILogger log
    )
    {
        Table = table;
        Self = self;
        _joiner = joiner;
        _times = times;
        _log = log;
        _outage = new StoreOutageTracker(log);
        _cluster = Cluster.Get(system);
        _downer = new MemberDowner(system, _cluster);
        _decider = new DowningDecider(self.Id, times, rules);
    }

    public Incarnation Self { get; }

    public MembershipTable Table { get; }

    /// <summary>
    /// Whether to down members that have no row. All members register before they join, so a member without a row uses
    /// another database.
    /// </summary>
    public bool AdmitsOnlyRegistered { get; init; }

    /// <summary>
    /// Whether the application's split-brain resolver decides the membership. This incarnation then downs no member of
    /// Akka.Cluster, and registers again if its row is lost or marked as down while Akka.Cluster still counts it.
    /// </summary>
    public bool FollowsAkka => _joiner is ExistingClusterJoiner;

    /// <summary>
    /// Completes when this node is a member in both Akka.Cluster and the membership table; never if it is rejected.
    /// </summary>
    public Task Joined => _joined.Task;

    /// <summary>Completes when this incarnation has ended.</summary>
    public Task<NodeEnd> Ended => _ended.Task;

    /// <summary>The membership table as last read.</summary>
    public MembershipSnapshot Snapshot => _snapshot;

    /// <summary>The timestamp from just before the last successful heartbeat.</summary>
    public long ReadAt { get; private set; } = Stopwatch.GetTimestamp();

    /// <summary>The nodes that were downed recently, with the reasons; the newest last.</summary>
    public ImmutableArray<string> Decisions { get; private set; } = [];

    /// <summary>Why the last call to the database failed; null while the database is available.</summary>
    /// <remarks>Missing heartbeats count as a failure too, because a driver takes up to 10 s to report one.</remarks>
    public string? StoreError => _outage.LastError ?? (HasLostStore ? "no answer" : null);

    /// <summary>
    /// Whether this node has lost both the database and a member, so that the others may have downed it without its
    /// knowledge.
    /// </summary>
    public bool IsStranded => HasLostStore && !PossibleMembers.All(IsReachable);

    /// <summary>Includes the nodes that were joining when the table was last read, as they may be up by now.</summary>
    private IEnumerable<Incarnation> PossibleMembers =>
        _snapshot.Incarnations.Where(row => row.State != IncarnationState.Down);

    private bool HasLostStore =>
        _joined.Task.IsCompleted && Stopwatch.GetElapsedTime(ReadAt) >= _times.UnresponsiveAfter;

    /// <summary>What the start waits for; null if it does not wait.</summary>
    public string? WaitsFor => _joined.Task.IsCompleted ? null : _joiner.WaitsFor;

    /// <summary>
    /// Raised when the database may have lost acknowledged commits. State in memory must then be read again.
    /// </summary>
    public event Action? StoreLostCommits;

    /// <summary>Starts the loop. A second call does nothing.</summary>
    public void Start()
    {
        if (_isStarted)
            return;
        _isStarted = true;
        ThreadPoolGuard.Start();
        _loop = Task.Run(RunAsync);
    }

    /// <summary>Checks a node at once, because a connection to it has broken or cannot be made.</summary>
    public void Suspect(Address address)
    {
        if (address == _cluster.SelfAddress)
            return;
        _suspects.Add(address);
        Wake();
    }

    /// <inheritdoc cref="PeerMonitor.ExpectRecovery" />
    public void ExpectRecovery(Incarnation incarnation) => _expectedViaRelay[incarnation.Id] = true;

    /// <summary>
    /// Called when a member has quarantined this node. While the database is available, the call is ignored, because
    /// this node's row says whether it is down. Without the database, the quarantine is the only sign that this node
    /// was downed, so the incarnation ends.
    /// </summary>
    public void QuarantinedBy(Address quarantiningNode)
    {
        if (
            HasLostStore
            && !_isLeaving
            && PossibleMembers.FirstOrDefault(row => row.Address == quarantiningNode.ToString()) is { } member
        )
            End(
                new NodeEnd(
                    ExitCodes.Down,
                    $"it cannot reach the database, and {member.Name} continues without it",
                    Restarts: true
                )
            );
    }

    /// <summary>
    /// Records that this node is leaving. From now on, it downs only crashed and unresponsive nodes: its own links are
    /// about to close, which it could mistake for a network partition.
    /// </summary>
    public void BeginLeaving() => _isLeaving = true;

    /// <summary>
    /// Marks this incarnation as down and releases its lock. Call it after the actor system has left the cluster.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) == 1)
            return;
        _isLeaving = true;
        _ended.TrySetResult(new NodeEnd(ExitCodes.Left, LeftGracefully, Restarts: false));
        Wake();
        await _loop.ConfigureAwait(false);
        var reason = _ended.Task.Result is { Restarts: true } end ? end.Reason : LeftGracefully;
        try
        {
            if (_isRegistered)
                await Table.LeaveAsync(reason).ConfigureAwait(false);
        }
        catch (StoreUnavailableException)
        {
            // The other nodes detect the end anyway, because this incarnation's lock is released below.
        }
        await Table.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>Reads the table now, because it has changed or the connection may be lost.</summary>
    public void Wake()
    {
        if (_wake.CurrentCount == 0)
            _wake.Release();
    }

    /// <summary>
    /// Reads the table now, and waits up to one heartbeat interval for the new <see cref="Snapshot"/>.
    /// </summary>
    public async Task RefreshAsync()
    {
        var before = _snapshot;
        var since = Stopwatch.GetTimestamp();
        Wake();
        while (ReferenceEquals(_snapshot, before) && Stopwatch.GetElapsedTime(since) < HeartbeatInterval)
            await Task.Delay(SuspicionInterval).ConfigureAwait(false);
    }

    private async Task RunAsync()
    {
        try
        {
            while (!_ended.Task.IsCompleted)
            {
                var pause = await StepAsync().ConfigureAwait(false);
                if (pause > TimeSpan.Zero)
                    await _wake.WaitAsync(pause).ConfigureAwait(false);
            }
        }
        catch (ClusterStartException rejection)
        {
            End(new NodeEnd(rejection.ExitCode, rejection.Message, Restarts: false));
        }
        catch (Exception cause)
        {
            _log.NodeLoopFailed(cause);
            End(
                new NodeEnd(ExitCodes.Invariant, $"the node's membership loop failed: {cause.Message}", Restarts: false)
            );
        }
    }

    /// <summary>Writes a heartbeat and acts on the table. Returns how long to wait before the next step.</summary>
    private async Task<TimeSpan> StepAsync()
    {
        if (FollowsAkka && !_isLeaving && (_cluster.SelfMember.Status == MemberStatus.Down || _cluster.IsTerminated))
        {
            End(new NodeEnd(ExitCodes.Down, "Akka.Cluster has downed or removed it", Restarts: true));
            return TimeSpan.Zero;
        }

        MembershipSnapshot snapshot;
        ImmutableSortedSet<Member> members;
        try
        {
            if (!_isRegistered)
            {
                await Table.RegisterAsync(Self).ConfigureAwait(false);
                _isRegistered = true;
            }
            var sentAt = Stopwatch.GetTimestamp();
            members = _cluster.State.Members;
            snapshot = await Table.HeartbeatAsync().ConfigureAwait(false);
            ReadAt = sentAt;
            DetectLostCommits(snapshot);
            if (FollowsAkka && EndAccordingTo(snapshot) is not null)
                return await RegisterAgainAsync().ConfigureAwait(false);
            else if (EndAccordingTo(snapshot) is { } end)
                End(end);
            else if (!_ended.Task.IsCompleted)
                snapshot = await DownOthersAsync(snapshot).ConfigureAwait(false);
            _outage.RecordSuccess();
        }
        catch (StoreUnavailableException failure)
        {
            return OnStoreFailure(failure);
        }
        _snapshot = snapshot;
        _suspects.RemoveExpired();
        if (_ended.Task.IsCompleted)
            return HeartbeatInterval;
        var isAnyInGracePeriod = !FollowsAkka && _downer.DownMarked(snapshot, Now);
        if (AdmitsOnlyRegistered && _joined.Task.IsCompleted)
            foreach (var unregistered in _downer.DownUnregistered(members, snapshot))
                _log.UnregisteredMemberDowned(unregistered.ToString());
        var mustJoin =
            !_joined.Task.IsCompleted || (FollowsAkka && snapshot.Find(Self.Id)?.State != IncarnationState.Up);
        if (!_isLeaving && mustJoin)
        {
            try
            {
                return await JoinAsync(snapshot).ConfigureAwait(false);
            }
            catch (StoreUnavailableException failure)
            {
                return OnStoreFailure(failure);
            }
        }
        return NextInterval(snapshot, isAnyInGracePeriod);
    }

    /// <summary>
    /// Returns the pause before the next step. It is shorter while another node may have to be downed.
    /// </summary>
    private TimeSpan NextInterval(MembershipSnapshot snapshot, bool isAnyInGracePeriod)
    {
        // All nodes check a suspect by locking the same database row, so in a larger cluster each checks less often.
        if (_suspects.AnyIn(snapshot))
            return SuspicionInterval * Math.Clamp(snapshot.Members.Count() / 4, 1, 5);
        // The sides of a network partition wait for times that differ by only a second, and the first to down the other
        // survives. With one step a second, chance would decide which side is first, so the steps are more frequent
        // while any member is failing.
        var isAnyFailing = snapshot.Members.Any(row =>
            _decider.Monitor.UnreachableFor(row) is not null || _decider.Monitor.SilentFor(row) > 2 * HeartbeatInterval
        );
        return isAnyInGracePeriod || isAnyFailing ? HeartbeatInterval / 4 : HeartbeatInterval;
    }

    private async Task<TimeSpan> RegisterAgainAsync()
    {
        _log.RegistersAgain();
        await Table.ForgetSelfAsync().ConfigureAwait(false);
        _isRegistered = false;
        _heartbeat = 0;
        return SuspicionInterval;
    }

    private static TimeSpan Now => Stopwatch.GetElapsedTime(0);

    /// <summary>
    /// Raises <see cref="StoreLostCommits"/> if the database has failed over, or lacks this incarnation's newest
    /// heartbeat.
    /// </summary>
    private void DetectLostCommits(MembershipSnapshot snapshot)
    {
        var heartbeat = snapshot.Find(Self.Id)?.Heartbeat ?? 0;
        if (heartbeat < _heartbeat || (_timeline.Length > 0 && Table.Timeline != _timeline))
            StoreLostCommits?.Invoke();
        _heartbeat = heartbeat;
        _timeline = Table.Timeline;
    }

    /// <summary>Why this incarnation has ended according to the table; null if it has not.</summary>
    private NodeEnd? EndAccordingTo(MembershipSnapshot snapshot) =>
        snapshot.Find(Self.Id) switch
        {
            null => new NodeEnd(ExitCodes.Down, "the database no longer lists this incarnation", Restarts: true),
            { State: IncarnationState.Down } self => new NodeEnd(
                ExitCodes.Down,
                $"it was downed while it was running: {self.DownReason}",
                Restarts: true
            ),
            { State: IncarnationState.Up or IncarnationState.Bootstrapping } self
                when self.Cluster != snapshot.Cluster => new NodeEnd(
                ExitCodes.Down,
                "another cluster has replaced the one that it belonged to",
                Restarts: true
            ),
            _ => null,
        };

    /// <summary>Downs the nodes that the rules and the database allow, and returns the table after that.</summary>
    private async Task<MembershipSnapshot> DownOthersAsync(MembershipSnapshot snapshot)
    {
        foreach (var expected in _expectedViaRelay.Where(_expectedViaRelay.TryRemove))
            _decider.Monitor.ExpectRecovery(expected.Key);
        var candidates = _decider.Decide(snapshot, IsReachable, _suspects.Contains, Now);
        if (FollowsAkka)
            candidates = [.. candidates.Select(c => (c.Incarnation, AllowedByAkka(c.Incarnation, c.Reasons)))];
        else if (_decider.StopReason is { } stopReason && !_isLeaving)
            End(new NodeEnd(ExitCodes.Down, stopReason, Restarts: true));
        if (!_joined.Task.IsCompleted && _joiner.SuspendsDowning(snapshot, _decider.Monitor, Now))
            return RecordDowned(snapshot);
        var self = snapshot.Find(Self.Id)!;
        // If this node is up in the table but not in Akka.Cluster, all other nodes look unreachable to it, even healthy
        // ones. So it must not down any.
        if (
            self.State == IncarnationState.Up
            && _cluster.SelfMember.Status is not (MemberStatus.Up or MemberStatus.Leaving or MemberStatus.Exiting)
        )
            return RecordDowned(snapshot);
        if (!await DownInTableAsync(snapshot, candidates).ConfigureAwait(false))
            return RecordDowned(snapshot);
        return RecordDowned(await Table.HeartbeatAsync().ConfigureAwait(false));
    }

    /// <summary>
    /// Tries to mark each candidate as down, trying its reasons in order until the database confirms one. Candidates
    /// whose only remaining reason is the partition are marked together, in one transaction. Returns whether any row
    /// has changed.
    /// </summary>
    private async Task<bool> DownInTableAsync(
        MembershipSnapshot snapshot,
        ImmutableArray<(Incarnation Incarnation, ImmutableArray<DownReason> Reasons)> candidates
    )
    {
        var changed = false;
        var partitioned = new List<Incarnation>();
        foreach (var (incarnation, reasons) in candidates)
        {
            var isDown = false;
            // A leaving node still downs crashed and unresponsive nodes, because they would keep it from leaving.
            foreach (
                var reason in reasons.Where(r => r != DownReason.Partitioned && !(_isLeaving && r == DownReason.Silent))
            )
            {
                isDown = await Table
                    .DownAsync(incarnation, reason, _decider.DescribeInputs(snapshot, incarnation, reason))
                    .ConfigureAwait(false);
                if (isDown)
                    break;
            }
            if (!isDown && !_isLeaving && reasons.Contains(DownReason.Partitioned))
                partitioned.Add(incarnation);
            changed |= isDown;
        }
        if (partitioned.Count > 0)
            changed |= await Table
                .DownPartitionedAsync(
                    partitioned,
                    _decider.DescribeInputs(snapshot, partitioned[0], DownReason.Partitioned)
                )
                .ConfigureAwait(false);
        return changed;
    }

    private ImmutableArray<DownReason> AllowedByAkka(Incarnation incarnation, ImmutableArray<DownReason> reasons) =>
        ExistingClusterJoiner.AllowedReasons(reasons, ExistingClusterJoiner.IsMember(_cluster, incarnation));

    /// <summary>Logs newly downed nodes. A crashed node cannot read its status, so it gets no grace period.</summary>
    private MembershipSnapshot RecordDowned(MembershipSnapshot snapshot)
    {
        var newlyDown = snapshot.Incarnations.Where(row =>
            row.State == IncarnationState.Down && _snapshot.Find(row.Id) is { State: not IncarnationState.Down }
        );
        foreach (var incarnation in newlyDown)
        {
            var isNameTaken =
                _snapshot.Find(incarnation.Id) is { State: not IncarnationState.Up }
                && snapshot.Members.Any(member => member.Name == incarnation.Name);
            _log.NodeDown(
                incarnation.DownReason == LeftGracefully ? LogLevel.Information : LogLevel.Warning,
                isNameTaken ? $"A second process with the name {incarnation.Name}" : incarnation.Name,
                incarnation.DownReason
            );
            Decisions =
            [
                .. Decisions.TakeLast(DecisionsKept - 1),
                $"{incarnation.Name} is down: {incarnation.DownReason}",
            ];
            if (DownReasons.SkipsGracePeriod(incarnation.DownReason))
                _downer.SkipGracePeriod(incarnation);
        }
        return snapshot;
    }

    private async Task<TimeSpan> JoinAsync(MembershipSnapshot snapshot)
    {
        var outcome = await _joiner.NextAsync(snapshot, _decider.Monitor, Now).ConfigureAwait(false);
        if (outcome.End is { } end)
            End(end);
        if (outcome.IsMember)
        {
            _joined.TrySetResult();
            var others = snapshot.Members.Where(other => other.Id != Self.Id).Select(other => other.Name);
            var ifAlone = FollowsAkka ? "no other member that runs ActorCluster" : "no other member";
            _log.NodeJoined(Self.Name, string.Join(", ", others.DefaultIfEmpty(ifAlone)));
            return TimeSpan.Zero; // The row has changed, so it is read again at once.
        }
        if (outcome.WaitReason is { } reason)
            _log.StartWaiting(reason);
        return JoiningInterval;
    }

    /// <summary>
    /// Whether an incarnation is reachable according to this node's failure detector. An incarnation that is up in the
    /// table but not a member of Akka.Cluster counts as unreachable. A member of Akka.Cluster that is not up in the
    /// table yet is monitored too, because while any member is unreachable, Akka.Cluster lets no node finish joining or
    /// leaving.
    /// </summary>
    public bool IsReachable(Incarnation incarnation)
    {
        if (incarnation.Id == Self.Id || incarnation.State == IncarnationState.Down)
            return true;
        var isAkkaMember = _cluster.State.Members.Any(m => incarnation.Is(m.UniqueAddress));
        return isAkkaMember
            ? _cluster.FailureDetector.IsAvailable(Address.Parse(incarnation.Address))
            : incarnation.State != IncarnationState.Up;
    }

    /// <summary>
    /// Handles a failed database call, and returns the pause before the retry. The first retry is prompt: if only the
    /// connection was lost, this incarnation's lock is free until there is a new connection.
    /// </summary>
    private TimeSpan OnStoreFailure(StoreUnavailableException failure)
    {
        var isFirst = _outage.RecordFailure(failure.Message);
        if (_times.StoreOutageMax > TimeSpan.Zero && _outage.Duration > _times.StoreOutageMax)
            End(
                new NodeEnd(
                    ExitCodes.StoreUnavailable,
                    $"the database has been unavailable for {_times.StoreOutageMax} (Cluster:Node:FrozenMax): "
                        + $"{failure.Message}",
                    Restarts: false
                )
            );
        // Even later retries come soon, because rooms reject calls until this loop has reached the database again.
        return isFirst ? SuspicionInterval : JoiningInterval;
    }

    /// <summary>Ends this incarnation, unless it has ended already.</summary>
    public void End(NodeEnd end)
    {
        if (!_ended.TrySetResult(end))
            return;
        if (end.ExitCode is ExitCodes.Rejected or ExitCodes.StoreMismatch)
            _log.StartRejected(end.Reason);
        else
            _log.IncarnationEnding(end.Reason);
    }
}
