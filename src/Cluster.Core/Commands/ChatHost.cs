using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Data.Common;
using ActorCluster.Chat;
using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Search;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Commands;

/// <summary>Rooms, conferences and presence as this node reaches them: sends, repeats what is not answered, and hands on what it is told.</summary>
/// <remarks>It may be asked before its node is in: calls wait then, for as long as for any answer.</remarks>
internal sealed partial class ChatHost : IChatHost, IAsyncDisposable
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50);

    private readonly INodeView _node;
    private readonly RoomSettings _settings;
    private readonly RoomJournal _journal;
    private readonly CallTable _calls;
    private readonly BatchSender _post = new();
    private readonly LoadLimit _load = new();
    private readonly ShardRoutes _routes;
    private readonly EntitySubscriptions _subscriptions;
    private readonly PresenceHoldings _holdings = new();
    private readonly PresenceWatches _watches = new();
    private readonly CallOrder<(string User, string Room)> _hiding = new();
    private readonly ITimer _clock;
    private readonly Lock _reconnecting = new();
    private volatile Life? _life;

    public ChatHost(INodeView node, RoomSettings settings, RoomJournal journal, TimeProvider? roomClock = null)
    {
        (_node, _settings, _journal) = (node, settings, journal);
        _calls = new CallTable(settings.CallsPerRoomMax, settings.CallsMax);
        var outbox = new CallOutbox(Tell, (home, mail) => home.Actor.Tell(mail, _post.Self));
        _routes = new ShardRoutes(outbox, static room => ConferenceKey.Is(room) ? null : ChatRoomRegion.ShardOf(room));
        _subscriptions = new EntitySubscriptions(_routes, settings.PassivateAfter);
        _routes.Ahead = room => _subscriptions.TakeDue(room, NowMs);
        Owners = new RoomOwnerSetup(journal, new EventRetention(settings.JournalAge, settings.JournalRows))
        {
            Notice = Notice,
            Post = _post,
            Time = roomClock ?? TimeProvider.System,
        };
        Search = new MessageSearch(journal);
        _clock = TimeProvider.System.CreateTimer(_ => SendAgain(), null, Tick, Tick);
    }

    public IReadOnlyDictionary<string, string> FormerNames { get; set; } = FrozenDictionary<string, string>.Empty;

    public MessageSearch Search { get; }

    IMessageSearch IChatHost.Search => Search;

    /// <summary>For the actors of the rooms that this node hosts.</summary>
    public RoomOwnerSetup Owners { get; }

    public Meters? Meters { get; init; }

    /// <summary>Says so if no member can host a room, or presence for null; else null.</summary>
    public Func<string?, string?> WithoutHosts { get; set; } = static _ => null;

    public HostState State => _life is null ? HostState.NotServing : _node.State;

    public ImmutableArray<ChatNode> Nodes => _node.Nodes;

    private static long NowMs => (long)TimeProvider.System.GetElapsedTime(0).TotalMilliseconds;

    /// <summary>The node is in.</summary>
    /// <param name="system">Its system.</param>
    /// <param name="rooms">What <see cref="ChatRoomRegion"/> started; null: this program hosts no rooms.</param>
    /// <param name="presence">What <see cref="PresenceRegion"/> started, or null.</param>
    /// <param name="conferences">What <see cref="ConferenceRegion"/> started, or null.</param>
    public void Start(ActorSystem system, IActorRef? rooms, IActorRef? presence, IActorRef? conferences = null)
    {
        var actor = system.ActorOf(Props.Create(() => new ChatHostActor(this)), PresenceRegion.Holder);
        _post.Open(actor, Read);
        _life = new Life(system, actor, rooms, presence, conferences, Cluster.Get(system).SelfUniqueAddress) { RoomsEnded = EndOf(rooms) };
        SendAgain();
    }

    /// <summary>A region was started again.</summary>
    public void Reconnect(IActorRef? rooms, IActorRef? presence, IActorRef? conferences)
    {
        lock (_reconnecting)
        {
            if (_life is { } life) _life = life with { Rooms = rooms, Presence = presence, Conferences = conferences, RoomsEnded = EndOf(rooms) };
        }
    }

    public Task<RoomReply> ExecuteAsync(string room, RoomCommand command, CommandId id, long after) =>
        ExecuteAsync(new RoomCall(room, _calls.NextNumber(), command, id, after), ofAClient: false, inline: false);

    public Task<RoomReply> ExecuteForClientAsync(string room, RoomCommand command, CommandId id, long after, bool inline) =>
        ExecuteAsync(new RoomCall(room, _calls.NextNumber(), command, id, after), ofAClient: true, inline);

    public Task<RoomStanding> StandingAsync(string room, string user, bool withState = false)
    {
        var number = _calls.NextNumber();
        return Call(new PendingCall<RoomStanding>(number, room, new RoomQuestion(room, number, user, withState)) { GiveUpAtMs = GiveUpAtMs() });
    }

    public void Follow(string room, IEntityListener listener) => _subscriptions.Follow(room, listener, NowMs);

    /// <summary>Sends a room something that is not answered; it may get lost.</summary>
    public void Tell(IEntityMessage message)
    {
        if (_life is { } life) life.Region(message.Room)?.Tell(message, life.Actor);
    }

    public void Unfollow(string room, IEntityListener listener)
    {
        if (_subscriptions.Unfollow(room, listener, NowMs) is { } owner && _life is { } life) owner.Tell(new EntitySubscribe(room, Stop: true), life.Actor);
    }

    public Task<IReadOnlyList<RoomItem>?> ReadAsync(string room, long after, int limit) => ReadAsync(() => _journal.ReadAsync(room, after, limit));

    public Task<IReadOnlyList<OwnRoom>?> RoomsOfAsync(string user, long skip = 0) => ReadAsync(async () =>
    {
        var rooms = await _journal.Lists.OfAsync(user, skip).ConfigureAwait(false);
        rooms = await _journal.Unread.WithCountsAsync(user, rooms).ConfigureAwait(false);
        return await _journal.Mentions.WithCountsAsync(user, rooms).ConfigureAwait(false);
    });

    public Task<MentionPage> MentionsOfAsync(string user, long before, int limit, RoomFilter? allowed) => HostException.OfStoreAsync(async () =>
    {
        var readable = await _journal.Lists.ReadableAsync(user, allowed).ConfigureAwait(false);
        return await _journal.Mentions.ListAsync(user, readable, before, limit).ConfigureAwait(false);
    });

    public Task<IReadOnlyList<RoomMember>?> MembersAsync(string room, string behind, int limit, bool invited = false) =>
        ReadAsync(() => _journal.Lists.MembersAsync(room, behind, limit, invited));

    public Task<IReadOnlyList<string>?> BlockedByAsync(string user, string other = "") => ReadAsync(() => _journal.Conversations.BlockedByAsync(user, other));

    public Task<IReadOnlyList<string>?> BlockedInvitationAsync(string user, string room) =>
        ReadAsync(() => _journal.Lists.BlockedInvitations.OfAsync(user, room));

    public async Task<bool> HideOrShowAsync(string room, RoomCommand command, Task<RoomReply> answer)
    {
        using var turn = _hiding.Enter((command.User, room));
        await turn.Ready.ConfigureAwait(false);
        var reply = await answer.ConfigureAwait(false);
        if (reply.Refusal != RoomRefusal.None || reply.Members == 0) return true;
        if (command is LeaveCommand) return await WriteAsync(_journal.Conversations.Hide(room, command.User, reply.Head)).ConfigureAwait(false);

        // A join with an event may be a retry, and must not undo a later leave. An earlier one comes from the next owner of an erased id.
        var before = reply.Remark == ReplyRemark.AlreadyIn ? long.MaxValue : reply.Seq;
        if (before == 1) return true;

        // Pages join every room that they list, so most joins must not write.
        if (await ReadAsync(() => _journal.Conversations.HidersAsync(room, before)).ConfigureAwait(false) is not { } hiders) return false;
        if (!hiders.Contains(command.User)) return true;
        if (!await WriteAsync(_journal.Conversations.Show(room, command.User, before)).ConfigureAwait(false)) return false;
        Notice(command.User);
        return true;
    }

    public Task<IReadOnlyList<RoomInfo>?> DescribeAsync(string room) => ReadAsync(() => _journal.Catalog.FindAsync(room));

    public Task<IReadOnlyList<RoomInfo>?> ListAsync(string after, int limit) => ReadAsync(() => _journal.Catalog.ListAsync(after, limit));

    public Task<IReadOnlyList<RoomInfo>?> ListPublicAsync(string after, int limit) => ReadAsync(() => _journal.Catalog.ListPublicAsync(after, limit));

    public Task<IReadOnlyList<(string User, string Name)>?> DisplayNamesAsync(IReadOnlyCollection<string> users) =>
        ReadAsync(() => _journal.Names.OfAsync(users));

    public Task<bool> SetDisplayNameAsync(string user, string name) => WriteAsync(_journal.Names.Set(user, name));

    public Task<bool> ReadUpToAsync(string room, string user, long seq) => WriteAsync(_journal.Rows.Read(room, user, seq));

    public string? MemberWithout(string capability) => _node.MemberWithout(capability);

    public void Type(string room, string user) => Tell(new RoomTyping(room, user));

    public event Action<string>? RoomsChanged;

    public event Action? WentBack;

    public event Action<string>? UserErased;

    public long OldestUnixMs => new DateTimeOffset(_journal.OldestTicks(), TimeSpan.Zero).ToUnixTimeMilliseconds();

    /// <summary>Rooms first, so that whoever reads again finds none that remembers too much.</summary>
    public void StoreWentBack()
    {
        _journal.WentBack();
        WentBack?.Invoke();
    }

    public void Notice(string user)
    {
        if (_life is { Presence: { } presence } life) presence.Tell(new PresenceNotice(PresenceRegion.BucketOf(user), user), life.Actor);
    }

    public void Connected(string user) => _holdings.Change(user, +1);

    public void Disconnected(string user) => _holdings.Change(user, -1);

    public async Task<IReadOnlyList<PersonPresence>> PresenceOfAsync(IReadOnlyCollection<string> users)
    {
        if (users.Count == 1) return await AskAsync(PresenceRegion.BucketOf(users.First()), users).ConfigureAwait(false);
        var asked = users.Distinct(StringComparer.Ordinal).GroupBy(PresenceRegion.BucketOf, AskAsync);
        return [.. (await Task.WhenAll(asked).ConfigureAwait(false)).SelectMany(people => people).OrderBy(p => p.User, StringComparer.Ordinal)];

        Task<IReadOnlyList<PersonPresence>> AskAsync(string bucket, IEnumerable<string> some)
        {
            var number = _calls.NextNumber();
            return Call(new PendingCall<IReadOnlyList<PersonPresence>>(number, bucket, new PresenceQuestion(bucket, number, [.. some])) { GiveUpAtMs = GiveUpAtMs() });
        }
    }

    public Task<bool> SetPresenceAsync(string user, Availability show, string text) =>
        SendAsync(new PresenceWord(PresenceRegion.BucketOf(user), _calls.NextNumber(), user, show, text));

    /// <summary>Deletes a user's status, and the time when they were seen last.</summary>
    /// <exception cref="HostException">There was no answer.</exception>
    public Task ErasePresenceAsync(string user) =>
        SendAsync(new PresenceWord(PresenceRegion.BucketOf(user), _calls.NextNumber(), user, Availability.Available, "") { Erases = true });

    public void Watch(IPresenceListener listener, IReadOnlyList<string> users) => _watches.Set(listener, users);

    public async ValueTask DisposeAsync()
    {
        lock (_reconnecting) _life = null;
        await _clock.DisposeAsync().ConfigureAwait(false);
        foreach (var call in _calls.Close()) call.Fail(HostFailure.Unavailable, "This node is stopping; the call may have taken effect.");
    }

    internal void Answered(PresenceAnswer answer) => _calls.Remove(answer.Number)?.Answer(answer.People);

    internal void Answered(PresenceNews news) => _watches.News(news);

    /// <summary>Whom this node holds of a bucket that asks; null while it is not in.</summary>
    internal PresenceAnnouncement? Held(PresenceRequest request) => _life is { } life ? _holdings.Answer(request.Bucket, life.Self) : null;

    internal void Noticed(string user) => RoomsChanged?.Invoke(user);

    internal void Erased(string user) => UserErased?.Invoke(user);

    private async Task<bool> SendAsync(PresenceWord word)
    {
        await Call(new PendingCall<IReadOnlyList<PersonPresence>>(word.Number, word.Bucket, word) { GiveUpAtMs = GiveUpAtMs() })
            .ConfigureAwait(false);
        return true;
    }

    private async Task<bool> WriteAsync(StoreStatement statement)
    {
        if (_life is not { } life) return false;
        try
        {
            await JournalStore.Of(life.System).WriteAsync(new StatementWork(statement, CancellationToken.None)).ConfigureAwait(false);
            return true;
        }
        catch (Exception e) when (IsOfTheStore(e))
        {
            ThrowIfPermanent(e);
            return false;
        }
    }

    private async Task<IReadOnlyList<T>?> ReadAsync<T>(Func<Task<List<T>>> read)
    {
        try
        {
            return await read().ConfigureAwait(false);
        }
        catch (Exception e) when (IsOfTheStore(e))
        {
            if (_node.NotStarted is { } advice) throw new HostException(HostFailure.NotStarted, advice);
            ThrowIfPermanent(e);
            return null;
        }
    }

    /// <exception cref="HostException">Asking again would not help.</exception>
    private static void ThrowIfPermanent(Exception cause)
    {
        if (HostException.OfStore(cause) is { IsRetryable: false } final) throw final;
    }

    private static bool IsOfTheStore(Exception cause) => cause is DbException or TimeoutException or IOException;

    private static Task EndOf(IActorRef? region) => region?.WatchAsync() ?? Task.CompletedTask;

    private sealed record Life(ActorSystem System, IActorRef Actor, IActorRef? Rooms, IActorRef? Presence, IActorRef? Conferences, UniqueAddress Self)
    {
        /// <summary>The region of a node that leaves ends before the node does.</summary>
        public required Task RoomsEnded { get; init; }

        public IActorRef? For(PendingCall call) => call.Message is IEntityMessage message ? Region(message.Room) : Presence;

        public IActorRef? Region(string room) => ConferenceKey.Is(room) ? Conferences : Rooms;
    }
}
