using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>The rooms of a connection's hello, until each is streamed or the client is told why not. Thread-safe.</summary>
internal sealed class SessionResumes(GatewaySession session)
{
    /// <summary>A client sends its unanswered commands right after its hello.</summary>
    private static readonly TimeSpan s_leaveComesWithin = TimeSpan.FromMilliseconds(300);

    private static readonly TimeSpan s_askAgainAfter = TimeSpan.FromMilliseconds(250);

    private readonly Lock _lock = session.Lock;
    private readonly Dictionary<string, ResumedRoom> _rooms = new(StringComparer.Ordinal);

    /// <summary>The rooms that wait at the node's <see cref="ResumeGate"/>; null for none. Changed under the lock.</summary>
    private volatile HashSet<string>? _waiting;

    /// <summary>A conference does not wait, because it drops a user who stays away.</summary>
    public void Begin(IReadOnlyList<ResumedRoom> hello)
    {
        List<string> rooms;
        lock (_lock)
        {
            rooms = [.. hello.Where(resumed => _rooms.TryAdd(resumed.Room, resumed)).Select(resumed => resumed.Room)];
            if (rooms.Count == 0)
                return;
            _waiting = new(rooms, StringComparer.Ordinal);
        }

        foreach (var conference in rooms.Where(ConferenceKey.Is))
            Hurry(conference);
        _ = session.Gateway.Resumes.StartAsync(
            rooms.Select<string, Func<Task>>(room => () => StartAsync(room)),
            session.Closed
        );
    }

    /// <summary>The client shows or uses this room, so it is resumed before those that wait.</summary>
    public void Hurry(string room)
    {
        if (_waiting is not null)
            _ = StartAsync(room);
    }

    public bool Has(string room)
    {
        lock (_lock)
            return _rooms.ContainsKey(room);
    }

    /// <summary>Stops resuming a room that the client has joined or left. Null if it was not being resumed.</summary>
    public ResumedRoom? Take(string room)
    {
        lock (_lock)
            return _rooms.Remove(room, out var resumed) ? resumed : null;
    }

    /// <summary>After a join. What the room said before it does not count, so pass the result to <see cref="ResumeAsync"/>.</summary>
    public ResumedRoom PutBack(ResumedRoom resumed)
    {
        lock (_lock)
            return _rooms[resumed.Room] = resumed with { Joins = resumed.Joins + 1 };
    }

    /// <summary>False if the client has joined or left the room on this connection since.</summary>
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

    /// <summary>Asks until there is an answer, for as long as the connection lasts.</summary>
    public async Task ResumeAsync(ResumedRoom resumed)
    {
        var wasRejected = false;
        var failures = 0;
        while (!session.Closed.IsCancellationRequested && IsCurrent(resumed))
        {
            var pause = s_leaveComesWithin;
            try
            {
                if (await TryOpenAsync(resumed).ConfigureAwait(false) is not { } rejection)
                    return;

                // Perhaps the user is out by a leave whose answer was lost. It comes again, and its answer ends the stream as it should.
                var isFinal = wasRejected || rejection.Code != nameof(RoomRefusal.NotInRoom);
                if (isFinal && TryTell(resumed, rejection))
                    return;
                wasRejected = true;
            }
            catch (HostException failure) when (failure.Kind is HostFailure.NotHosted)
            {
                if (TryTell(resumed, new Rejection("NoSuchRoom", SessionCommands.NotHosted(resumed.Room))))
                    return;
            }
            catch (Exception cause)
            {
                if (cause is not HostException)
                    session.Log.SessionFailed(cause, session.User);
                pause = s_askAgainAfter * (1 << Math.Min(failures++, 3)); // Whatever fails does so for a while.
            }

            await Task.Delay(pause, session.Closed).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Does nothing the second time.</summary>
    private Task StartAsync(string room)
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

        return ResumeAsync(resumed);
    }

    private async Task<Rejection?> TryOpenAsync(ResumedRoom resumed)
    {
        var room = resumed.Room;
        await session.Names.LearnAsync(session.Caller, room).ConfigureAwait(false);
        var position =
            resumed.After == 0
                ? new StreamPosition(StreamPosition.OwnJoin)
                : new StreamPosition(resumed.After, resumed.At);
        var (start, rejection) = await session
            .Subscriber.FindStartAsync(session.Names.KeyOf(room)!, position with { Newest = resumed.Newest })
            .ConfigureAwait(false);
        if (rejection is null && await WasTakenOverAsync(resumed, start).ConfigureAwait(false))
            return Rejections.OtherDevice(room);
        if (rejection is null)
            session.Subscriptions.Open(room, start, resumed);
        return rejection is { Code: nameof(RoomRefusal.NotInRoom) }
            ? Rejections.Of(RoomRefusal.NotInRoom, room)
            : rejection;
    }

    /// <summary>The user has joined on another device while this one was offline. The stream would go on as if that stay were its own.</summary>
    private async Task<bool> WasTakenOverAsync(ResumedRoom resumed, StreamStart start)
    {
        if (!ConferenceKey.Is(resumed.Room) || resumed.After == 0 || resumed.After >= start.Access.Since)
            return false;
        var standing = await session
            .Gateway.Host.OwnStateAsync(session.Names.KeyOf(resumed.Room)!, session.User)
            .ConfigureAwait(false);
        return standing.Conference?.Find(session.User) is { Device: not 0 and var device }
            && device != session.SignIn.Device;
    }

    /// <summary>False while a leave is under way.</summary>
    private bool TryTell(ResumedRoom resumed, Rejection reason)
    {
        // In one step: a join that is answered next must be answered after it.
        lock (_lock)
        {
            if (session.Subscriptions.Stays.LeavesUnderWay(resumed.Room) > 0)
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
