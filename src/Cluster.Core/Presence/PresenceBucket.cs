using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorCluster.Presence;

/// <summary>Presence of one bucket of users: who is connected, as the nodes say that hold the connections, and what they say of themselves.</summary>
/// <remarks>One that begins anew asks each node first and answers nobody before: else all its users would seem gone for a moment.</remarks>
internal sealed class PresenceBucket : UntypedActor, IWithTimers
{
    private const int WaitingMax = 4_096;
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LoadAgainAfter = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan WatcherPatience = TimeSpan.FromSeconds(10);

    private readonly string _bucket;
    private readonly PresenceStore _store;
    private readonly TimeProvider _time;
    private readonly Func<Member, bool> _mayHoldUsers;
    private readonly long _life = Random.Shared.NextInt64(1, long.MaxValue);
    private readonly PresenceDirectory _directory = new();
    private readonly Dictionary<string, PresenceSaid> _said = new(StringComparer.Ordinal);
    private readonly Dictionary<IActorRef, Watcher> _watchers = [];
    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly JournalStore _writer = JournalStore.Of(Context.System);
    private readonly HashSet<UniqueAddress> _unheard = [];

    /// <summary>Users who were erased while they counted as connected. The end of that stay is not recorded.</summary>
    private readonly HashSet<string> _erasedOnline = new(StringComparer.Ordinal);
    private bool _isLoaded;
    private readonly Queue<(PresenceQuestion Question, IActorRef Asker)> _waiting = new();

    /// <param name="bucket">Its name.</param>
    /// <param name="store">Keeps what users say of themselves.</param>
    /// <param name="time">For timeouts and for when a user was last seen.</param>
    /// <param name="mayHoldUsers">Which members are asked. Others of the application's cluster could not read the question.</param>
    public PresenceBucket(string bucket, PresenceStore store, TimeProvider time, Func<Member, bool> mayHoldUsers)
    {
        _bucket = bucket;
        _store = store;
        _time = time;
        _mayHoldUsers = mayHoldUsers;
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private TimeSpan Now => _time.GetElapsedTime(0);

    /// <summary>All that is to be known was heard and read. Before, somebody would seem gone, or show himself although he wants to be invisible.</summary>
    private bool IsSure => _isLoaded && _unheard.Count == 0;

    protected override void PreStart()
    {
        foreach (
            var member in _cluster.State.Members.Where(m =>
                m.Status is MemberStatus.Up or MemberStatus.Leaving && !_cluster.State.Unreachable.Contains(m)
            )
        )
        {
            if (!_mayHoldUsers(member))
                continue;
            _unheard.Add(member.UniqueAddress);
            Context.ActorSelection(PresenceRegion.HolderOn(member.Address)).Tell(new PresenceRequest(_bucket));
        }
        Load();
        Timers.StartSingleTimer(nameof(Enough), Enough.Instance, Patience);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case PresenceAnnouncement announced:
                Tell(_directory.Announced(announced.Node, announced.Version, announced.Users, Now));
                if (_unheard.Remove(announced.Node))
                    AnswerWaiting();
                KeepLooking();
                break;
            case PresenceQuestion question when IsSure:
                Answer(question, Sender);
                break;
            case PresenceQuestion question when _waiting.Count < WaitingMax: // Else it is asked again.
                _waiting.Enqueue((question, Sender));
                break;
            case PresenceWord { Erases: true } word:
                if (_directory.IsOnline(word.User))
                    _erasedOnline.Add(word.User);
                Write(word, PresenceSaid.Nothing, _store.Delete(word.User));
                break;
            case PresenceWord word:
                var before = _said.GetValueOrDefault(word.User, PresenceSaid.Nothing);
                var said = before with { Show = word.Show, Text = word.Text };
                if (word.Show == Availability.Invisible && before.Show != Availability.Invisible)
                    said = said with { SeenUnixMs = _time.GetUtcNow().ToUnixTimeMilliseconds() }; // As if he had gone now.
                Write(word, said, _store.Save(word.User, said));
                break;
            case Written { Said: { } written } word:
                _said[word.Word.User] = written;
                Sender.Tell(new PresenceAnswer(word.Word.Number, []));
                Tell([word.Word.User]);
                break;
            case Written: // The store is away: the word is said again until it is back, or given up.
                break;
            case PresenceWatch watch:
                Take(watch);
                KeepLooking();
                break;
            case PresenceNotice notice:
                foreach (var node in _directory.NodesOf(notice.User))
                    Context.ActorSelection(PresenceRegion.HolderOn(node.Address)).Tell(notice);
                break;
            case Loaded { People: { } people }:
                foreach (var (user, kept) in people)
                    _said.TryAdd(user, kept);
                _isLoaded = true;
                AnswerWaiting();
                break;
            case Loaded:
                Timers.StartSingleTimer(nameof(Reload), Reload.Instance, LoadAgainAfter);
                break;
            case Reload:
                Load();
                break;
            case Look:
                SeeWhoIsGone();
                if (_watchers.Count == 0 && _directory.HasNobody)
                    Timers.Cancel(nameof(Look));
                break;
            case Enough:
                _unheard.Clear();
                AnswerWaiting();
                break;
            case StopBucket:
                Context.Stop(Self);
                break;
        }
    }

