using ActorCluster.ChatRooms;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>
/// Tracks the rooms that a connection streams, and sends the replies to its joins and leaves at the right position in
/// each stream. Thread-safe.
/// </summary>
/// <remarks>
/// Rooms are identified by the client's address for them. A stream is marked as ended under the session's lock, and
/// closed outside of it.
/// </remarks>
internal sealed class SessionSubscriptions(GatewaySession session)
{
    /// <summary>How long a stream may stall before a pending leave is replied to without the remaining items.</summary>
    private static readonly TimeSpan s_stallTimeout = TimeSpan.FromSeconds(4);

    private static readonly Rejection s_tooMany = new(
        "TooManyRooms",
        $"A connection can follow at most {GatewayLimits.RoomsPerSession} rooms; leave one, or open another connection."
    );

    private readonly Lock _lock = session.Lock;
    private readonly SessionWriter _writer = session.Writer;
    private readonly Dictionary<string, RoomCursor> _rooms = new(StringComparer.Ordinal);

    /// <summary>
    /// Set whenever a stream still has a pending digest or leave after the writer has processed it. While it is false,
    /// a tick need not check any stream.
    /// </summary>
    private volatile bool _mayHaveTimedWork;

    public MembershipReplyOrder MembershipReplies { get; } = new(session.Lock);

    public SessionResumes Resumes { get; } = new(session);

    /// <summary>Returns true if the room is streamed or is being resumed.</summary>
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

    /// <inheritdoc cref="RoomSubscription.FanoutIfMember" />
    public RoomFanout? FanoutIfMember(RoomCursor cursor)
    {
        lock (_lock)
            return cursor.HasEnded || cursor.HasLeft ? null : cursor.FanoutIfMember;
    }

    /// <summary>
    /// Handles a successful create or join: sends the reply, and opens the room's stream if necessary.
    /// </summary>
    /// <param name="room">The room's address.</param>
    /// <param name="start">
    /// The start of the stream. Its access is that of a non-member if the join was a retry, and the user has left since
    /// its first attempt.
    /// </param>
    /// <param name="ok">The encoded reply.</param>
    public void OnJoined(string room, StreamStart start, byte[] ok)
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
        ResumedRoom? resumeAgain = null;
        lock (_lock)
        {
            if (_rooms.TryGetValue(room, out cursor))
            {
                // This join began a newer membership than the one being streamed. The older membership was ended by
                // another user or on another connection, and the stream has not reached that event yet. So queue a
                // leave that ends the older membership. It has no reply, because this connection did not request it.
                if (cursor.Transitions.Count == 0 && access.Since > cursor.Access.Since)
                    cursor.Transitions.Enqueue(
                        new RoomCursor.Transition(IsJoin: false, access.Since - 1, Ok: null, session.Now)
                    );

                // If the stream has not reached an earlier leave yet, the reply to the join waits for it.
                if (cursor.Transitions.Count > 0)
                    cursor.Transitions.Enqueue(
                        new RoomCursor.Transition(IsJoin: true, access.Since, ok, session.Now, access)
                    );
            }
            else if (Resumes.Take(room) is { } resumed && resumed.After >= start.After)
            {
                // The room was still being resumed, from a position at or after this join's start. Continue from that
                // position, but through the normal resume, which validates it: the position came from the client and is
                // not trusted.
                resumeAgain = Resumes.PutBack(resumed);
            }

            if (cursor is { Transitions.Count: > 0 })
                _writer.MarkDirty(cursor);
            else
                _writer.Send(ok);
        }

