using System.Collections.Concurrent;
using System.Collections.Immutable;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Diagnosis;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Presence;
using ActorCluster.Search;

namespace ActorCluster.Gateway.Tests.Hosts;

/// <summary>One node of a <see cref="MemoryCluster"/>: all that the gateway needs of a node.</summary>
internal sealed class MemoryHost(string name, MemoryCluster cluster)
    : IChatHost,
        IRoomStore,
        IPresenceHost,
        IGatewayNode,
        IMessageSearch
{
    private readonly ConcurrentDictionary<string, string> _claims = [];

    public const string Secret = "a secret of the tests and long enough";

    public string Name => name;

    public MemoryCluster Cluster => cluster;

    public AheadTime Time { get; } = new();

    public bool HasRooms { get; init; } = true;

    public bool HasPresence { get; init; } = true;

    /// <summary>So many subscriptions get lost on their way.</summary>
    public int FollowsToLose { get; set; }

    public IReadOnlyDictionary<string, string> RenamedRooms => cluster.FormerNames;

    public HostState State =>
        !Readiness.IsReady ? HostState.NotServing
        : cluster.IsStoreAway ? HostState.StoreUnavailable
        : HostState.Serving;

    public ImmutableArray<ChatNode> Nodes => cluster.Nodes;

    public Bots Bots { get; } = new();

    public Task<IReadOnlyList<OwnRoom>?> WithLastMessagesAsync(IReadOnlyList<OwnRoom> entries) =>
        throw new NotSupportedException();

    public Task<IReadOnlyList<ReadReceipt>?> ReceiptsAsync(string room) => throw new NotSupportedException();

    public Task<IReadOnlyList<MessageThread>?> ThreadsAsync(string room, IReadOnlyList<long> seqs, long last) =>
        throw new NotSupportedException();

    public Task<bool> SetNotifyAsync(
        string room,
        string user,
        NotifyLevel? level,
        long? mutedUntilUnixMs,
        CommandId id
    ) => throw new NotSupportedException();

    public Task<bool> SetDirectoryNamesAsync(IReadOnlyDictionary<string, string> names, Action<string> onLeftOut) =>
        Task.FromResult(true);

    public bool IsStranded { get; set; }

    public bool IsBackEnd { get; set; }

    public bool IsDraining { get; set; }

    public Affinity Affinity { get; set; }

    public ImmutableArray<string> HostOrder { get; set; } = [];

    public ImmutableArray<string> Origins { get; set; } = [];

    public ImmutableArray<string> PageUrls { get; set; } = [];

    public ImmutableArray<string> Secrets { get; } = [Secret];

    public int ConnectionsMax { get; set; } = 10_000;

    public int UserConnections { get; init; }

    public int UserOpenMessages { get; init; }

    public long BufferedBytesMax { get; init; } = 128 << 20;

    public int UserMessages { get; init; }

    public int RoomMessages { get; init; }

    public NodeReadiness Readiness { get; set; } = new(true, "ready");

    public NodeReadiness Health => Readiness;

    public ClusterStatus Status() =>
        new(
            name,
            7,
            "serving",
            "memory",
            null,
            3,
            [new MemberStatusLine(name, 7, "up", true, "127.0.0.1:4100", cluster.Nodes[0].Url, "")],
            [new ShardStatusLine("room", name, 256)],
            [],
            [],
            [],
            null,
            0,
            [],
            [],
            new SettingsStatus(1, [])
        );

    public Task<RoomReply> ExecuteAsync(string room, RoomCommand command, CommandId id, long after) =>
        FailureOf(HasRooms) is { } failure
            ? Task.FromException<RoomReply>(failure)
            : cluster.Room(room).Execute(command, id, after);

    public Task<MembershipStatus> MembershipAsync(string room, string user, bool withState = false) =>
        FailureOf(HasRooms) is { } failure
            ? Task.FromException<MembershipStatus>(failure)
            : Task.FromResult(cluster.Room(room).StandingOf(user, withState));

    public void Subscribe(string key, IEntityListener listener)
    {
        if (FollowsToLose > 0)
            FollowsToLose--;
        else if (!cluster.IsStoreAway)
            cluster.Room(key).Follow(listener);
    }

    public void Unsubscribe(string key, IEntityListener listener) => cluster.Room(key).Unfollow(listener);

    public Task<IReadOnlyList<RoomItem>?> ReadAsync(string room, long after, int limit) =>
        cluster.ReadAsync(room, after, limit);

    public Task<IReadOnlyList<RoomItem>?> MessagesAsync(string room, long after, long last, int limit, bool newest) =>
        throw new NotSupportedException("Tested on a real node.");

    public Task<IReadOnlyList<RoomItem>?> ReadCurrentAsync(string room, long after, int limit) =>
        ReadAsync(room, after, limit);

    public Task<IReadOnlyList<Draft>?> DraftAsync(string room, long seq, string user) =>
        throw new NotSupportedException("Tested on a real node.");

    public void AskForDraft(string room, long of) => throw new NotSupportedException("Tested on a real node.");

    public IRoomStore Store => this;

    public IPresenceHost Presence => this;

    public IMessageSearch Search => this;

    public Task<IReadOnlyList<OwnRoom>?> RoomsOfAsync(string user, ListPart part) =>
        Task.FromResult(cluster.IsStoreAway ? null : cluster.Lists.Of(user, room => cluster.Room(room).Journal));

    public Task<MessagePage> InRoomsOfAsync(
        string user,
        MessageQuery query,
        long before,
        int limit,
        RoomFilter? allowed
    ) =>
        Task.FromResult(
            new MessagePage([
                .. cluster
                    .Lists.Of(user, room => cluster.Room(room).Journal)
                    .SelectMany(own => Find(own.Room, query))
                    .Take(limit),
            ])
        );

    public Task<MessagePage> InRoomAsync(string room, MessageQuery query, long before, long from, int limit) =>
        Task.FromResult(
            new MessagePage([
                .. Find(room, query).Where(hit => hit.Item.Seq < before && hit.Item.Seq >= from).Take(limit),
            ])
        );

    public Task<IReadOnlyList<RoomMember>?> MembersAsync(string room, string behind, int limit, bool invited = false) =>
        Task.FromResult(cluster.IsStoreAway ? null : cluster.Lists.In(room, behind, limit));

    public Task<IReadOnlyList<string>?> BlockedByAsync(string user, string other = "") =>
        Task.FromResult<IReadOnlyList<string>?>([]);

    public Task<IReadOnlyList<string>?> BlockersOfAsync(string user) => Task.FromResult<IReadOnlyList<string>?>([]);

    public Task<IReadOnlyList<string>?> RoommatesAsync(string user, IReadOnlyCollection<string> others) =>
        Task.FromResult<IReadOnlyList<string>?>([]);

    public Task<IReadOnlyList<string>?> BearersOfNameAsync(string name) => Task.FromResult<IReadOnlyList<string>?>([]);

    public Task<IReadOnlyList<string>?> BannedAsync(string room) => Task.FromResult<IReadOnlyList<string>?>([]);

    public Task<IReadOnlyList<string>?> UserIdSourceAsync(string claim) =>
        Task.FromResult<IReadOnlyList<string>?>([claim]);

    public Task<IReadOnlyList<string>?> ClaimsAsync(string user) =>
        Task.FromResult<IReadOnlyList<string>?>(_claims.TryGetValue(user, out var data) ? [data] : []);

    public Task<bool> SetClaimsAsync(string user, string data)
    {
        _claims[user] = data;
        return Task.FromResult(true);
    }

    public Task<IReadOnlyList<string>?> BlockedInvitationAsync(string user, string room) =>
        Task.FromResult<IReadOnlyList<string>?>([]);

    public Task<IReadOnlyList<string>?> InvitersAsync(string user, string room) =>
        Task.FromResult<IReadOnlyList<string>?>([]);

    public Task<bool> HideOrShowAsync(string room, RoomCommand command, Task<RoomReply> answer) =>
        Task.FromResult(true);

    public void NotifyRoomsChanged(string user) => cluster.Lists.Notice(user);

    public Task<MentionPage> MentionsOfAsync(string user, long before, int limit, RoomFilter? allowed) =>
        throw new NotSupportedException("Tested on a real node.");

    public Task<IReadOnlyList<RoomInfo>?> ListPublicAsync(
        string after,
        int limit,
        Func<RoomInfo, bool>? isWanted = null
    ) => throw new NotSupportedException("Tested on a real node.");

    public Task<IReadOnlyList<RoomInfo>?> DescribeAsync(string room) =>
        throw new NotSupportedException("Tested on a real node.");

    public Task<IReadOnlyList<RoomInfo>?> ListAsync(string after, int limit) =>
        throw new NotSupportedException("Tested on a real node.");

    public Task<IReadOnlyList<(string Former, string User)>?> SuccessorsAsync(IReadOnlyCollection<string> ids) =>
        Task.FromResult<IReadOnlyList<(string, string)>?>([]);

    public Task<IReadOnlyList<(string User, string Name)>?> DisplayNamesAsync(IReadOnlyCollection<string> users) =>
        throw new NotSupportedException("Tested on a real node.");

    public Task<bool> SetDisplayNameAsync(string user, string name) =>
        throw new NotSupportedException("Tested on a real node.");

    public Task<bool> MarkReadAsync(ReadPositionUpdate mark)
    {
        if (!cluster.IsStoreAway)
            cluster.Lists.Read(mark);
        return Task.FromResult(!cluster.IsStoreAway);
    }

    public void NotifyTyping(string room, string user) => cluster.Room(room).Type(user);

    public event Action<string>? RoomsChanged
    {
        add => cluster.Lists.Changed += value;
        remove => cluster.Lists.Changed -= value;
    }

    public event Action<ReadPositionUpdate>? MarkedRead
    {
        add => cluster.Lists.MarkedRead += value;
        remove => cluster.Lists.MarkedRead -= value;
    }

    public event Action<string>? UserErased;

    public void Erased(string user) => UserErased?.Invoke(user);

    public event Action? CommitsLost
    {
        add => cluster.WentBack += value;
        remove => cluster.WentBack -= value;
    }

    public void Connected(string user) => Count(user, +1);

    public void Disconnected(string user) => Count(user, -1);

    public Task<IReadOnlyList<PersonPresence>> PresenceOfAsync(IReadOnlyCollection<string> users) =>
        FailureOf(HasPresence) is { } failure
            ? Task.FromException<IReadOnlyList<PersonPresence>>(failure)
            : Task.FromResult<IReadOnlyList<PersonPresence>>([
                .. users.Distinct().Order(StringComparer.Ordinal).Select(cluster.PresenceOf),
            ]);

    public Task<bool> SetPresenceAsync(string user, Availability show, string text, CommandId id, StatusParts keeps)
    {
        cluster.Said[user] = (show, text);
        cluster.TellWatchers(user);
        return Task.FromResult(true);
    }

    public void Watch(IPresenceListener listener, IReadOnlyList<string> users)
    {
        cluster.Watchers[listener] = users;
        if (users.Count > 0)
            listener.PresenceChanged([.. users.Select(cluster.PresenceOf)]);
    }

    private IEnumerable<SearchHit> Find(string room, MessageQuery query) =>
        cluster.Room(room).Journal.Where(query.Matches).Reverse().Select(item => new SearchHit(room, item));

    private void Count(string user, int change)
    {
        cluster.Connections.AddOrUpdate((name, user), Math.Max(change, 0), (_, count) => count + change);
        cluster.TellWatchers(user);
    }

    private CallFailedException? FailureOf(bool isHosted) =>
        !isHosted ? new CallFailedException(CallFailure.NotHosted, "This program hosts no such thing.")
        : cluster.IsStoreAway
            ? new CallFailedException(CallFailure.StoreUnavailable, "The store is out of reach; send again later.")
        : null;
}
