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

/// <summary>One start of a node: it registers, joins or founds, keeps its pulse, declares out whom it must, and ends when it is out itself.</summary>
/// <remarks>Thread-safe. One loop does everything in turn: look at the store, decide by pure rules, act.</remarks>
internal sealed class MembershipAgent : IAsyncDisposable
{
    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan JoiningInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan SuspicionInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan SuspicionMax = TimeSpan.FromSeconds(2);

    private const int DecisionsKept = 20;
    private const string LeftGracefully = "it left in good order";

    private readonly Cluster _cluster;
    private readonly IJoiner _joiner;
    private readonly MemberDowner _downer;
    private readonly DowningDecider _decider;
    private readonly ConcurrentDictionary<string, long> _suspects = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<long, bool> _expected = [];
    private readonly DistinctReasons _storeReasons = new();
    private readonly SemaphoreSlim _wake = new(0);
    private readonly TaskCompletionSource _joined = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<NodeEnd> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ILogger _log;
    private readonly NodeTimes _times;
    private volatile MembershipSnapshot _snapshot = MembershipSnapshot.Empty;
    private volatile string? _storeFault;
    private volatile bool _leaving;
    private long _storeUnavailableSince;
    private long _heartbeat;
    private string _timeline = "";
    private Task _loop = Task.CompletedTask;
    private bool _isStarted;
    private bool _isRegistered;
    private int _isDisposed;

    /// <param name="system">Whose cluster this life joins.</param>
    /// <param name="table">Of this life alone; ended with it.</param>
    /// <param name="self">What the row is to say.</param>
    /// <param name="joiner">How it becomes a member.</param>
    /// <param name="rules">Which side of a cut goes on.</param>
    /// <param name="times">When others count as gone.</param>
    /// <param name="log">For the operator.</param>
    public MembershipAgent(ActorSystem system, MembershipTable table, Incarnation self, IJoiner joiner, DowningRules rules, NodeTimes times, ILogger log)
    {
        (Table, Self, _joiner, _times, _log) = (table, self, joiner, times, log);
        _cluster = Cluster.Get(system);
        _downer = new MemberDowner(system, _cluster);
        _decider = new DowningDecider(self.Id, times, rules);
    }

    public Incarnation Self { get; }

    public MembershipTable Table { get; }

    /// <summary>All members register before they join, so one without a row uses another database and is downed.</summary>
    public bool AdmitsOnlyRegistered { get; init; }

    /// <summary>
    /// The application's resolver decides who is a member. This incarnation downs nobody, and registers again if its row is lost or
    /// marked as gone while Akka.Cluster still counts it.
    /// </summary>
    public bool FollowsAkka => _joiner is ExistingClusterJoiner;

    /// <summary>Ends when this node is a member, by the actor system's word and the store's; never if it may not be one.</summary>
    public Task Joined => _joined.Task;

    /// <summary>How this life ended, unless it was asked to.</summary>
    public Task<NodeEnd> Ended => _ended.Task;

    /// <summary>The rows as they were read last.</summary>
    public MembershipSnapshot Snapshot => _snapshot;

    /// <summary>Timestamp from before the last pulse that was written.</summary>
    public long ReadAt { get; private set; } = Stopwatch.GetTimestamp();

    /// <summary>Who was declared out lately, and why; the newest last.</summary>
    public ImmutableArray<string> Decisions { get; private set; } = [];

    /// <summary>Why the store did not answer the last call; null while it does.</summary>
    public string? StoreFault => _storeFault ?? (HasLostStore ? "no answer" : null); // A driver takes up to 10 s to give up.

    /// <summary>It has lost the store and a member: the others may go on without it, and it cannot find out.</summary>
    public bool IsStranded => HasLostStore && !_snapshot.Members.All(IsReachable);

    private bool HasLostStore => _joined.Task.IsCompleted && Stopwatch.GetElapsedTime(ReadAt) >= _times.UnresponsiveAfter;

    /// <summary>What the start waits for; null for nothing.</summary>
    public string? WaitsFor => _joined.Task.IsCompleted ? null : _joiner.WaitsFor;

    /// <summary>The store may have lost what was acknowledged: nobody's memory may be ahead of it.</summary>
    public event Action? StoreLostCommits;

