using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Presence;

/// <inheritdoc cref="IPresenceHost" />
internal sealed class PresenceHost : IPresenceHost
{
    private readonly EntityHost _entities;
    private readonly LocalConnections _connections = new();
    private readonly PresenceWatches _watches = new();
    private readonly PresenceBatches _batches;
    private volatile ActorSystem? _system;
    private volatile UniqueAddress? _self;

    public PresenceHost(EntityHost entities)
    {
        _entities = entities;
        _batches = new PresenceBatches(Tell, TellNode);
        entities.Ticked += Announce;
    }

    /// <inheritdoc cref="IRoomHost.RoomsChanged" />
    public event Action<string>? RoomsChanged;

    /// <inheritdoc cref="IRoomHost.MarkedRead" />
    public event Action<ReadPositionUpdate>? MarkedRead;

    /// <summary>
    /// Returns the addresses of the nodes that are notified of read positions and changed room lists.
    /// </summary>
    public Func<IReadOnlyList<string>> OtherNodes { get; set; } = static () => [];

    /// <summary>
    /// Returns the addresses of the other members to which it may send a <see cref="PresenceBatch"/>.
    /// </summary>
    public Func<IReadOnlyList<string>> BatchRecipients { get; set; } = static () => [];

    /// <summary>The presence shard region. The argument names the call that enables it, for error messages.</summary>
    public EntityRegion Region { get; } = new("WithPresence()") { Describe = _ => "presence" };

    /// <summary>Starts presence once the node is a cluster member.</summary>
    public void Start(ActorSystem system)
    {
        _system = system;
        _self = Cluster.Get(system).SelfUniqueAddress;
    }

    /// <summary>
    /// Notifies all nodes, and through them the users' connections, of read positions that this node has stored.
    /// </summary>
    public void AnnounceRead(IReadOnlyList<ReadPositionUpdate> positions)
    {
        // Sending to every node takes fewer messages than routing through each user's presence bucket.
        if (OtherNodes() is { Count: > 0 } nodes)
        {
            foreach (var update in ReadPositionsUpdate.Split(positions))
            {
                foreach (var node in nodes)
                    TellNode(node, update);
            }
        }

        foreach (var position in positions)
            MarkedRead?.Invoke(position);
    }

    /// <summary>Notifies all nodes that a user's room list has changed. Delivery is not guaranteed.</summary>
    /// <remarks>The user's bucket would miss a new connection, and all connections while it moves.</remarks>
    public void NotifyRoomsChanged(string user)
    {
        var notice = new RoomsChangedNotice(PresenceRegion.BucketOf(user), user);
        foreach (var node in OtherNodes())
            TellNode(node, notice);
        RoomsChanged?.Invoke(user);
    }

    public void Connected(string user) => Change(user, +1);

    public void Disconnected(string user) => Change(user, -1);

    public async Task<IReadOnlyList<PersonPresence>> PresenceOfAsync(IReadOnlyCollection<string> users)
    {
        if (users.Count == 1)
            return await AskAsync(PresenceRegion.BucketOf(users.First()), users).ConfigureAwait(false);
        var lookups = users.Distinct(StringComparer.Ordinal).GroupBy(PresenceRegion.BucketOf, AskAsync);
        var replies = await Task.WhenAll(lookups).ConfigureAwait(false);
        return
        [
            .. replies.SelectMany(presences => presences).OrderBy(presence => presence.User, StringComparer.Ordinal),
        ];
    }

    public async Task<bool> SetPresenceAsync(
        string user,
        Availability show,
        string text,
        CommandId id,
        StatusParts keeps
    )
    {
        await SendAsync(CreateSetStatus(user, show, text) with { Id = id, Keeps = keeps }).ConfigureAwait(false);
        return true;
    }

    /// <summary>Deletes a user's status and last-seen time.</summary>
    /// <exception cref="CallFailedException">No reply arrived in time.</exception>
    public Task EraseAsync(string user) =>
        SendAsync(CreateSetStatus(user, Availability.Available, "") with { Erases = true });

    public void Watch(IPresenceListener listener, IReadOnlyList<string> users)
    {
        _watches.Set(listener, users);
        _entities.Wake();
    }

    /// <summary>Handles a message from this node's inbox. Returns false if it is not a presence message.</summary>
    public bool TryReceive(object message, IActorRef sender)
    {
        switch (message)
        {
            case RoomsChangedNotice notice:
                RoomsChanged?.Invoke(notice.User);
                return true;
            case ReadPositionsUpdate read:
                foreach (var position in read.Positions)
                    MarkedRead?.Invoke(position);
                return true;
            case PresenceReply reply:
                _entities.Calls.OnReply(reply.Number, reply.Presences);
                return true;
            case PresenceUpdate update:
                _batches.HeardFrom(update.Bucket, sender.Path.Address.ToString());
                _watches.Apply(update);
                return true;
            case PresenceBatch batch:
                foreach (var one in batch.Messages)
                    Region.Actor?.Tell(one, sender);
                return true;
            case AnnouncementRequest request:
                _batches.HeardFrom(request.Bucket, sender.Path.Address.ToString());
                if (_entities.Regions.Inbox is not null)
                    sender.Tell(_connections.AnnouncementFor(request.Bucket, _self!));
                return true;
            default:
                return false;
        }
    }

    private void Change(string user, int delta)
    {
        _connections.Change(user, delta);
        _entities.Wake();
    }

    private SetStatus CreateSetStatus(string user, Availability show, string text) =>
        new(PresenceRegion.BucketOf(user), _entities.Calls.NextNumber(), user, show, text);

    private Task<IReadOnlyList<PersonPresence>> SendAsync(SetStatus command) =>
        _entities.Calls.AskAsync<IReadOnlyList<PersonPresence>>(Region, command.Bucket, command.Number, command);

    private Task<IReadOnlyList<PersonPresence>> AskAsync(string bucket, IEnumerable<string> users)
    {
        if (_self is { } self)
            _connections.AnnounceBeforeLookup(bucket, self, Tell);
        var number = _entities.Calls.NextNumber();
        return _entities.Calls.AskAsync<IReadOnlyList<PersonPresence>>(
            Region,
            bucket,
            number,
            new PresenceLookup(bucket, number, [.. users])
        );
    }

    private void Announce(long nowMs)
    {
        var now = TimeSpan.FromMilliseconds(nowMs);
        if (Region.Actor is null)
            return;
        List<IUserListMessage> due = [.. _connections.DueAnnouncements(_self!, now), .. _watches.DueWatches(now)];
        if (due.Count > 0)
            _batches.Send(due, BatchRecipients());
    }

    private void TellNode(string address, object message)
    {
        if (_entities.Regions.Inbox is { } inbox)
            _system?.ActorSelection(PresenceRegion.InboxPath(address)).Tell(message, inbox);
    }

    private void Tell(object message) => _entities.Regions.Tell(Region, message);
}
