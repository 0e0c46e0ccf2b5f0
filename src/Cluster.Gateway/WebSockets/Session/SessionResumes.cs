using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>
/// Resumes the rooms that a reconnecting client lists in its hello. It tracks each room until its stream is open or the
/// client has been sent a rejection. Thread-safe.
/// </summary>
internal sealed class SessionResumes(GatewaySession session)
{
    /// <summary>
    /// How long to wait before trying again when the user turns out not to be in a room. The cause may be the client's
    /// own leave on its previous connection, which the client resends right after its hello.
    /// </summary>
    private static readonly TimeSpan s_retriedLeaveWait = TimeSpan.FromMilliseconds(300);

    private static readonly TimeSpan s_firstRetryDelay = TimeSpan.FromMilliseconds(250);

    private readonly Lock _lock = session.Lock;
    private readonly Dictionary<string, ResumedRoom> _rooms = new(StringComparer.Ordinal);

    /// <summary>
    /// The rooms that wait at the node's <see cref="ResumeGate"/>; null for none. Changed under the lock.
    /// </summary>
    private volatile HashSet<string>? _waiting;

    /// <summary>
    /// Queues the rooms for resuming. Conferences skip the queue, because a conference removes a participant whose
    /// subscription is missing for too long.
    /// </summary>
    public void Begin(IReadOnlyList<ResumedRoom> hello)
    {
        List<ResumedRoom> rooms;
        lock (_lock)
        {
            rooms = [.. hello.Where(resumed => _rooms.TryAdd(resumed.Room, resumed))];
            if (rooms.Count == 0)
                return;
            _waiting = new(rooms.Select(resumed => resumed.Room), StringComparer.Ordinal);
        }

        foreach (var conference in rooms.Where(resumed => ConferenceKey.Is(resumed.Room)))
            Prioritize(conference.Room);
        _ = ResumeTogetherAsync(rooms.FindAll(resumed => !ConferenceKey.Is(resumed.Room)));
    }

    /// <summary>
    /// Resumes a room immediately, ahead of the queue. Call it when the client shows or uses the room.
    /// </summary>
    public void Prioritize(string room)
    {
        if (_waiting is not null)
            _ = StartAsync(room);
    }

    public bool Has(string room)
    {
        lock (_lock)
            return _rooms.ContainsKey(room);
    }

    /// <summary>
    /// Stops resuming a room that the client has joined or left, and returns its entry; null if it was not being
    /// resumed.
    /// </summary>
    public ResumedRoom? Take(string room)
    {
        lock (_lock)
            return _rooms.Remove(room, out var resumed) ? resumed : null;
    }

    /// <summary>
    /// Registers a room again after a join, so that the results of earlier attempts to resume it are ignored. Pass the
    /// result to <see cref="ResumeAsync"/>.
    /// </summary>
    public ResumedRoom PutBack(ResumedRoom resumed)
    {
        lock (_lock)
            return _rooms[resumed.Room] = resumed with { Joins = resumed.Joins + 1 };
    }

    /// <summary>
    /// Marks a resume as finished. Returns false if the client has meanwhile joined or left the room on this
    /// connection.
    /// </summary>
    public bool TryFinish(ResumedRoom resumed)
    {
        lock (_lock)
            return IsCurrent(resumed) && _rooms.Remove(resumed.Room);
    }

    public void Clear()
    {
        lock (_lock)
            _rooms.Clear();
    }