    private void KeepLooking()
    {
        if (!Timers.IsTimerActive(nameof(Look)))
            Timers.StartPeriodicTimer(nameof(Look), Look.Instance, LookEvery);
    }

    private void Load() =>
        _store.LoadAsync(_bucket).PipeTo(Self, Self, people => new Loaded(people), _ => new Loaded(null));

    private void Write(PresenceWord word, PresenceSaid said, StoreStatement statement) =>
        _writer
            .WriteAsync(new StatementWork(statement, CancellationToken.None))
            .PipeTo(Self, Sender, () => new Written(word, said), _ => new Written(word, null));

    private void SeeWhoIsGone()
    {
        foreach (var silent in _watchers.Where(w => Now - w.Value.At > WatcherPatience).Select(w => w.Key).ToList())
            _watchers.Remove(silent);
        if (!IsSure)
            return;
        var gone = _directory.Gone(IsLive, Now);
        if (gone.Count == 0)
            return;
        var now = _time.GetUtcNow().ToUnixTimeMilliseconds();
        foreach (var user in gone.Where(user => !_directory.IsOnline(user)))
        {
            if (_erasedOnline.Remove(user))
                continue;
            var said = _said.GetValueOrDefault(user, PresenceSaid.Nothing);
            if (said.Show == Availability.Invisible)
                continue; // It would tell when he was there.
            _said[user] = said with { SeenUnixMs = now };
            _ = _writer.WriteAsync(new StatementWork(_store.Seen(user, now), CancellationToken.None)); // While the store is away it is known here alone.
        }
        Tell(gone);
        if (_said.Count <= 2 * PresenceStore.PeopleMax)
            return;
        foreach (
            var user in _said
                .Where(s => !_directory.IsOnline(s.Key))
                .OrderBy(s => s.Value.SeenUnixMs)
                .Take(_said.Count - PresenceStore.PeopleMax)
                .Select(s => s.Key)
                .ToList()
        )
            _said.Remove(user);
    }

    private void Take(PresenceWatch watch)
    {
        if (watch.Users.Count == 0)
        {
            _watchers.Remove(Sender);
            return;
        }
        if (!IsSure)
            return; // It asks again.
        var known = _watchers.GetValueOrDefault(Sender);
        var users = watch.Users.ToHashSet(StringComparer.Ordinal);
        _watchers[Sender] = new Watcher(users, Now);
        var isKnown = watch.Life == _life && known is not null;
        if (users.Where(user => !isKnown || !known!.Users.Contains(user)).Select(Of).ToList() is { Count: > 0 } people)
            Sender.Tell(new PresenceNews(_bucket, _life, people));
    }

    /// <summary>Tells those who watch them.</summary>
    private void Tell(IReadOnlyList<string> users)
    {
        if (users.Count == 0 || !IsSure)
            return;
        foreach (var (watcher, watched) in _watchers)
            if (users.Where(watched.Users.Contains).Select(Of).ToList() is { Count: > 0 } people)
                watcher.Tell(new PresenceNews(_bucket, _life, people));
    }

    private void AnswerWaiting()
    {
        while (IsSure && _waiting.TryDequeue(out var waiting))
            Answer(waiting.Question, waiting.Asker);
    }

    private void Answer(PresenceQuestion question, IActorRef asker) =>
        asker.Tell(new PresenceAnswer(question.Number, [.. question.Users.Select(Of)]));

    private PersonPresence Of(string user)
    {
        var said = _said.GetValueOrDefault(user, PresenceSaid.Nothing);
        return _directory.IsOnline(user) && said.Show != Availability.Invisible
            ? new PersonPresence(user, true) { Show = said.Show, Text = said.Text }
            : new PersonPresence(user, false)
            {
                LastSeen = said.SeenUnixMs == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(said.SeenUnixMs),
            };
    }

    private bool IsLive(UniqueAddress node) =>
        _cluster.State.Members.Any(m =>
            m.UniqueAddress.Equals(node) && m.Status is not (MemberStatus.Down or MemberStatus.Removed)
        );

    private sealed record Watcher(HashSet<string> Users, TimeSpan At);

    /// <param name="People">Null: the store did not answer.</param>
    private sealed record Loaded(IReadOnlyList<(string User, PresenceSaid Said)>? People)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression;

    /// <param name="Word">What was said.</param>
    /// <param name="Said">As it is kept now; null: the store did not answer.</param>
    private sealed record Written(PresenceWord Word, PresenceSaid? Said)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression;

    private sealed class Reload : INoSerializationVerificationNeeded
    {
        public static readonly Reload Instance = new();
    }

    private sealed class Look : INoSerializationVerificationNeeded
    {
        public static readonly Look Instance = new();
    }

    private sealed class Enough : INoSerializationVerificationNeeded
    {
        public static readonly Enough Instance = new();
    }
}
