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
internal sealed class NodeLife : IAsyncDisposable
{
    private static readonly TimeSpan Beat = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan BeatOfWhoeverStarts = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan BeatInDoubt = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan DoubtMax = TimeSpan.FromSeconds(2);

    private const int DecisionsKept = 20;
    private const string InGoodOrder = "it left in good order";

    private readonly Cluster _cluster;
    private readonly IJoining _joining;
    private readonly Departures _departures;
    private readonly Judge _judge;
    private readonly ConcurrentDictionary<string, long> _suspects = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<long, bool> _expected = [];
    private readonly DistinctReasons _storeReasons = new();
    private readonly SemaphoreSlim _wake = new(0);
    private readonly TaskCompletionSource _joined = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<NodeEnd> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ILogger _log;
    private readonly NodeTimes _times;
    private volatile Roster _roster = Roster.Empty;
    private volatile string? _storeFault;
    private volatile bool _leaving;
    private long _storeAwaySince;
    private long _pulse;
    private string _timeline = "";
    private Task _loop = Task.CompletedTask;
    private bool _isStarted;
    private bool _isRegistered;
    private int _isDisposed;

    /// <param name="system">Whose cluster this life joins.</param>
    /// <param name="place">Of this life alone; ended with it.</param>
    /// <param name="self">What the row is to say.</param>
    /// <param name="joining">How it becomes a member.</param>
    /// <param name="rules">Which side of a cut goes on.</param>
    /// <param name="times">When others count as gone.</param>
    /// <param name="log">For the operator.</param>
    public NodeLife(ActorSystem system, MembershipTable place, Life self, IJoining joining, DowningRules rules, NodeTimes times, ILogger log)
    {
        (Place, Self, _joining, _times, _log) = (place, self, joining, times, log);
        _cluster = Cluster.Get(system);
        _departures = new Departures(system, _cluster);
        _judge = new Judge(self.Id, times, rules);
    }

    public Life Self { get; }

    public MembershipTable Place { get; }

    /// <summary>All members register before they join, so one without a row uses another database and is downed.</summary>
    public bool AdmitsOnlyRegistered { get; init; }

    /// <summary>
    /// The application's resolver decides who is a member. This incarnation downs nobody, and registers again if its row is lost or
    /// marked as gone while Akka.Cluster still counts it.
    /// </summary>
    public bool FollowsAkka => _joining is Following;

    /// <summary>Ends when this node is a member, by the actor system's word and the store's; never if it may not be one.</summary>
    public Task Joined => _joined.Task;

    /// <summary>How this life ended, unless it was asked to.</summary>
    public Task<NodeEnd> Ended => _ended.Task;

    /// <summary>The rows as they were read last.</summary>
    public Roster Roster => _roster;

    /// <summary>Timestamp from before the last pulse that was written.</summary>
    public long ReadAt { get; private set; } = Stopwatch.GetTimestamp();

    /// <summary>Who was declared out lately, and why; the newest last.</summary>
    public ImmutableArray<string> Decisions { get; private set; } = [];

    /// <summary>Why the store did not answer the last call; null while it does.</summary>
    public string? StoreFault => _storeFault ?? (MissesStore ? "no answer" : null); // A driver takes up to 10 s to give up.

    /// <summary>It has lost the store and a member: the others may go on without it, and it cannot find out.</summary>
    public bool IsStranded => MissesStore && !_roster.In.All(IsHeard);

    private bool MissesStore => _joined.Task.IsCompleted && Stopwatch.GetElapsedTime(ReadAt) >= _times.LostAfter;

    /// <summary>What the start waits for; null for nothing.</summary>
    public string? WaitsFor => _joined.Task.IsCompleted ? null : _joining.WaitsFor;

    /// <summary>The store may have lost what was acknowledged: nobody's memory may be ahead of it.</summary>
    public event Action? StoreWentBack;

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

    /// <inheritdoc cref="LifeWatch.Expect" />
    public void Expect(Life life) => _expected[life.Id] = true;