    /// <summary>A second call does nothing.</summary>
    public void Start()
    {
        if (_isStarted) return;
        _isStarted = true;
        ThreadPoolGuard.Start();
        _loop = Task.Run(RunAsync);
    }

    /// <summary>A connection to this address broke, or none can be made: worth a look now.</summary>
    public void Suspect(Address address)
    {
        if (address == _cluster.SelfAddress) return;
        _suspects[address.ToString()] = Stopwatch.GetTimestamp();
        Wake();
    }

    /// <inheritdoc cref="PeerMonitor.Expect" />
    public void Expect(Incarnation incarnation) => _expected[incarnation.Id] = true;

    /// <summary>A member takes this life for gone. With the store its row says whether it is; without, this is the only word that it will get.</summary>
    public void QuarantinedBy(Address by)
    {
        if (HasLostStore && !_leaving && _snapshot.Members.FirstOrDefault(row => row.Address == by.ToString()) is { } member)
            End(new NodeEnd(ExitCodes.Down, $"it cannot reach the database, and {member.Name} continues without it", Restarts: true));
    }

    /// <summary>From now on this life judges nobody: its own links are about to end.</summary>
    public void BeginLeaving() => _leaving = true;

    /// <summary>Says in the store that this life has ended, and gives up its lock. To be called when its actor system is no member any more.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) == 1) return;
        _leaving = true;
        _ended.TrySetResult(new NodeEnd(ExitCodes.Left, LeftGracefully, Restarts: false));
        Wake();
        await _loop.ConfigureAwait(false);
        try { if (_isRegistered) await Table.LeaveAsync(_ended.Task.Result is { Restarts: true } end ? end.Reason : LeftGracefully).ConfigureAwait(false); }
        catch (StoreUnavailableException) { } // The others find that its lock is free.
        await Table.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>Looks at the store now: something was written there, or its connection may be gone.</summary>
    public void Wake()
    {
        if (_wake.CurrentCount == 0) _wake.Release();
    }

    /// <summary>The same, and waits until <see cref="Snapshot"/> has it; for a beat at most.</summary>
    public async Task RefreshAsync()
    {
        var (before, since) = (_snapshot, Stopwatch.GetTimestamp());
        Wake();
        while (ReferenceEquals(_snapshot, before) && Stopwatch.GetElapsedTime(since) < HeartbeatInterval) await Task.Delay(SuspicionInterval).ConfigureAwait(false);
    }

    private async Task RunAsync()
    {
        try
        {
            while (!_ended.Task.IsCompleted)
            {
                var pause = await StepAsync().ConfigureAwait(false);
                if (pause > TimeSpan.Zero) await _wake.WaitAsync(pause).ConfigureAwait(false);
            }
        }
        catch (ClusterStartException rejection)
        {
            End(new NodeEnd(rejection.ExitCode, rejection.Message, Restarts: false));
        }
        catch (Exception cause)
        {
            _log.Failed(cause);
            End(new NodeEnd(ExitCodes.Invariant, $"the node's own loop failed: {cause.Message}", Restarts: false));
        }
    }

    /// <summary>One look and what follows from it; returns how long to wait for the next.</summary>
    private async Task<TimeSpan> StepAsync()
    {
        if (FollowsAkka && !_leaving && (_cluster.SelfMember.Status == MemberStatus.Down || _cluster.IsTerminated))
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
            var askedAt = Stopwatch.GetTimestamp();
            members = _cluster.State.Members;
            snapshot = await Table.HeartbeatAsync().ConfigureAwait(false);
            ReadAt = askedAt;
            DetectLostCommits(snapshot);
            if (FollowsAkka && EndAccordingTo(snapshot) is not null) return await RegisterAgainAsync().ConfigureAwait(false);
            else if (EndAccordingTo(snapshot) is { } end) End(end);
            else if (!_ended.Task.IsCompleted) snapshot = await DownOthersAsync(snapshot).ConfigureAwait(false);
            StoreAnswered();
        }
        catch (StoreUnavailableException failure)
        {
            return StoreFailed(failure);
        }
        _snapshot = snapshot;
        foreach (var old in _suspects.Where(s => Stopwatch.GetElapsedTime(s.Value) >= SuspicionMax)) _suspects.TryRemove(old);
        if (_ended.Task.IsCompleted) return HeartbeatInterval;
        var waits = !FollowsAkka && _downer.DownMarked(snapshot, Now);
        if (AdmitsOnlyRegistered && _joined.Task.IsCompleted)
            foreach (var unregistered in _downer.DownUnregistered(members, snapshot)) _log.Stranger(unregistered.ToString());
        if (!_leaving && (!_joined.Task.IsCompleted || (FollowsAkka && snapshot.Find(Self.Id)?.State != IncarnationState.Up)))
        {
            try { return await JoinAsync(snapshot).ConfigureAwait(false); }
            catch (StoreUnavailableException failure) { return StoreFailed(failure); }
        }
        // Sides are a second apart, so a look each second would leave their order to chance.
        waits |= snapshot.Members.Any(row => _decider.Monitor.UnreachableFor(row) is not null || _decider.Monitor.SilentFor(row) > 2 * HeartbeatInterval);
        return HasSuspects(snapshot) ? SuspicionInterval * Math.Clamp(snapshot.Members.Count() / 4, 1, 5) : waits ? HeartbeatInterval / 4 : HeartbeatInterval;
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

