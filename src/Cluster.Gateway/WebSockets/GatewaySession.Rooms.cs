using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Which rooms are streamed, from where and until when.</summary>
internal sealed partial class GatewaySession
{
    private static readonly TimeSpan LeaveShownWithin = TimeSpan.FromSeconds(4);

    private readonly Dictionary<string, RoomCursor> _rooms = new(StringComparer.Ordinal);

    /// <param name="room">As the client calls it.</param>
    /// <param name="access">No member's if an old join was repeated.</param>
    /// <param name="after">Behind which item the stream begins.</param>
    /// <param name="ok">The answer.</param>
    private void Join(string room, RoomAccess access, long after, byte[] ok)
    {
        if (!access.IsMember)
        {
            lock (_lock) _resuming.Remove(room);
            Answer(ok);
            Answer(ServerFrames.Left(room, nameof(RoomRefusal.NotInRoom), Rejections.Explain(RoomRefusal.NotInRoom, room)));
            return;
        }
        RoomCursor? cursor;
        ResumedRoom? again = null;
        lock (_lock)
        {
            if (_rooms.TryGetValue(room, out cursor))
            {
                // The membership that is streamed has ended, by others or on another connection, and the stream has yet to get there.
                if (cursor.Turns.Count == 0 && access.Since > cursor.Access.Since)
                    cursor.Turns.Enqueue(new RoomCursor.Turn(false, access.Since - 1, null, Now));
                // After a leave whose end is still being streamed: answered when that is, and the stream begins again.
                if (cursor.Turns.Count > 0) cursor.Turns.Enqueue(new RoomCursor.Turn(true, access.Since, ok, Now, access));
            }
            else if (_resuming.Remove(room, out var resumed) && resumed.After >= after)
            {
                again = _resuming[room] = resumed with { Joins = resumed.Joins + 1 }; // The cursor is the client's, so the room must confirm it.
            }

            if (cursor is not { Turns.Count: > 0 }) Answer(ok);
            else if (Enqueue(cursor)) Wake();
        }

        if (again is { } claimed) _ = ResumeAsync(claimed);
        else if (cursor is null) Follow(room, after, access);
    }

    private void Leave(string room, long seq, RoomAccess former, byte[] ok)
    {
        // Sent again after a reconnect: what came before the leave was still the user's to see, and the room of the hello says from where on.
        long? resumedFrom = null;
        lock (_lock)
        {
            if (_resuming.Remove(room, out var resumed) && resumed.After > 0 && resumed.After < seq && !_rooms.ContainsKey(room)) resumedFrom = resumed.After;
        }
        if (resumedFrom is { } from)
        {
            if (!former.IsMember)
            {
                Answer(ServerFrames.Cut(ok));
                return;
            }

            Follow(room, from, former);
        }

        RoomCursor? cursor;
        lock (_lock)
        {
            if (_rooms.TryGetValue(room, out cursor)) cursor.Turns.Enqueue(new RoomCursor.Turn(false, seq, ok, Now));
        }
        if (cursor is null) Answer(ok);
        else MarkDirty(cursor);
    }

    /// <summary>A create, join or leave took no effect, or an unknown one. If the stream stands at the user's leave already, nothing else will end it.</summary>
    private void NotDone(string room, Stay stay, byte[] error)
    {
        Answer(error);
        if (!stay.IsLeave) return;
        RoomCursor? cursor;
        RoomRelay? relay;
        lock (_lock)
        {
            if (!_rooms.TryGetValue(room, out cursor) || !cursor.HasLeft || cursor.Turns.Count > 0 || _stays.LeavesUnderWay(room) > 1) return;
            relay = EndElsewhere(cursor);
        }
        relay?.Remove(cursor);
    }

    /// <param name="room">Name of the room.</param>
    /// <param name="after">What the client has.</param>
    /// <param name="access">What the user may read.</param>
    /// <param name="resumed">Only if this room of the hello is still to be resumed. 1. The room answers that the user is a member. 2. The
    /// client's leave and join are
    /// executed. 3. Following from where the hello stood, now, would show that leave as the end, and nothing after the join.</param>
    /// <param name="first">Frames that tell the client where the stream begins.</param>
    private void Follow(string room, long after, RoomAccess access, ResumedRoom? resumed = null, List<byte[]>? first = null)
    {
        RoomCursor? cursor = null;
        lock (_lock)
        {
            if (resumed is { } entry && !(IsResuming(entry) && _resuming.Remove(room))) return;
            if (_isClosing || _rooms.ContainsKey(room)) return; // Streamed already: it goes on where it is.
            if (_rooms.Count < GatewayLimits.RoomsPerSession) _rooms.Add(room, cursor = new RoomCursor(this, room, access.Clamp(after), access));
            if (cursor is not null) first?.ForEach(Answer); // Before anything of the stream.
        }
        if (cursor is null)
        {
            Answer(ServerFrames.Left(room, "TooManyRooms", $"One connection follows at most {GatewayLimits.RoomsPerSession} rooms; leave one, or open another connection."));
            return;
        }
        var relay = _relays.Follow(KeyOf(room)!, cursor);
        bool hasEnded;
        lock (_lock)
        {
            cursor.Relay = relay;
            hasEnded = cursor.HasEnded;
        }
        // 1. The cursor is in the table, its relay not yet known. 2. The session ends and finds no relay to take itself off.
        // 3. Here it is known: whoever comes last takes the session off, or the relay would call it for ever.
        if (hasEnded) relay.Remove(cursor);
        else MarkDirty(cursor);
    }