    /// <summary>A member takes this life for gone. With the store its row says whether it is; without, this is the only word that it will get.</summary>
    public void Shunned(Address by)
    {
        if (MissesStore && !_leaving && _roster.In.FirstOrDefault(l => l.Address == by.ToString()) is { } member)
            End(new NodeEnd(ExitCodes.Down, $"it cannot reach the database, and {member.Name} continues without it", BeginsAnew: true));
    }

    /// <summary>From now on this life judges nobody: its own links are about to end.</summary>
    public void BeginLeaving() => _leaving = true;

    /// <summary>Says in the store that this life has ended, and gives up its lock. To be called when its actor system is no member any more.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) == 1) return;
        _leaving = true;
        _ended.TrySetResult(new NodeEnd(ExitCodes.Left, InGoodOrder, BeginsAnew: false));
        Wake();
        await _loop.ConfigureAwait(false);
        try { if (_isRegistered) await Place.LeaveAsync(_ended.Task.Result is { BeginsAnew: true } end ? end.Reason : InGoodOrder).ConfigureAwait(false); }
        catch (StoreUnavailableException) { } // The others find that its lock is free.
        await Place.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>Looks at the store now: something was written there, or its connection may be gone.</summary>
    public void Wake()
    {
        if (_wake.CurrentCount == 0) _wake.Release();
    }

    /// <summary>The same, and waits until <see cref="Roster"/> has it; for a beat at most.</summary>
    public async Task LookAsync()
    {
        var (before, since) = (_roster, Stopwatch.GetTimestamp());
        Wake();
        while (ReferenceEquals(_roster, before) && Stopwatch.GetElapsedTime(since) < Beat) await Task.Delay(BeatInDoubt).ConfigureAwait(false);
    }

    private async Task RunAsync()
    {
        try
        {
            while (!_ended.Task.IsCompleted)
            {
                var pause = await TurnAsync().ConfigureAwait(false);
                if (pause > TimeSpan.Zero) await _wake.WaitAsync(pause).ConfigureAwait(false);
            }
        }
        catch (ClusterStartException refused)
        {
            End(new NodeEnd(refused.ExitCode, refused.Message, BeginsAnew: false));
        }
        catch (Exception cause)
        {
            _log.Failed(cause);
            End(new NodeEnd(ExitCodes.Invariant, $"the node's own loop failed: {cause.Message}", BeginsAnew: false));
        }
    }

    /// <summary>One look and what follows from it; returns how long to wait for the next.</summary>
    private async Task<TimeSpan> TurnAsync()
    {
        if (FollowsAkka && !_leaving && (_cluster.SelfMember.Status == MemberStatus.Down || _cluster.IsTerminated))
        {
            End(new NodeEnd(ExitCodes.Down, "Akka.Cluster has downed or removed it", BeginsAnew: true));
            return TimeSpan.Zero;
        }

        Roster roster;
        ImmutableSortedSet<Member> members;
        try
        {
            if (!_isRegistered)
            {
                await Place.RegisterAsync(Self).ConfigureAwait(false);
                _isRegistered = true;
            }
            var askedAt = Stopwatch.GetTimestamp();
            members = _cluster.State.Members;
            roster = await Place.BeatAsync().ConfigureAwait(false);
            ReadAt = askedAt;
            LookBack(roster);
            if (FollowsAkka && Gone(roster) is not null) return await RegisterAgainAsync().ConfigureAwait(false);
            else if (Gone(roster) is { } end) End(end);
            else if (!_ended.Task.IsCompleted) roster = await JudgeAsync(roster).ConfigureAwait(false);
            StoreAnswered();
        }
        catch (StoreUnavailableException away)
        {
            return StoreMissed(away);
        }
        _roster = roster;
        foreach (var old in _suspects.Where(s => Stopwatch.GetElapsedTime(s.Value) >= DoubtMax)) _suspects.TryRemove(old);
        if (_ended.Task.IsCompleted) return Beat;
        var waits = !FollowsAkka && _departures.Act(roster, Now);
        if (AdmitsOnlyRegistered && _joined.Task.IsCompleted)
            foreach (var stranger in _departures.DownStrangers(members, roster)) _log.Stranger(stranger.ToString());
        if (!_leaving && (!_joined.Task.IsCompleted || (FollowsAkka && roster.Find(Self.Id)?.State != LifeState.In)))
        {
            try { return await JoinAsync(roster).ConfigureAwait(false); }
            catch (StoreUnavailableException away) { return StoreMissed(away); }
        }
        // Sides are a second apart, so a look each second would leave their order to chance.
        waits |= roster.In.Any(l => _judge.Watch.UnheardFor(l) is not null || _judge.Watch.StillFor(l) > 2 * Beat);
        return IsInDoubt(roster) ? BeatInDoubt * Math.Clamp(roster.In.Count() / 4, 1, 5) : waits ? Beat / 4 : Beat;
    }