    /// <summary>
    /// Tries to open the room's stream, and retries until there is a definite result or the connection ends.
    /// </summary>
    public async Task ResumeAsync(ResumedRoom resumed, StoredMembership? stored = null)
    {
        var wasRejected = false;
        var failures = 0;
        while (!session.Closed.IsCancellationRequested && IsCurrent(resumed))
        {
            var pause = s_retriedLeaveWait;
            try
            {
                if (await TryOpenAsync(resumed, stored).ConfigureAwait(false) is not { } rejection)
                    return;

                // The first NotInRoom may be due to the client's own leave, whose reply was lost with the previous
                // connection. So wait and try once more: the client retries that leave, and its reply ends the stream
                // properly.
                var isFinal = wasRejected || rejection.Code != nameof(RoomRefusal.NotInRoom);
                if (isFinal && TrySendLeft(resumed, rejection))
                    return;
                wasRejected = true;
            }
            catch (CallFailedException failure) when (failure.Kind is CallFailure.NotHosted)
            {
                if (TrySendLeft(resumed, new Rejection("NoSuchRoom", SessionCommands.NotHostedMessage(resumed.Room))))
                    return;
            }
            catch (Exception cause)
            {
                if (cause is not CallFailedException)
                    session.Log.SessionFailed(cause, session.User);

                // Back off exponentially, because failures tend to last.
                pause = new Backoff(s_firstRetryDelay, 8 * s_firstRetryDelay).After(failures++);
            }

            stored = null;
            await Task.Delay(pause, session.Closed).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Reads the memberships by one query. Only the rooms that it does not answer for are asked.</summary>
    private async Task ResumeTogetherAsync(List<ResumedRoom> rooms)
    {
        if (rooms.Count == 0)
            return;
        var cursors = rooms.ConvertAll(resumed => (Key: session.Names.KeyOf(resumed.Room)!, resumed.After));
        var stored = (await TryReadMembershipsAsync(cursors).ConfigureAwait(false)).ToLookup(one =>
            (one.Room, one.Cursor)
        );
        var resumes = rooms.Zip(cursors, Func<Task> (resumed, cursor) =>
            () => StartAsync(resumed.Room, stored[cursor].FirstOrDefault())
        );
        await session.Gateway.Resumes.StartAsync(resumes, session.Closed).ConfigureAwait(false);
    }

    private async Task<IReadOnlyList<StoredMembership>> TryReadMembershipsAsync(List<(string, long)> cursors)
    {
        try
        {
            return await session.Gateway.Host.Store.MembershipsAsync(session.User, cursors).ConfigureAwait(false) ?? [];
        }
        catch (Exception cause)
        {
            if (cause is not CallFailedException)
                session.Log.SessionFailed(cause, session.User);
            return []; // Each room is asked, and retried until it replies.
        }
    }

    /// <summary>Starts resuming a queued room. A second call for the same room does nothing.</summary>
    private Task StartAsync(string room, StoredMembership? stored = null)
    {
        ResumedRoom resumed;
        lock (_lock)
        {
            if (_waiting is not { } waiting || !waiting.Remove(room))
                return Task.CompletedTask;
            if (waiting.Count == 0)
                _waiting = null;
            if (!_rooms.TryGetValue(room, out resumed))
                return Task.CompletedTask;
        }

        return ResumeAsync(resumed, stored);
    }

    private async Task<Rejection?> TryOpenAsync(ResumedRoom resumed, StoredMembership? stored)
    {
        var room = resumed.Room;
        await session.Names.ResolvePartnerAsync(session.Caller, room).ConfigureAwait(false);
        var key = session.Names.KeyOf(room)!;
        var position =
            resumed.After == 0
                ? new StreamPosition(StreamPosition.OwnJoin)
                : new StreamPosition(resumed.After, resumed.At);
        var (start, rejection) = await session
            .Subscriber.FindStartAsync(
                key,
                position with
                {
                    Newest = resumed.Newest,
                },
                stored?.Room == key ? stored : null
            )
            .ConfigureAwait(false);
        if (rejection is null && await WasTakenOverAsync(resumed, start).ConfigureAwait(false))
            return Rejections.OtherDevice(room);
        if (rejection is null)
            session.Subscriptions.Open(room, start, resumed);
        return rejection is { Code: nameof(RoomRefusal.NotInRoom) }
            ? new Rejection(rejection.Code, $"You are no longer in {RoomKey.Describe(room)}.")
            : rejection;
    }

    /// <summary>
    /// Returns true if the user joined the conference on another device while this one was offline. Without this check,
    /// this connection would resume the stream as if the other device's membership were its own.
    /// </summary>
    private async Task<bool> WasTakenOverAsync(ResumedRoom resumed, StreamStart start)
    {
        if (!ConferenceKey.Is(resumed.Room) || resumed.After == 0 || resumed.After >= start.Access.Since)
            return false;
        var status = await session
            .Gateway.Host.OwnStateAsync(session.Names.KeyOf(resumed.Room)!, session.User)
            .ConfigureAwait(false);
        return status.Conference?.Find(session.User) is { Device: not 0 and var device }
            && device != session.SignIn.Device;
    }

    /// <summary>
    /// Ends a resume by sending <c>left</c> to the client. Returns false, and does nothing, while a leave is pending.
    /// </summary>
    private bool TrySendLeft(ResumedRoom resumed, Rejection reason)
    {
        // This must be atomic, so that the reply to a later join is sent after this frame.
        lock (_lock)
        {
            if (session.Subscriptions.MembershipReplies.CountPendingLeaves(resumed.Room) > 0)
                return false;
            if (TryFinish(resumed))
                session.Writer.Send(ServerFrames.Left(resumed.Room, reason));
            return true;
        }
    }

    private bool IsCurrent(ResumedRoom resumed)
    {
        lock (_lock)
            return _rooms.TryGetValue(resumed.Room, out var present) && present == resumed;
    }
}