    private void UnfollowAll()
    {
        List<(RoomRelay? Relay, RoomCursor Cursor)> ended;
        lock (_lock)
        {
            ended = [.. _rooms.Values.ToList().Select(cursor => (End(cursor), cursor))];
            _resuming.Clear();
        }
        foreach (var (relay, cursor) in ended) relay?.Remove(cursor);
    }

    /// <summary>Ends a stream, under the lock; returns the relay to be taken off, outside of it.</summary>
    private RoomRelay? End(RoomCursor cursor)
    {
        if (cursor.HasEnded) return null;
        cursor.HasEnded = true;
        _rooms.Remove(cursor.Room);
        return cursor.Relay;
    }

    /// <summary>The stream shows the user's own leave, and nothing behind it. Where this connection did not ask for it, the client is told.</summary>
    private void OwnLeaveShown(RoomCursor cursor, RoomEvent leave)
    {
        RoomRelay? relay;
        lock (_lock)
        {
            cursor.HasLeft = true;
            if (cursor.Turns.Count > 0 || _stays.LeavesUnderWay(cursor.Room) > 0) return; // The answer of the leave is the end.
            relay = EndElsewhere(cursor, leave);
        }
        relay?.Remove(cursor);
    }

    /// <summary>As <see cref="End"/>, and the client is told. Both in one moment with what showed it: a leave that is answered next would wait for a stream that has
    /// ended, and a join would be told of before this.</summary>
    private RoomRelay? EndElsewhere(RoomCursor cursor, RoomEvent? leave = null)
    {
        if (leave is LeftEvent { IsReplaced: true })
        {
            Answer(ServerFrames.Left(cursor.Room, "OtherDevice", $"You have joined {RoomKey.Describe(cursor.Room)} on another device."));
            return End(cursor);
        }

        var refusal = leave switch
        {
            ConferenceEvent.Did { Act: ConferenceAct.End } => RoomRefusal.Ended,
            ConferenceEvent.Did or ManagedEvent => RoomRefusal.Removed,
            _ => RoomRefusal.NotInRoom,
        };
        Answer(ServerFrames.Left(cursor.Room, refusal.ToString(), refusal == RoomRefusal.NotInRoom ? $"You left {RoomKey.Describe(cursor.Room)} on another connection." : Rejections.Explain(refusal, cursor.Room)));
        return End(cursor);
    }

    /// <summary>The ok of a leave is the end of the stream: it is sent when the stream has reached the leave. A join behind it begins the stream again.</summary>
    private void TakeTurns(RoomCursor cursor)
    {
        var isAgain = false;
        RoomRelay? ended = null;
        lock (_lock)
        {
            if (cursor.HasEnded || cursor.Turns.Count == 0) return;
            while (cursor.Turns.TryPeek(out var turn))
            {
                // A slow client gets all of it, however long that takes. A stream that stands still is cut off: the leave is done, and its answer says so.
                var isCut = !turn.IsJoin && !cursor.HasLeft && cursor.After < turn.Seq;
                if (isCut && Now - (turn.Since > cursor.SentAt ? turn.Since : cursor.SentAt) < LeaveShownWithin) break;
                cursor.Turns.Dequeue();
                if (turn.Ok is { } ok) Answer(isCut ? ServerFrames.Cut(ok) : ok);
                cursor.HasLeft = !turn.IsJoin;
                if (!turn.IsJoin) continue;
                cursor.After = turn.Seq;
                cursor.Access = turn.Access;
                cursor.HeldSince = null;
                isAgain = true;
            }
            // In one moment with the last turn: a join or leave that is answered next must find the room gone, or it would take its turn in a stream that ends.
            if (cursor.HasLeft) ended = End(cursor);
        }
        ended?.Remove(cursor);
        if (isAgain) MarkDirty(cursor);
    }

    /// <summary>Looks again at streams that wait for time: a run of joins that may still grow, a leave that is not shown yet.</summary>
    private void LookAtHeld()
    {
        List<RoomCursor>? held = null;
        lock (_lock)
        {
            foreach (var (_, cursor) in _rooms)
                if (cursor.HeldSince is not null || cursor.Turns.Count > 0) (held ??= []).Add(cursor);
        }
        if (held is not null) foreach (var cursor in held) MarkDirty(cursor);
    }
}