    /// <summary>Whether the store has lost commits: it is another server than before, or does not know this life's newest pulse.</summary>
    private void DetectLostCommits(MembershipSnapshot snapshot)
    {
        var heartbeat = snapshot.Find(Self.Id)?.Heartbeat ?? 0;
        if (heartbeat < _heartbeat || (_timeline.Length > 0 && Table.Timeline != _timeline)) StoreLostCommits?.Invoke();
        (_heartbeat, _timeline) = (heartbeat, Table.Timeline);
    }

    /// <summary>Why this life is over by the store's word; null while it is not.</summary>
    private NodeEnd? EndAccordingTo(MembershipSnapshot snapshot) => snapshot.Find(Self.Id) switch
    {
        null => new NodeEnd(ExitCodes.Down, "the database no longer lists this incarnation", Restarts: true),
        { State: IncarnationState.Down } self => new NodeEnd(ExitCodes.Down, $"it was downed while it was running: {self.DownReason}", Restarts: true),
        { State: IncarnationState.Up or IncarnationState.Bootstrapping } self when self.Cluster != snapshot.Cluster => new NodeEnd(ExitCodes.Down, "another cluster has taken the place of its own", Restarts: true),
        _ => null,
    };

    /// <summary>Declares out whom the rules and the store let it; returns the rows after that.</summary>
    private async Task<MembershipSnapshot> DownOthersAsync(MembershipSnapshot snapshot)
    {
        foreach (var expected in _expected.Where(_expected.TryRemove)) _decider.Monitor.Expect(expected.Key);
        var candidates = _decider.Decide(snapshot, IsReachable, IsSuspect, Now);
        if (FollowsAkka) candidates = [.. candidates.Select(v => (v.Incarnation, ExistingClusterJoiner.Allowed(v.Reasons, ExistingClusterJoiner.IsMember(_cluster, v.Incarnation))))];
        else if (_decider.StopReason is { } why && !_leaving) End(new NodeEnd(ExitCodes.Down, why, Restarts: true));
        if (!_joined.Task.IsCompleted && _joiner.SuspendsDowning(snapshot, _decider.Monitor, Now)) return NoteDowned(snapshot);
        var changed = false;
        var self = snapshot.Find(Self.Id)!;
        // Whoever is no member by the actor system's word hears nobody, and says nothing by that.
        if (self.State == IncarnationState.Up && _cluster.SelfMember.Status is not (MemberStatus.Up or MemberStatus.Leaving or MemberStatus.Exiting)) return NoteDowned(snapshot);
        var partitioned = new List<Incarnation>();
        foreach (var (incarnation, reasons) in candidates)
        {
            var isDown = false;
            foreach (var reason in reasons.Where(r => r != DownReason.Partitioned && !(_leaving && r == DownReason.Silent))) // Whoever leaves judges only the dead and frozen: without that it could not leave.
            {
                isDown = await Table.DownAsync(incarnation, reason, _decider.Inputs(snapshot, incarnation, reason)).ConfigureAwait(false);
                if (isDown) break;
            }
            if (!isDown && !_leaving && reasons.Contains(DownReason.Partitioned)) partitioned.Add(incarnation);
            changed |= isDown;
        }
        if (partitioned.Count > 0) changed |= await Table.DownPartitionedAsync(partitioned, _decider.Inputs(snapshot, partitioned[0], DownReason.Partitioned)).ConfigureAwait(false);
        if (!changed) return NoteDowned(snapshot);
        return NoteDowned(await Table.HeartbeatAsync().ConfigureAwait(false));
    }

