using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Presence;

namespace ActorCluster.Gateway;

/// <summary>Notifies a connection of changes to its user's room list. Thread-safe.</summary>
/// <remarks>
/// The <c>rooms</c> frame makes the client reload the whole list, and read positions change too often to send that
/// frame each time. So when a read position changes, a client that has asked for <c>read</c> frames gets a <c>read</c>
/// frame with only the changed entry. Other clients get a rate-limited <c>rooms</c> frame.
/// </remarks>
internal sealed class SessionRoomList(GatewaySession session)
{
    /// <summary>
    /// The maximum number of entries to read from the database one by one. Beyond that, reloading the whole list is
    /// cheaper.
    /// </summary>
    private const int OutdatedMax = 32;

    /// <summary>
    /// The maximum number of cached items that are examined to count unread messages. With more, the entry is read from
    /// the database.
    /// </summary>
    private const int CountedItemsMax = 200;
    private const long Never = long.MaxValue;

    private readonly ExpectedNotifications _expectedNotifications = new();

    /// <summary>
    /// The rooms whose entries are waiting to be read from the database; null while none is being read. Guarded by the
    /// session's lock.
    /// </summary>
    private List<string>? _outdated;
    private long _reloadDueAt = Never; // In ticks, since a TimeSpan cannot be read atomically.
    private TimeSpan _lastDelayedReloadAt = -ReadPositionsUpdate.ListReloadInterval;

    /// <summary>True if the client has asked for <c>read</c> frames. It is set before the welcome is sent.</summary>
    public bool WantsReads { get; set; }

    /// <summary>Handles the notification that an entry was added to or removed from the list.</summary>
    public void OnListChanged()
    {
        if (session.SignIn.IsWelcomed && !_expectedNotifications.TryTake(session.Now))
            RequestReload();
    }

    /// <summary>
    /// Records that a command of this connection is about to change the list, so the client needs no notification of
    /// that change.
    /// </summary>
    public void ExpectOwnChange() => _expectedNotifications.Expect(session.Now);

    /// <summary>Reverts <see cref="ExpectOwnChange"/> for a command that did not change the list.</summary>
    public void CancelOwnChange()
    {
        if (_expectedNotifications.Cancel(session.Now))
            RequestReload();
    }

    /// <summary>Handles the notification that one of the user's read positions was stored.</summary>
    public void OnReadPositionChanged(ReadPositionUpdate position)
    {
        if (!session.SignIn.IsWelcomed || position.Origin == session)
            return;
        if (!WantsReads)
            RequestReloadSoon();
        else if (EntryFromMemory(position) is { } entry)
            session.Writer.Send(ServerFrames.Read(entry, session.User));
        else
            ReadEntry(position.Room);
    }

    /// <summary>Sends a <c>rooms</c> frame at the given time, unless one is sent earlier.</summary>
    public void RequestReloadBy(TimeSpan dueAt)
    {
        lock (session.Lock)
            Volatile.Write(ref _reloadDueAt, Math.Min(_reloadDueAt, dueAt.Ticks));
    }

    /// <summary>Sends a delayed <c>rooms</c> frame once it is due.</summary>
    public void Tick(TimeSpan now)
    {
        if (now.Ticks < Volatile.Read(ref _reloadDueAt))
            return;
        lock (session.Lock)
        {
            if (now.Ticks < _reloadDueAt)
                return;
            _lastDelayedReloadAt = now;
            RequestReload();
        }
    }

    private void RequestReload()
    {
        lock (session.Lock)
        {
            Volatile.Write(ref _reloadDueAt, Never);
            session.Writer.Send(ServerFrames.Rooms());
        }
    }

    private void RequestReloadSoon()
    {
        lock (session.Lock)
            RequestReloadBy(_lastDelayedReloadAt + ReadPositionsUpdate.ListReloadInterval);
        Tick(session.Now);
    }

    /// <summary>
    /// Computes a room's entry from this node's memory. Returns null unless the connection streams the room, the node
    /// has all items after the read position, and no unread message contains an "@". Such a message may be a mention,
    /// and mentions are counted only by the database.
    /// </summary>
    private OwnRoom? EntryFromMemory(ReadPositionUpdate position)
    {
        if (
            session.Subscriptions.Find(RoomFrames.AddressFor(session.User, position.Room)) is not { } cursor
            || cursor.Key != position.Room
        )
            return null;
        if (position.Seq < cursor.Access.Since || session.Subscriptions.FanoutIfMember(cursor) is not { } fanout)
            return null;
        List<RoomItem> items = [];
        if (!fanout.TryRead(position.Seq, items, CountedItemsMax, out var head) || head != position.Seq + items.Count)
            return null;
        if (items.Exists(item => item.Event is EditedEvent { EndsStream: true } end && end.MessageSeq <= position.Seq))
            return null; // The message is unread, but not among these items.
        var unread = items
            .Select(item => item.Event)
            .OfType<SaidEvent>()
            .Where(message => UnreadCounts.Counts(message, session.User))
            .ToList();
        return unread.Exists(message => MentionParser.HasAtSign(message.Text))
            ? null
            : new OwnRoom(position.Room, cursor.Access.Since, RoomRole.Member)
            {
                Read = position.Seq,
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
                    RequestReloadSoon();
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
                    RequestReloadSoon();
                else if (page.Rooms is [{ Since: > 0 } entry])
                    session.Writer.Send(ServerFrames.Read(entry, session.User));
            }
            catch (Exception cause)
            {
                if (cause is not CallFailedException)
                    session.Log.SessionFailed(cause, session.User);
                RequestReloadSoon();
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