    private async Task<TimeSpan> RegisterAgainAsync()
    {
        _log.RegistersAgain();
        await Place.ForgetSelfAsync().ConfigureAwait(false);
        _isRegistered = false;
        _pulse = 0;
        return BeatInDoubt;
    }

    private static TimeSpan Now => Stopwatch.GetElapsedTime(0);

    /// <summary>Whether the store has lost commits: it is another server than before, or does not know this life's newest pulse.</summary>
    private void LookBack(Roster roster)
    {
        var pulse = roster.Find(Self.Id)?.Pulse ?? 0;
        if (pulse < _pulse || (_timeline.Length > 0 && Place.Timeline != _timeline)) StoreWentBack?.Invoke();
        (_pulse, _timeline) = (pulse, Place.Timeline);
    }

    /// <summary>Why this life is over by the store's word; null while it is not.</summary>
    private NodeEnd? Gone(Roster roster) => roster.Find(Self.Id) switch
    {
        null => new NodeEnd(ExitCodes.Down, "the database no longer lists this incarnation", BeginsAnew: true),
        { State: LifeState.Out } me => new NodeEnd(ExitCodes.Down, $"it was downed while it was running: {me.Why}", BeginsAnew: true),
        { State: LifeState.In or LifeState.Founding } me when me.Cluster != roster.Cluster => new NodeEnd(ExitCodes.Down, "another cluster has taken the place of its own", BeginsAnew: true),
        _ => null,
    };

    /// <summary>Declares out whom the rules and the store let it; returns the rows after that.</summary>
    private async Task<Roster> JudgeAsync(Roster roster)
    {
        foreach (var expected in _expected.Where(_expected.TryRemove)) _judge.Watch.Expect(expected.Key);
        var verdicts = _judge.Look(roster, IsHeard, IsSuspect, Now);
        if (FollowsAkka) verdicts = [.. verdicts.Select(v => (v.Life, Following.Allowed(v.Reasons, Following.IsMember(_cluster, v.Life))))];
        else if (_judge.Stops is { } why && !_leaving) End(new NodeEnd(ExitCodes.Down, why, BeginsAnew: true));
        if (!_joined.Task.IsCompleted && _joining.HoldsVerdicts(roster, _judge.Watch, Now)) return Told(roster);
        var changed = false;
        var me = roster.Find(Self.Id)!;
        // Whoever is no member by the actor system's word hears nobody, and says nothing by that.
        if (me.State == LifeState.In && _cluster.SelfMember.Status is not (MemberStatus.Up or MemberStatus.Leaving or MemberStatus.Exiting)) return Told(roster);
        var cutOff = new List<Life>();
        foreach (var (life, reasons) in verdicts)
        {
            var isOut = false;
            foreach (var reason in reasons.Where(r => r != OutReason.CutOff && !(_leaving && r == OutReason.Silent))) // Whoever leaves judges only the dead and frozen: without that it could not leave.
            {
                isOut = await Place.DeclareOutAsync(life, reason, _judge.Inputs(roster, life, reason)).ConfigureAwait(false);
                if (isOut) break;
            }
            if (!isOut && !_leaving && reasons.Contains(OutReason.CutOff)) cutOff.Add(life);
            changed |= isOut;
        }
        if (cutOff.Count > 0) changed |= await Place.CutOffAsync(cutOff, _judge.Inputs(roster, cutOff[0], OutReason.CutOff)).ConfigureAwait(false);
        if (!changed) return Told(roster);
        return Told(await Place.BeatAsync().ConfigureAwait(false));
    }