        if (resumeAgain is { } unconfirmed)
            _ = Resumes.ResumeAsync(unconfirmed);
        else if (cursor is null)
            Open(room, start);
    }

    /// <summary>Handles a successful leave. The reply is sent when the room's stream has reached the leave.</summary>
    /// <param name="room">The room's address.</param>
    /// <param name="seq">The sequence number of the leave.</param>
    /// <param name="beforeLeave">
    /// The events that the user could read before the leave, if the room was still being resumed.
    /// </param>
    /// <param name="ok">The encoded reply.</param>
    public void OnLeft(string room, long seq, StreamStart beforeLeave, byte[] ok)
    {
        // The leave was retried after a reconnect. The user may still see the items between the hello's cursor and the
        // leave.
        if (Resumes.Take(room) is { After: > 0 } resumed && resumed.After < seq && Find(room) is null)
        {
            if (!beforeLeave.Access.IsMember)
            {
                _writer.Send(ServerFrames.WithCutFlag(ok));
                return;
            }

            Open(room, beforeLeave with { After = resumed.After });
        }

        RoomCursor? cursor;
        lock (_lock)
        {
            if (_rooms.TryGetValue(room, out cursor))
                cursor.Transitions.Enqueue(new RoomCursor.Transition(IsJoin: false, seq, ok, session.Now));
        }

        if (cursor is null)
            _writer.Send(ok);
        else
            _writer.MarkDirty(cursor);
    }

    /// <summary>Handles a create, join or leave that had no effect, or whose outcome is unknown.</summary>
    public void OnFailed(string room, PendingMembershipReply pending, byte[] error)
    {
        _writer.Send(error);
        if (!pending.IsLeave)
            return;
        RoomCursor? cursor;
        lock (_lock)
        {
            // If the stream has already passed the user's leave event, it expects the reply to this command to end it.
            // The command has failed, so end the stream here, unless another leave or join is pending.
            if (
                !_rooms.TryGetValue(room, out cursor)
                || !cursor.HasLeft
                || cursor.Transitions.Count > 0
                || MembershipReplies.CountPendingLeaves(room) > 1
            )
                return;
            SendLeftAndEnd(cursor, cursor.EndReasonFor(null));
        }

        cursor.Close();
    }

    /// <summary>Opens a room's stream. If the room already has one, that stream continues from its cursor.</summary>
    /// <param name="room">The room's address.</param>
    /// <param name="start">The start of the stream.</param>
    /// <param name="resumed">
    /// If given, the stream opens only if this entry of the hello is still to be resumed. The client may have left and
    /// rejoined since the room replied, and a stream from the hello's cursor would then end at that leave.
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

    /// <summary>
    /// Ends a stream at its current position, after sending the replies to its pending joins and leaves.
    /// </summary>
    public void Revoke(RoomCursor cursor, Rejection reason)
    {
        lock (_lock)
        {
            if (cursor.HasEnded)
                return;
            ReplyToTransitions(cursor);
            SendLeftAndEnd(cursor, reason);
        }
    }

    /// <summary>
    /// Handles <c>unsubscribe</c>, which ends a stream at its current position and keeps the membership. It needs no
    /// authorization, because it only suppresses frames.
    /// </summary>
    public Task UnsubscribeAsync(ClientFrame.Command command)
    {
        RoomCursor? cursor;
        lock (_lock)
        {
            Resumes.Take(command.Room!);
            if (_rooms.TryGetValue(command.Room!, out cursor))
            {
                ReplyToTransitions(cursor);
                End(cursor);
            }

            session.Commands.SendReply(ServerFrames.Ok(command.Id));
        }

        cursor?.Close();
        return Task.CompletedTask;
    }

    /// <summary>
    /// Records that the stream has reached the end of the user's membership. If this connection did not request the
    /// leave, the client is sent <c>left</c>.
    /// </summary>
    public void OnOwnLeaveReached(RoomCursor cursor, RoomEvent leave)
    {
        lock (_lock)
        {
            cursor.HasLeft = true;
            if (
                cursor.HasEnded
                || cursor.Transitions.Count > 0
                || MembershipReplies.CountPendingLeaves(cursor.Room) > 0
            )
                return; // The reply to the leave will end the stream.
            SendLeftAndEnd(cursor, cursor.EndReasonFor(leave));
        }

        cursor.Close();
    }

    /// <summary>
    /// Replies to the pending leaves that the stream has reached. A leave ends the stream, and a join after it restarts
    /// the stream.
    /// </summary>
    public void ApplyTransitions(RoomCursor cursor)
    {
        var hasRestarted = false;
        bool hasEnded;
        lock (_lock)
        {
            if (cursor.HasTimedWork)
                _mayHaveTimedWork = true;
            if (cursor.HasEnded || cursor.Transitions.Count == 0)
                return;
            while (cursor.Transitions.TryPeek(out var transition))
            {
                // The reply to a leave waits until the stream has sent all items up to the leave, however slow the
                // client is. Only if the stream makes no progress for the stall timeout is the reply sent early, with
                // the flag "cut".
                var hasUnsentItems = !transition.IsJoin && !cursor.HasLeft && cursor.After < transition.Seq;
                var lastProgressAt = transition.Since > cursor.SentAt ? transition.Since : cursor.SentAt;
                if (hasUnsentItems && session.Now - lastProgressAt < s_stallTimeout)
                    break;
                cursor.Transitions.Dequeue();
                if (transition.Ok is { } ok)
                    _writer.Send(hasUnsentItems ? ServerFrames.WithCutFlag(ok) : ok);
                cursor.HasLeft = !transition.IsJoin;
                if (!transition.IsJoin)
                    continue;
                cursor.After = transition.Seq;
                cursor.Access = transition.Access;
                cursor.HeldSince = null;
                cursor.TakePendingDigest();
                hasRestarted = true;
            }

            // End the stream under the same lock, or the next join or leave could be queued in a stream that is ending.
            hasEnded = cursor.HasLeft;
            if (hasEnded)
                End(cursor);
        }

        if (hasEnded)
            cursor.Close();
        else if (hasRestarted)
            _writer.MarkDirty(cursor);
    }

    /// <summary>
    /// Wakes the writer for the streams that have a pending digest or leave, whose delay may have elapsed.
    /// </summary>
    public void WakeTimedStreams()
    {
        if (!_mayHaveTimedWork)
            return;
        lock (_lock)
        {
            _mayHaveTimedWork = false;
            foreach (var (_, cursor) in _rooms)
            {
                if (cursor.HasTimedWork)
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

    /// <summary>Replies to the pending joins and leaves of a stream that ends before it has reached them.</summary>
    private void ReplyToTransitions(RoomCursor cursor)
    {
        while (cursor.Transitions.TryDequeue(out var transition))
        {
            if (transition.Ok is { } ok)
                _writer.Send(transition.IsJoin ? ok : ServerFrames.WithCutFlag(ok));
        }
    }

    private void End(RoomCursor cursor)
    {
        cursor.HasEnded = true;
        _rooms.Remove(cursor.Room);
    }

    /// <summary>
    /// Sends <c>left</c> and ends the stream. The caller must hold the session's lock, so that both steps are atomic.
    /// Otherwise a later leave could wait for an ended stream, and the reply to a later join could overtake this frame.
    /// </summary>
    private void SendLeftAndEnd(RoomCursor cursor, Rejection reason)
    {
        _writer.Send(ServerFrames.Left(cursor.Room, reason));
        End(cursor);
    }
}
