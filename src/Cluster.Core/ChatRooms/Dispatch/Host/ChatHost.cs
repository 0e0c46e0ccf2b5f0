using System.Collections.Frozen;
using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Presence;
using ActorCluster.Search;
using Akka.Actor;

namespace ActorCluster.Commands;

/// <summary>
/// Gives requests and transports access to chat rooms, conferences and presence, which share one
/// <see cref="EntityHost"/>.
/// </summary>
internal sealed class ChatHost : IChatHost
{
    private readonly INodeView _node;
    private readonly RoomStore _store;
    private readonly EntityCalls _calls;
    private readonly ReadMarkWriter _readPositions;

    public ChatHost(INodeView node, EntityHost entities, RoomJournal journal)
    {
        _node = node;
        Entities = entities;
        _calls = Entities.Calls;
        Presence = new PresenceHost(Entities);
        Entities.OtherReceiver = Presence.TryReceive;
        _store = new RoomStore(node, journal, Presence.NotifyRoomsChanged);
        _readPositions = new ReadMarkWriter(_store.WriteAsync, TimeProvider.System);
        _readPositions.Committed += Presence.AnnounceRead;
        _readPositions.Committed += SendReceipts;
        Search = new MessageSearch(journal);
        Rooms = Entities.Regions.Add(
            ChatRoomRegion.Has,
            new EntityRegion("WithChatRooms()")
            {
                ShardOf = ChatRoomRegion.ShardOf,
                Describe = key => RoomKey.Describe(key),
            }
        );
        Conferences = Entities.Regions.Add(
            ConferenceKey.Is,
            new EntityRegion("WithConferences()") { Describe = key => RoomKey.Describe(key) }
        );
        ActorSetup = new RoomActorSetup(journal)
        {
            Entities = Entities.Setup,
            NotifyRoomsChanged = Presence.NotifyRoomsChanged,
        };
    }

    public event Action<string>? RoomsChanged
    {
        add => Presence.RoomsChanged += value;
        remove => Presence.RoomsChanged -= value;
    }

    public event Action<ReadPositionUpdate>? MarkedRead
    {
        add => Presence.MarkedRead += value;
        remove => Presence.MarkedRead -= value;
    }

    public event Action? CommitsLost
    {
        add => Entities.CommitsLost += value;
        remove => Entities.CommitsLost -= value;
    }

    public event Action<string>? UserErased;

    public EntityHost Entities { get; }

    /// <summary>The shard region of the chat rooms.</summary>
    public EntityRegion Rooms { get; }

    /// <summary>The shard region of the conferences.</summary>
    public EntityRegion Conferences { get; }

    public PresenceHost Presence { get; }

    public MessageSearch Search { get; }

    public Bots Bots => ActorSetup.Journal.Bots;

    public InboxOptions Inbox { get; init; } = new();

    public IAnswerJobs? AnswerJobs { get; set; }

    public List<object> Extensions { get; } = [];

    public IRoomStore Store => _store;

    /// <summary>The dependencies of the room actors that this node hosts.</summary>
    public RoomActorSetup ActorSetup { get; }

    public IReadOnlyDictionary<string, string> RenamedRooms { get; set; } = FrozenDictionary<string, string>.Empty;

    public HostState State => Entities.Regions.Inbox is null ? HostState.NotServing : _node.State;

    public ImmutableArray<ChatNode> Nodes => _node.Nodes;

    IPresenceHost IChatHost.Presence => Presence;

    IMessageSearch IChatHost.Search => Search;

    IReadOnlyList<object> IChatHost.Extensions => Extensions;

    /// <summary>
    /// Connects to the shard regions once the node is a cluster member. A region is null if this program does not host
    /// it.
    /// </summary>
    public void Start(ActorSystem system, IActorRef? rooms, IActorRef? presence, IActorRef? conferences = null)
    {
        Rooms.Connect(rooms);
        Conferences.Connect(conferences);
        Presence.Region.Connect(presence);
        Presence.Start(system);
        _store.System = system;
    }

    public bool TryAdmit() => _calls.TryAdmit();

    public Task<RoomReply> ExecuteAsync(string room, RoomCommand command, CommandId id, long after) =>
        _calls.CallAsync<RoomReply>(new RoomCall(room, _calls.NextNumber(), command, id, after));

    public Task<RoomReply> ExecuteForClientAsync(
        string room,
        RoomCommand command,
        CommandId id,
        long after,
        bool inline
    ) =>
        _calls.CallAsync<RoomReply>(
            new RoomCall(room, _calls.NextNumber(), command, id, after),
            isFromClient: true,
            inline
        );

    public Task<MembershipStatus> MembershipAsync(string room, string user, bool withState = false) =>
        withState ? RoomStates.ReadAsync(part => AskAsync(room, user, part)) : AskAsync(room, user, part: null);

    public Task<MembershipStatus> OwnStateAsync(string room, string user) =>
        AskAsync(room, user, new StatePart(IsOwn: true));

    public void Subscribe(string key, IEntityListener listener) => Entities.Subscribe(key, listener);

    public void Unsubscribe(string key, IEntityListener listener) => Entities.Unsubscribe(key, listener);

    /// <inheritdoc cref="EntityRegions.Tell(IEntityMessage)" />
    public void Tell(IEntityMessage message) => Entities.Regions.Tell(message);

    public void NotifyTyping(string room, string user) => Tell(new RoomTyping(room, user));

    public void AskForDraft(string room, long of) => Tell(new DraftWanted(room, of));

    public Task<bool> MarkReadAsync(ReadPositionUpdate mark) => _readPositions.WriteAsync(mark);

    /// <inheritdoc cref="ReadMarkWriter.FlushAsync" />
    public Task FlushReadMarksAsync() => _readPositions.FlushAsync();

    public void NotifyRoomsChanged(string user) => Presence.NotifyRoomsChanged(user);

    /// <summary>Raises <see cref="UserErased"/>.</summary>
    public void RaiseUserErased(string user) => UserErased?.Invoke(user);

    public void Stop() => _store.System = null;

    private Task<MembershipStatus> AskAsync(string room, string user, StatePart? part) =>
        _calls.AskAsync<MembershipStatus>(
            new RoomQuery(room, _calls.NextNumber(), user, part is not null) { Part = part ?? default }
        );

    private void SendReceipts(IReadOnlyList<ReadPositionUpdate> positions)
    {
        if (!Inbox.Receipts)
            return;
        foreach (var position in positions.Where(position => ChatRoomRegion.Has(position.Room)))
            Tell(new RoomReceipt(position.Room, position.User, position.Seq));
    }
}