    /// <summary>Whoever died needs no time to read that he is out, whoever found it.</summary>
    private Roster Told(Roster roster)
    {
        foreach (var life in roster.Lives.Where(l => l.State == LifeState.Out && _roster.Find(l.Id) is { State: not LifeState.Out }))
        {
            _log.IsOut(life.Why == InGoodOrder ? LogLevel.Information : LogLevel.Warning, life.Name, life.Why);
            Decisions = [.. Decisions.TakeLast(DecisionsKept - 1), $"{life.Name} is down: {life.Why}"];
            if (OutReasons.ReadsNothing(life.Why)) _departures.Ended(life);
        }
        return roster;
    }

    private async Task<TimeSpan> JoinAsync(Roster roster)
    {
        var outcome = await _joining.NextAsync(roster, _judge.Watch, Now).ConfigureAwait(false);
        if (outcome.End is { } end) End(end);
        if (outcome.IsIn)
        {
            _joined.TrySetResult();
            var others = roster.In.Where(other => other.Id != Self.Id).Select(other => other.Name);
            _log.IsIn(Self.Name, string.Join(", ", others.DefaultIfEmpty(FollowsAkka ? "no other member that runs ActorCluster" : "nobody else")));
            return TimeSpan.Zero; // The row has changed.
        }
        if (outcome.News is { } news) _log.Waits(news);
        return BeatOfWhoeverStarts;
    }

    /// <summary>Whether this node's own failure detector hears a life. One that is in by the store's word must be a member here; one that is a member already but cannot enter would hold up all others.</summary>
    public bool IsHeard(Life life) =>
        life.Id == Self.Id || life.State == LifeState.Out
        || (_cluster.State.Members.Any(m => life.Is(m.UniqueAddress)) ? _cluster.FailureDetector.IsAvailable(Address.Parse(life.Address)) : life.State != LifeState.In);

    private bool IsSuspect(Life life) => _suspects.TryGetValue(life.Address, out var since) && Stopwatch.GetElapsedTime(since) < DoubtMax;

    private bool IsInDoubt(Roster roster) => !_suspects.IsEmpty && roster.Lives.Any(l => l.State != LifeState.Out && IsSuspect(l));

    private void StoreAnswered()
    {
        if (_storeFault is null) return;
        _log.StoreBack(Stopwatch.GetElapsedTime(_storeAwaySince).TotalSeconds);
        _storeFault = null;
    }

    /// <summary>Returns when to look again: at once where only the connection is gone, since this life's lock is free until there is a new one.</summary>
    private TimeSpan StoreMissed(StoreUnavailableException away)
    {
        var isFirst = _storeFault is null;
        if (isFirst)
        {
            _storeAwaySince = Stopwatch.GetTimestamp();
            _storeReasons.Clear();
        }
        if (_storeReasons.IsNew(away.Message)) _log.StoreAway(away.Message);
        _storeFault = away.Message;
        if (_times.StoreMissedMax > TimeSpan.Zero && Stopwatch.GetElapsedTime(_storeAwaySince) > _times.StoreMissedMax)
            End(new NodeEnd(ExitCodes.StoreMissed, $"the database has been unavailable for {_times.StoreMissedMax} (Cluster:Node:FrozenMax): {away.Message}", BeginsAnew: false));
        return isFirst ? BeatInDoubt : BeatOfWhoeverStarts; // Rooms refuse until this has found the store again.
    }

    /// <summary>This life is over, unless it was before.</summary>
    public void End(NodeEnd end)
    {
        if (!_ended.TrySetResult(end)) return;
        if (end.ExitCode is ExitCodes.Refused or ExitCodes.StoreMismatch) _log.Refused(end.Reason);
        else _log.Ends(end.Reason);
    }
}
