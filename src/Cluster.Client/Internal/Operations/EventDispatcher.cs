namespace ActorCluster.Client;

/// <summary>
/// Holds the application's event handlers, and passes the session's notifications to them. The driver calls it on the
/// receive loop, outside its lock. Exceptions from handlers propagate to the driver, which then ends the client.
/// <see cref="ClusterClient"/> documents each event.
/// </summary>
/// <param name="getConference">Returns the conference of a name. A conference raises its own events.</param>
/// <param name="onConnected">Called with the node's name after each connect, before the application's handlers.</param>
internal sealed class EventDispatcher(Func<string, ClientConference> getConference, Action<string> onConnected)
{
    public event Action<RoomItems>? ItemsReceived;
    public event Action<RoomSkipped>? ItemsSkipped;
    public event Action<RoomRewound>? Rewound;
    public event Action<IReadOnlyList<string>>? ProfilesChanged;
    public event Action<MessageGrowth>? MessageGrew;
    public event Action<RoomTyping>? Typing;
    public event Action<MemberReceipt>? ReceiptReceived;
    public event Action? RoomsChanged;
    public event Action<ReadPosition>? ReadElsewhere;
    public event Action<IReadOnlyList<PersonStatus>>? PeopleChanged;
    public event Action<RoomEnded>? RoomEnded;
    public event Action<ConnectionChange>? ConnectionChanged;

    public void RaiseConnectionChanged(ConnectionChange change)
    {
        if (change is ConnectionChange.Connected(var node, _))
            onConnected(node);
        ConnectionChanged?.Invoke(change);
    }

    /// <summary>
    /// Passes a notification about a room, a user or an entity to its handlers. Ignores other effects.
    /// </summary>
    public void Dispatch(ClientEffect effect)
    {
        switch (effect)
        {
            case ClientEffect.Deliver(var items):
                RaiseItemsReceived(items);
                break;
            case ClientEffect.Skip(var skipped):
                ItemsSkipped?.Invoke(skipped);
                break;
            case ClientEffect.Rewind(var rewound):
                Rewound?.Invoke(rewound);
                break;
            case ClientEffect.ProfilesChanged(var users):
                ProfilesChanged?.Invoke(users);
                break;
            case ClientEffect.Receipt(var receipt):
                ReceiptReceived?.Invoke(receipt);
                break;
            case ClientEffect.Typing(var typing):
                Typing?.Invoke(typing);
                break;
            case ClientEffect.MessageGrew(var growth):
                MessageGrew?.Invoke(growth);
                break;
            case ClientEffect.PresenceChanged(var statuses):
                PeopleChanged?.Invoke(statuses);
                break;
            case ClientEffect.ReadElsewhere(var position):
                ReadElsewhere?.Invoke(position);
                break;
            case ClientEffect.RoomsChanged:
                RoomsChanged?.Invoke();
                break;
            case ClientEffect.EndRoom(var ended):
                RaiseRoomEnded(ended);
                break;
            case ClientEffect.DeliverEvent(var subscription, var entityEvent):
                subscription.Deliver(entityEvent);
                break;
            case ClientEffect.RewindEntity(var subscription, var after):
                subscription.Rewind(after);
                break;
            case ClientEffect.EndEntity(var subscription, var code, var message):
                subscription.TrySetException(new CommandRefusedException(code, message));
                break;
        }
    }

    private void RaiseItemsReceived(RoomItems items)
    {
        if (RoomAddress.KindOf(items.Room) == RoomKind.Conference)
            getConference(RoomAddress.NameOf(items.Room)).Raise(items);
        else
            ItemsReceived?.Invoke(items);
    }

    private void RaiseRoomEnded(RoomEnded ended)
    {
        if (RoomAddress.KindOf(ended.Room) == RoomKind.Conference)
            getConference(RoomAddress.NameOf(ended.Room)).Raise(ended);
        else
            RoomEnded?.Invoke(ended);
    }
}
