using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Tells a connection how its user's list of rooms changes. Thread-safe.</summary>
/// <remarks>A client answers the order <c>rooms</c> with a query, so read marks, which are frequent, cause that order rarely or never.</remarks>
internal sealed class SessionRoomList(GatewaySession session)
{
    /// <summary>With more entries to read from the database, the whole list is cheaper.</summary>
    private const int OutdatedMax = 32;

    private const int CountedItemsMax = 200;
    private const long Never = long.MaxValue;

    /// <summary>A node of an older release sends the same notice for a read mark as for any other change.</summary>
    private static readonly TimeSpan s_orderEveryInAnUpdate = TimeSpan.FromSeconds(1);

    private readonly OwnNotices _ownNotices = new();

    /// <summary>The rooms whose entries wait for the database; null while none is being read. Under the session's lock.</summary>
    private List<string>? _outdated;
    private long _orderDueAt = Never; // In ticks, since a TimeSpan cannot be read atomically.
    private TimeSpan _delayedOrderAt = -ReadNews.OrderEvery;

    /// <summary>The client has asked for the frame <c>read</c>. Set before the welcome.</summary>
    public bool WantsReads { get; set; }

    /// <summary>An entry was added or removed.</summary>
    public void Changed()
    {
        if (!session.SignIn.IsWelcomed || _ownNotices.TryTake(session.Now))
            return;
        if (session.Gateway.Host.MemberWithout(ReadNews.Capability) is null)
            Order();
        else
            OrderAtMostEvery(s_orderEveryInAnUpdate);
    }

    /// <summary>A command of this connection is about to change the list, of which the client need not be told.</summary>
    public void ExpectOwnChange() => _ownNotices.Expect(session.Now);

    /// <summary>The command has not changed the list after all.</summary>
    public void CancelOwnChange()
    {
        if (_ownNotices.Cancel(session.Now))
            Order();
    }

    /// <summary>A read mark of the user is stored.</summary>
    public void Read(ReadMark mark)
    {
        if (!session.SignIn.IsWelcomed || mark.Origin == session)
            return;
        if (!WantsReads)
            OrderAtMostEvery(ReadNews.OrderEvery);
        else if (EntryFromMemory(mark) is { } entry)
            session.Writer.Send(ServerFrames.Read(entry, session.User));
        else
            ReadEntry(mark.Room);
    }

    /// <summary>Sends an order that was kept back, once it is due.</summary>
    public void Tick(TimeSpan now)
    {
        if (now.Ticks < Volatile.Read(ref _orderDueAt))
            return;
        lock (session.Lock)
        {
            if (now.Ticks < _orderDueAt)
                return;
            _delayedOrderAt = now;
            Order();
        }
    }

    private void Order()
    {
        lock (session.Lock)
        {
            Volatile.Write(ref _orderDueAt, Never);
            session.Writer.Send(ServerFrames.Rooms());
        }
    }

    private void OrderAtMostEvery(TimeSpan gap)
    {
        lock (session.Lock)
            Volatile.Write(ref _orderDueAt, Math.Min(_orderDueAt, (_delayedOrderAt + gap).Ticks));
        Tick(session.Now);
    }

    /// <summary>Null unless the connection streams the room, this node has all items after the mark, and none can be a mention.</summary>
    private OwnRoom? EntryFromMemory(ReadMark mark)
    {
        if (
            session.Subscriptions.Find(RoomFrames.AddressFor(session.User, mark.Room)) is not { } cursor
            || cursor.Key != mark.Room
        )
            return null;
        if (mark.Seq < cursor.Access.Since || session.Subscriptions.RelayOfMember(cursor) is not { } relay)
            return null;
        List<RoomItem> items = [];
        if (!relay.TryRead(mark.Seq, items, CountedItemsMax, out var head) || head != mark.Seq + items.Count)
            return null;
        var unread = items
            .Select(item => item.Event)
            .OfType<SaidEvent>()
            .Where(said => UnreadCounts.Counts(said, session.User))
            .ToList();
        return unread.Exists(said => MentionParser.HasSign(said.Text))
            ? null
            : new OwnRoom(mark.Room, cursor.Access.Since, RoomRole.Member)
            {
                Read = mark.Seq,
                Head = head.Value,
                Unread = unread.Count,
            };
    }

    private void ReadEntry(string room)
    {
        lock (session.Lock)
        {
            if (_outdated is not null)
            {
                if (_outdated.Count == OutdatedMax)
                    OrderAtMostEvery(ReadNews.OrderEvery);
                else if (!_outdated.Contains(room))
                    _outdated.Add(room);
                return;
            }

            _outdated = [];
        }

        _ = ReadEntriesAsync(room);
    }

    private async Task ReadEntriesAsync(string? room)
    {
        for (; room is not null; room = NextOutdated())
        {
            try
            {
                var (page, rejection) = await session
                    .DispatchAsync(new OwnRoomsRequest { Only = room })
                    .ConfigureAwait(false);
                if (rejection is not null)
                    OrderAtMostEvery(ReadNews.OrderEvery);
                else if (page.Rooms is [{ Since: > 0 } entry])
                    session.Writer.Send(ServerFrames.Read(entry, session.User));
            }
            catch (Exception cause)
            {
                if (cause is not HostException)
                    session.Log.SessionFailed(cause, session.User);
                OrderAtMostEvery(ReadNews.OrderEvery);
            }
        }
    }

    private string? NextOutdated()
    {
        lock (session.Lock)
        {
            if (session.Writer.IsClosing || _outdated is not [var next, ..])
            {
                _outdated = null;
                return null;
            }

            _outdated.RemoveAt(0);
            return next;
        }
    }
}
