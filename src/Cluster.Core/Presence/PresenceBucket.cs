using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorCluster.Presence;

/// <summary>
/// The sharded actor with the presence of one bucket of users, who are assigned to buckets by a hash of their id. It
/// tracks who is connected, as the nodes with the connections announce it, and the status that each user has set.
/// </summary>
/// <remarks>
/// A bucket that starts asks every node for its connected users before it replies to any query. Otherwise all of its
/// users would appear offline for a moment.
/// </remarks>
internal sealed class PresenceBucket : UntypedActor, IWithTimers
{
    /// <summary>The maximum number of queries that are queued while the bucket starts.</summary>
    private const int WaitingMax = 4_096;

    /// <summary>How long a starting bucket waits for the nodes' announcements.</summary>
    private static readonly TimeSpan AnnouncementTimeout = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan SweepInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan RestingSweepInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ReloadDelay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan WatcherTimeout = TimeSpan.FromSeconds(10);

    private readonly string _bucket;
    private readonly PresenceStore _store;
    private readonly TimeProvider _time;
    private readonly Func<Member, bool> _mayHoldUsers;

    /// <summary>Identifies this run of the bucket, so that watchers notice a restart.</summary>
    private readonly long _runId = Random.Shared.NextInt64(1, long.MaxValue);
    private readonly PresenceDirectory _directory = new();
    private readonly AppliedStatuses _applied = new();
    private readonly Dictionary<string, StoredStatus> _statuses = new(StringComparer.Ordinal);
    private readonly Dictionary<IActorRef, Watcher> _watchers = [];
    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly JournalStore _writer = JournalStore.Of(Context.System);
    private readonly HashSet<UniqueAddress> _awaitedNodes = [];

    /// <summary>
    /// The users who were erased while they were online. Their last-seen time is not stored when they disconnect.
    /// </summary>
    private readonly HashSet<string> _erasedOnline = new(StringComparer.Ordinal);
    private bool _isLoaded;
    private bool _isSweepSoon;
    private readonly Queue<(PresenceLookup Lookup, IActorRef ReplyTo)> _waiting = new();