    /// <summary>Whoever died needs no time to read that he is out, whoever found it.</summary>
    private MembershipSnapshot NoteDowned(MembershipSnapshot snapshot)
    {
        foreach (var incarnation in snapshot.Incarnations.Where(row => row.State == IncarnationState.Down && _snapshot.Find(row.Id) is { State: not IncarnationState.Down }))
        {
            _log.IsOut(incarnation.DownReason == LeftGracefully ? LogLevel.Information : LogLevel.Warning, incarnation.Name, incarnation.DownReason);
            Decisions = [.. Decisions.TakeLast(DecisionsKept - 1), $"{incarnation.Name} is down: {incarnation.DownReason}"];
            if (DownReasons.SkipsGracePeriod(incarnation.DownReason)) _downer.SkipGracePeriod(incarnation);
        }
        return snapshot;
    }

    private async Task<TimeSpan> JoinAsync(MembershipSnapshot snapshot)
    {
        var outcome = await _joiner.NextAsync(snapshot, _decider.Monitor, Now).ConfigureAwait(false);
        if (outcome.End is { } end) End(end);
        if (outcome.IsMember)
        {
            _joined.TrySetResult();
            var others = snapshot.Members.Where(other => other.Id != Self.Id).Select(other => other.Name);
            _log.IsIn(Self.Name, string.Join(", ", others.DefaultIfEmpty(FollowsAkka ? "no other member that runs ActorCluster" : "nobody else")));
            return TimeSpan.Zero; // The row has changed.
        }
        if (outcome.WaitReason is { } reason) _log.Waits(reason);
        return JoiningInterval;
    }

    /// <summary>Whether this node's own failure detector hears a life. One that is in by the store's word must be a member here; one that is a member already but cannot enter would hold up all others.</summary>
    public bool IsReachable(Incarnation incarnation) =>
        incarnation.Id == Self.Id || incarnation.State == IncarnationState.Down
        || (_cluster.State.Members.Any(m => incarnation.Is(m.UniqueAddress)) ? _cluster.FailureDetector.IsAvailable(Address.Parse(incarnation.Address)) : incarnation.State != IncarnationState.Up);

    private bool IsSuspect(Incarnation incarnation) => _suspects.TryGetValue(incarnation.Address, out var since) && Stopwatch.GetElapsedTime(since) < SuspicionMax;

    private bool HasSuspects(MembershipSnapshot snapshot) => !_suspects.IsEmpty && snapshot.Incarnations.Any(row => row.State != IncarnationState.Down && IsSuspect(row));

    private void StoreAnswered()
    {
        if (_storeFault is null) return;
        _log.StoreBack(Stopwatch.GetElapsedTime(_storeUnavailableSince).TotalSeconds);
        _storeFault = null;
    }

    /// <summary>Returns when to look again: at once where only the connection is gone, since this life's lock is free until there is a new one.</summary>
    private TimeSpan StoreFailed(StoreUnavailableException failure)
    {
        var isFirst = _storeFault is null;
        if (isFirst)
        {
            _storeUnavailableSince = Stopwatch.GetTimestamp();
            _storeReasons.Clear();
        }
        if (_storeReasons.IsNew(failure.Message)) _log.StoreAway(failure.Message);
        _storeFault = failure.Message;
        if (_times.StoreOutageMax > TimeSpan.Zero && Stopwatch.GetElapsedTime(_storeUnavailableSince) > _times.StoreOutageMax)
            End(new NodeEnd(ExitCodes.StoreMissed, $"the database has been unavailable for {_times.StoreOutageMax} (Cluster:Node:FrozenMax): {failure.Message}", Restarts: false));
        return isFirst ? SuspicionInterval : JoiningInterval; // Rooms refuse until this has found the store again.
    }

    /// <summary>This life is over, unless it was before.</summary>
    public void End(NodeEnd end)
    {
        if (!_ended.TrySetResult(end)) return;
        if (end.ExitCode is ExitCodes.Refused or ExitCodes.StoreMismatch) _log.Refused(end.Reason);
        else _log.Ends(end.Reason);
    }
}
