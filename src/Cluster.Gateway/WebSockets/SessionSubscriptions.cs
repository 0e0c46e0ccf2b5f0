using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Which rooms a connection streams, and where the answers to its joins and leaves belong in those streams. Thread-safe.</summary>
/// <remarks>Rooms are named as the client calls them. A stream ends under the session's lock, and is closed outside of it.</remarks>
internal sealed class SessionSubscriptions(GatewaySession session)
{
    private static readonly TimeSpan s_leaveShownWithin = TimeSpan.FromSeconds(4);

    private static readonly Rejection s_tooMany = new(
        "TooManyRooms",
        $"One connection follows at most {GatewayLimits.RoomsPerSession} rooms; leave one, or open another connection."
    );

    private readonly Lock _lock = session.Lock;
    private readonly SessionWriter _writer = session.Writer;
    private readonly Dictionary<string, RoomCursor> _rooms = new(StringComparer.Ordinal);

    /// <summary>Set each time the writer has left a stream that waits for time, so that most ticks need not look at any.</summary>
    private volatile bool _mayWaitForTime;

    public StayOrder Stays { get; } = new(session.Lock);

    public SessionResumes Resumes { get; } = new(session);

    /// <summary>The room is streamed, or is being resumed.</summary>
    public bool Has(string room)
    {
        lock (_lock)
            return _rooms.ContainsKey(room) || Resumes.Has(room);
    }

    public RoomCursor? Find(string room)
    {
        lock (_lock)
            return _rooms.GetValueOrDefault(room);
    }

    /// <inheritdoc cref="RoomSubscription.RelayOfMember" />
    public RoomRelay? RelayOfMember(RoomCursor cursor)
    {
        lock (_lock)
            return cursor.HasEnded || cursor.HasLeft ? null : cursor.RelayOfMember;
    }

    /// <summary>A create or join has succeeded.</summary>
    /// <param name="room">The room.</param>
    /// <param name="start">Its access is no member's if an old join was retried.</param>
    /// <param name="ok">The answer.</param>
    public void Joined(string room, StreamStart start, byte[] ok)
    {
        var access = start.Access;
        if (!access.IsMember)
        {
            Resumes.Take(room);
            _writer.Send(ok);
            _writer.Send(ServerFrames.Left(room, Rejections.Of(RoomRefusal.NotInRoom, room)));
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
                    cursor.Turns.Enqueue(new RoomCursor.Turn(IsJoin: false, access.Since - 1, Ok: null, session.Now));

                // After a leave whose end is still being streamed, the join is answered when that is done.
                if (cursor.Turns.Count > 0)
                    cursor.Turns.Enqueue(new RoomCursor.Turn(IsJoin: true, access.Since, ok, session.Now, access));
            }
            else if (Resumes.Take(room) is { } resumed && resumed.After >= start.After)
            {
                again = Resumes.PutBack(resumed); // The cursor is the client's, so the room must confirm it.
            }

            if (cursor is { Turns.Count: > 0 })
                _writer.MarkDirty(cursor);
            else
                _writer.Send(ok);
        }