    /// <param name="bucket">The bucket's name.</param>
    /// <param name="store">Stores the users' statuses and last-seen times.</param>
    /// <param name="time">The clock for timeouts and last-seen times.</param>
    /// <param name="mayHoldUsers">
    /// Selects the members to ask for their connected users. Other members of the application's Akka cluster could not
    /// deserialize the request.
    /// </param>
    public PresenceBucket(string bucket, PresenceStore store, TimeProvider time, Func<Member, bool> mayHoldUsers)
    {
        _bucket = bucket;
        _store = store;
        _time = time;
        _mayHoldUsers = mayHoldUsers;
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private TimeSpan Now => _time.GetElapsedTime(0);

    /// <summary>
    /// Whether the statuses are loaded and all nodes have announced their users. Until then, a connected user could
    /// appear offline, or an invisible user online.
    /// </summary>
    private bool IsReady => _isLoaded && _awaitedNodes.Count == 0;

    protected override void PreStart()
    {
        var reachable = _cluster.State.Members.Where(member =>
            member.Status is MemberStatus.Up or MemberStatus.Leaving && !_cluster.State.Unreachable.Contains(member)
        );
        foreach (var member in reachable)
        {
            if (!_mayHoldUsers(member))
                continue;
            _awaitedNodes.Add(member.UniqueAddress);
            Context.ActorSelection(PresenceRegion.InboxPath(member.Address)).Tell(new AnnouncementRequest(_bucket));
        }
        Load();
        Timers.StartSingleTimer(nameof(StopWaiting), StopWaiting.Instance, AnnouncementTimeout);
        _cluster.Subscribe(
            Self,
            ClusterEvent.InitialStateAsEvents,
            typeof(ClusterEvent.MemberDowned),
            typeof(ClusterEvent.MemberRemoved)
        );
    }

    protected override void PostStop() => Context.System.EventStream.Unsubscribe(Self);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case PresenceAnnouncement announced:
                NotifyWatchers(_directory.ApplyAnnouncement(announced.Node, announced.Version, announced.Users, Now));
                if (_awaitedNodes.Remove(announced.Node))
                    ReplyToWaiting();
                EnsureSweepTimer();
                break;
            case PresenceLookup lookup when IsReady:
                Reply(lookup, Sender);
                break;
            case PresenceLookup lookup when _waiting.Count < WaitingMax:
                // A query that does not fit into the queue is dropped, and its caller retries.
                _waiting.Enqueue((lookup, Sender));
                break;
            case SetStatus { Erases: true } command:
                if (_directory.IsOnline(command.User))
                    _erasedOnline.Add(command.User);
                Write(command, StoredStatus.Default, _store.Delete(command.User));
                break;
            case SetStatus command when _applied.Covers(command.Id):
                Sender.Tell(new PresenceReply(command.Number, []));
                break;
            case SetStatus { Keeps: not StatusParts.None } when !_isLoaded:
                break; // The caller retries.
            case SetStatus command:
                var before = _statuses.GetValueOrDefault(command.User, StoredStatus.Default);
                var status = before with
                {
                    Show = command.Keeps.HasFlag(StatusParts.Show) ? before.Show : command.Show,
                    Text = command.Keeps.HasFlag(StatusParts.Text) ? before.Text : command.Text,
                };

                // To others, an online user who becomes invisible appears to go offline now.
                if (
                    status.Show == Availability.Invisible
                    && before.Show != Availability.Invisible
                    && _directory.IsOnline(command.User)
                )
                    status = status with { SeenUnixMs = _time.GetUtcNow().ToUnixTimeMilliseconds() };
                Write(command, status, _store.Save(command.User, status));
                break;
            case Written { Status: { } saved } written:
                _statuses[written.Command.User] = saved;
                _applied.Add(written.Command.Id);
                Sender.Tell(new PresenceReply(written.Command.Number, []));
                NotifyWatchers([written.Command.User]);
                break;
            case Written:
                // The write failed, usually because the database is unavailable. The caller retries until its timeout.
                break;
            case PresenceWatch watch:
                OnWatch(watch);
                EnsureSweepTimer();
                break;
            case Loaded { Statuses: { } statuses }:
                foreach (var (user, stored) in statuses)
                    _statuses.TryAdd(user, stored);
                _isLoaded = true;
                ReplyToWaiting();
                break;
            case Loaded:
                Timers.StartSingleTimer(nameof(Reload), Reload.Instance, ReloadDelay);
                break;
            case Reload:
                Load();
                break;
            case Sweep:
                _isSweepSoon = false;
                RunSweep();
                if (_watchers.Count > 0 || !_directory.IsEmpty)
                    EnsureSweepTimer();
                break;
            case ClusterEvent.IMemberEvent:
                SweepSoon();
                break;
            case StopWaiting:
                _awaitedNodes.Clear();
                ReplyToWaiting();
                break;
            case StopBucket when _isLoaded && !_directory.IsEmpty:
                // The bucket's next run does not know the users who leave in between, as all do when their node stops.
                RecordSeen([.. _directory.Online])
                    .WaitAsync(StopTimeout)
                    .PipeTo(Self, Self, () => PoisonPill.Instance, _ => PoisonPill.Instance);
                break;
            case StopBucket:
                Context.Stop(Self);
                break;
        }
    }

    private void EnsureSweepTimer()
    {
        if (_directory.HasGracePeriods || !IsReady)
            SweepSoon();
        else if (!Timers.IsTimerActive(nameof(Sweep)))
            Timers.StartSingleTimer(nameof(Sweep), Sweep.Instance, RestingSweepInterval);
    }

    private void SweepSoon()
    {
        if (!_isSweepSoon)
            Timers.StartSingleTimer(nameof(Sweep), Sweep.Instance, SweepInterval);
        _isSweepSoon = true;
    }

    private void Load() =>
        _store.LoadAsync(_bucket).PipeTo(Self, Self, statuses => new Loaded(statuses), _ => new Loaded(null));

    private void Write(SetStatus command, StoredStatus status, StoreStatement statement) =>
        _writer
            .WriteAsync(new StatementWork(statement, CancellationToken.None))
            .PipeTo(Self, Sender, () => new Written(command, status), _ => new Written(command, null));

    /// <summary>
    /// Drops expired watchers, records the users who have gone offline, and bounds the cached statuses.
    /// </summary>
    private void RunSweep()
    {
        foreach (
            var expired in _watchers
                .Where(watcher => Now - watcher.Value.RenewedAt > WatcherTimeout)
                .Select(watcher => watcher.Key)
                .ToList()
        )
            _watchers.Remove(expired);
        if (!IsReady)
            return;
        var gone = _directory.Sweep(IsLive, Now);
        if (gone.Count == 0)
            return;
        _ = RecordSeen(gone.Where(user => !_directory.IsOnline(user)));
        NotifyWatchers(gone);
        if (_statuses.Count <= 2 * PresenceStore.UsersMax)
            return;
        var longestOffline = _statuses
            .Where(entry => !_directory.IsOnline(entry.Key))
            .OrderBy(entry => entry.Value.SeenUnixMs)
            .Take(_statuses.Count - PresenceStore.UsersMax)
            .Select(entry => entry.Key)
            .ToList();
        foreach (var user in longestOffline)
            _statuses.Remove(user);
    }

    /// <summary>The writes are not retried. If one fails, the last-seen time is kept only in this actor's memory.</summary>
    private Task RecordSeen(IEnumerable<string> users)
    {
        var now = _time.GetUtcNow().ToUnixTimeMilliseconds();
        List<Task> writes = [];
        foreach (var user in users)
        {
            var status = _statuses.GetValueOrDefault(user, StoredStatus.Default);
            if (_erasedOnline.Remove(user) || status.Show == Availability.Invisible)
                continue; // A last-seen time would reveal when the invisible user was connected.
            _statuses[user] = status with { SeenUnixMs = now };
            writes.Add(_writer.WriteAsync(new StatementWork(_store.SaveLastSeen(user, now), CancellationToken.None)));
        }
        return Task.WhenAll(writes);
    }

    /// <summary>
    /// Registers or renews the sender's watch, and sends it the presence of the users whom it did not watch before. If
    /// the watch does not have this bucket's run id, all watched users are sent.
    /// </summary>
    private void OnWatch(PresenceWatch watch)
    {
        if (watch.Users.Count == 0)
        {
            _watchers.Remove(Sender);
            return;
        }
        if (!IsReady)
            return; // Ignoring the watch is safe, because the watcher repeats it every 2 s.
        var known = _watchers.GetValueOrDefault(Sender);
        var users = watch.Users.ToHashSet(StringComparer.Ordinal);
        _watchers[Sender] = new Watcher(users, Now);
        var isKnown = watch.BucketRunId == _runId && known is not null;
        if (
            users.Where(user => !isKnown || !known!.Users.Contains(user)).Select(PresenceOf).ToList() is
            { Count: > 0 } presences
        )
            Sender.Tell(new PresenceUpdate(_bucket, _runId, presences));
    }

    /// <summary>Sends the current presence of users to the nodes that watch them.</summary>
    private void NotifyWatchers(IReadOnlyList<string> users)
    {
        if (users.Count == 0 || !IsReady)
            return;
        foreach (var (watcher, watched) in _watchers)
            if (users.Where(watched.Users.Contains).Select(PresenceOf).ToList() is { Count: > 0 } presences)
                watcher.Tell(new PresenceUpdate(_bucket, _runId, presences));
    }

    private void ReplyToWaiting()
    {
        while (IsReady && _waiting.TryDequeue(out var waiting))
            Reply(waiting.Lookup, waiting.ReplyTo);
    }

    private void Reply(PresenceLookup lookup, IActorRef sender) =>
        sender.Tell(new PresenceReply(lookup.Number, [.. lookup.Users.Select(PresenceOf)]));

    private PersonPresence PresenceOf(string user)
    {
        var status = _statuses.GetValueOrDefault(user, StoredStatus.Default);
        return _directory.IsOnline(user) && status.Show != Availability.Invisible
            ? new PersonPresence(user, true) { Show = status.Show, Text = status.Text }
            : new PersonPresence(user, false)
            {
                LastSeen = status.SeenUnixMs == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(status.SeenUnixMs),
            };
    }

    private bool IsLive(UniqueAddress node) =>
        _cluster.State.Members.Any(member =>
            member.UniqueAddress.Equals(node) && member.Status is not (MemberStatus.Down or MemberStatus.Removed)
        );

    private sealed record Watcher(HashSet<string> Users, TimeSpan RenewedAt);

    /// <param name="Statuses">The stored statuses; null if reading them failed.</param>
    private sealed record Loaded(IReadOnlyList<(string User, StoredStatus Status)>? Statuses)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression;

    /// <param name="Command">The command that caused the write.</param>
    /// <param name="Status">The status as it is now stored; null if the write failed.</param>
    private sealed record Written(SetStatus Command, StoredStatus? Status)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression;

    private sealed class Reload : INoSerializationVerificationNeeded
    {
        public static readonly Reload Instance = new();
    }

    private sealed class Sweep : INoSerializationVerificationNeeded
    {
        public static readonly Sweep Instance = new();
    }

    private sealed class StopWaiting : INoSerializationVerificationNeeded
    {
        public static readonly StopWaiting Instance = new();
    }
}