        if (again is { } claimed)
            _ = Resumes.ResumeAsync(claimed);
        else if (cursor is null)
            Open(room, start);
    }

    /// <summary>A leave has succeeded.</summary>
    /// <param name="room">The room.</param>
    /// <param name="seq">Of the leave.</param>
    /// <param name="former">What the user could read before it, if the room was still being resumed.</param>
    /// <param name="ok">The answer.</param>
    public void Left(string room, long seq, StreamStart former, byte[] ok)
    {
        // It was sent again after a reconnect. What came before it was still the user's to see, and the hello says from where.
        if (Resumes.Take(room) is { After: > 0 } resumed && resumed.After < seq && Find(room) is null)
        {
            if (!former.Access.IsMember)
            {
                _writer.Send(ServerFrames.Cut(ok));
                return;
            }

            Open(room, former with { After = resumed.After });
        }

        RoomCursor? cursor;
        lock (_lock)
        {
            if (_rooms.TryGetValue(room, out cursor))
                cursor.Turns.Enqueue(new RoomCursor.Turn(IsJoin: false, seq, ok, session.Now));
        }

        if (cursor is null)
            _writer.Send(ok);
        else
            _writer.MarkDirty(cursor);
    }

    /// <summary>A create, join or leave had no effect, or an unknown one.</summary>
    public void Failed(string room, Stay stay, byte[] error)
    {
        _writer.Send(error);
        if (!stay.IsLeave)
            return;
        RoomCursor? cursor;
        lock (_lock)
        {
            // If the stream stands at the user's leave already, nothing else will end it.
            if (
                !_rooms.TryGetValue(room, out cursor)
                || !cursor.HasLeft
                || cursor.Turns.Count > 0
                || Stays.LeavesUnderWay(room) > 1
            )
                return;
            EndAndTell(cursor, cursor.ReasonOf(null));
        }

        cursor.Close();
    }

    /// <summary>Begins a stream, unless the room has one, which goes on where it is.</summary>
    /// <param name="room">The room.</param>
    /// <param name="start">Where it begins.</param>
    /// <param name="resumed">
    /// Only if this room of the hello is still to be resumed. The client's leave and join may have been executed since the room
    /// answered, and a stream from the hello's cursor would show that leave as its end.
    /// </param>
    public void Open(string room, StreamStart start, ResumedRoom? resumed = null)
    {
        var cursor = new RoomCursor(session, session.Names.KeyOf(room)!, room, start);
        lock (_lock)
        {
            if (resumed is { } entry && !Resumes.TryFinish(entry))
                return;
            if (_writer.IsClosing || _rooms.ContainsKey(room))
                return;
            if (_rooms.Count >= GatewayLimits.RoomsPerSession)
            {
                _writer.Send(ServerFrames.Left(room, s_tooMany));
                return;
            }

            _rooms.Add(room, cursor);
            if (start.Rewind is { } rewind)
                _writer.Send(ServerFrames.Rewind(room, rewind.After, rewind.At));
            if (start.Skips)
                _writer.Send(ServerFrames.Skip(room, start.After, start.At));
        }

        cursor.Open();
    }

    /// <summary>Ends a stream where it is. The joins and leaves that wait in it are answered first.</summary>
    public void Revoke(RoomCursor cursor, Rejection reason)
    {
        lock (_lock)
        {
            if (cursor.HasEnded)
                return;
            while (cursor.Turns.TryDequeue(out var turn))
            {
                if (turn.Ok is { } ok)
                    _writer.Send(turn.IsJoin ? ok : ServerFrames.Cut(ok));
            }

            EndAndTell(cursor, reason);
        }
    }

    /// <summary>The stream shows the user's own leave, and nothing after it. If this connection did not ask for it, the client is told.</summary>
    public void OwnLeaveShown(RoomCursor cursor, RoomEvent leave)
    {
        lock (_lock)
        {
            cursor.HasLeft = true;
            if (cursor.HasEnded || cursor.Turns.Count > 0 || Stays.LeavesUnderWay(cursor.Room) > 0)
                return; // The leave's answer is the end.
            EndAndTell(cursor, cursor.ReasonOf(leave));
        }

        cursor.Close();
    }

    /// <summary>Answers a leave when the stream has reached it, which ends the stream. A join after it begins the stream again.</summary>
    public void TakeTurns(RoomCursor cursor)
    {
        var isAgain = false;
        bool hasEnded;
        lock (_lock)
        {
            if (cursor.WaitsForTime)
                _mayWaitForTime = true;
            if (cursor.HasEnded || cursor.Turns.Count == 0)
                return;
            while (cursor.Turns.TryPeek(out var turn))
            {
                // A slow client gets all of it, however long that takes. A stream that stands still is cut off, and the answer says so.
                var isCut = !turn.IsJoin && !cursor.HasLeft && cursor.After < turn.Seq;
                if (
                    isCut
                    && session.Now - (turn.Since > cursor.SentAt ? turn.Since : cursor.SentAt) < s_leaveShownWithin
                )
                    break;
                cursor.Turns.Dequeue();
                if (turn.Ok is { } ok)
                    _writer.Send(isCut ? ServerFrames.Cut(ok) : ok);
                cursor.HasLeft = !turn.IsJoin;
                if (!turn.IsJoin)
                    continue;
                cursor.After = turn.Seq;
                cursor.Access = turn.Access;
                cursor.HeldSince = null;
                cursor.TakeHeld();
                isAgain = true;
            }

            // In one step with the last turn, or a join or leave that is answered next would take its turn in a stream that ends.
            hasEnded = cursor.HasLeft;
            if (hasEnded)
                End(cursor);
        }

        if (hasEnded)
            cursor.Close();
        else if (isAgain)
            _writer.MarkDirty(cursor);
    }

    /// <summary>Looks again at streams that wait for time: a run of joins that may still grow, a leave that is not shown yet.</summary>
    public void LookAtHeld()
    {
        if (!_mayWaitForTime)
            return;
        lock (_lock)
        {
            _mayWaitForTime = false;
            foreach (var (_, cursor) in _rooms)
            {
                if (cursor.WaitsForTime)
                    _writer.MarkDirty(cursor);
            }
        }
    }

    public void CloseAll()
    {
        List<RoomCursor> all;
        lock (_lock)
        {
            all = [.. _rooms.Values];
            all.ForEach(End);
            Resumes.Clear();
        }

        all.ForEach(cursor => cursor.Close());
    }

    private void End(RoomCursor cursor)
    {
        cursor.HasEnded = true;
        _rooms.Remove(cursor.Room);
    }

    /// <summary>In one step: a leave that is answered next would wait for a stream that has ended, and a join would be answered first.</summary>
    private void EndAndTell(RoomCursor cursor, Rejection reason)
    {
        _writer.Send(ServerFrames.Left(cursor.Room, reason));
        End(cursor);
    }
}
