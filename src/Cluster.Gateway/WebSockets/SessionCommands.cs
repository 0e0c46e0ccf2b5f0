using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Hands a connection's commands to the dispatcher, and answers each of them once. Thread-safe.</summary>
internal sealed class SessionCommands(GatewaySession session)
{
    /// <summary>The <c>prev</c> of each command that was rejected before it reached its room. Under the session's lock.</summary>
    private volatile Dictionary<long, long>? _rejected;
    private int _unanswered;

    public static string NotHosted(string? room) =>
        $"This server hosts no {(room is null ? "presence" : ConferenceKey.Is(room) ? "conferences" : "chat rooms")}.";

    /// <summary>For a command with names that the application's directory must resolve first.</summary>
    public async Task ResolveAndExecuteAsync(ClientFrame.Command named)
    {
        try
        {
            var (command, rejection) = await session.Names.ResolveAsync(session.Caller, named).ConfigureAwait(false);
            if (rejection is not null)
                Reject(named, rejection);
            else if (!session.Writer.IsClosing)
                Execute(command);
        }
        catch (HostException failure)
        {
            if (!failure.IsRetryable)
                NoteRejected(named.Id, named.Prev);
            session.Writer.Send(ErrorOf(named, failure));
        }
    }

    public void Execute(ClientFrame.Command command)
    {
        var binding = CommandBindings.Find(command.Name);
        var key =
            command.Room is null || binding is null or { To: Addressee.Nobody }
                ? null
                : session.Names.KeyOf(command.Room);
        if (Check(command, binding, key) is { } rejection)
        {
            Reject(command, rejection);
            return;
        }

        if (command.Room is { } room)
            session.Subscriptions.Resumes.Hurry(room);
        Interlocked.Increment(ref _unanswered);
        _ = binding is RoomBinding change
            ? ChangeAsync(command, key!, change.CommandOf(session.User, command))
            : QueryAsync(command, binding!, key);
    }

    public void Reject(ClientFrame.Command command, Rejection rejection)
    {
        NoteRejected(command.Id, command.Prev);
        session.Writer.Send(ServerFrames.Error(command.Id, rejection));
    }

    public void Reject(ClientFrame.BadCommand bad)
    {
        if (bad.Prev is { } prev)
            NoteRejected(bad.Id, prev);
        session.Writer.Send(ServerFrames.Error(bad.Id, bad.Code, bad.Why, retry: false));
    }

    /// <summary>Sends the answer of a command that was executed.</summary>
    public void Answer(byte[] frame)
    {
        Interlocked.Decrement(ref _unanswered);
        session.Writer.Send(frame);
    }

    private static byte[] OkOf(long id, long seq) => ServerFrames.Ok(id, w => w.WriteNumber("seq", seq));

    private Rejection? Check(ClientFrame.Command command, CommandBinding? binding, string? key)
    {
        if (Volatile.Read(ref _unanswered) >= GatewayLimits.Unanswered)
            return new Rejection(
                "TooManyUnanswered",
                $"{GatewayLimits.Unanswered} commands are unanswered; wait for answers first."
            );
        if (key is null && command.Room is not null && binding is { To: not Addressee.Nobody })
            return CommandBindings.BadRoomName;
        return binding is null ? CommandBindings.Unknown : binding.Check(command);
    }

    /// <summary>Whatever goes wrong, a query is answered, or its connection has ended.</summary>
    private async Task QueryAsync(ClientFrame.Command command, CommandBinding binding, string? key)
    {
        try
        {
            await SessionQueries.AnswerAsync(session, command, binding, key).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (session.Closed.IsCancellationRequested)
        {
            // The client asks again on its next connection.
        }
        catch (Exception cause)
        {
            Answer(ErrorOf(command, cause));
        }
    }

    private async Task ChangeAsync(ClientFrame.Command command, string key, RoomCommand what)
    {
        var stay = what is CreateCommand or JoinCommand or LeaveCommand
            ? new MembershipChange(session, command, key, isLeave: what is LeaveCommand)
            : null;
        var notifies = RoomRequest.ChangesOwnList(what, reply: null);
        if (notifies)
            session.RoomList.ExpectOwnChange();
        RoomReply? reply = null;
        byte[] answer;
        try
        {
            var request = new RoomRequest(key, what, new CommandId(session.SignIn.Client, command.Id), PrevOf(command))
            {
                Device = stay?.Device ?? 0,

                // The ok then waits in the queue when the sender's own item comes, and both leave in one write to the socket.
                ContinuesInline = what is SayCommand && session.Gateway.Dispatcher.Filters is null,
            };
            (reply, var rejection) = await session.DispatchAsync(request).ConfigureAwait(false);
            if (rejection is { RetryAfterMs: null })
                NoteRejected(command.Id, command.Prev);
            answer =
                rejection is not null ? ServerFrames.Error(command.Id, rejection)
                : reply.Refusal != RoomRefusal.None
                    ? ServerFrames.Error(command.Id, Rejections.Of(reply, command.Room!))
                : stay is null ? OkOf(command.Id, reply.Seq)
                : await stay.AcceptAsync(reply).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            answer = ErrorOf(command, cause);
        }

        if (notifies && (reply is null || !RoomRequest.ChangesOwnList(what, reply)))
            session.RoomList.CancelOwnChange();
        Interlocked.Decrement(ref _unanswered);
        if (stay is null)
            session.Writer.Send(answer);
        else
            stay.Settle(answer);
    }

    /// <summary>A command that was rejected here never reaches the room, so its successor follows what it followed.</summary>
    private long PrevOf(ClientFrame.Command command)
    {
        var prev = command.Prev;
        if (_rejected is not { } rejected)
            return prev;
        lock (session.Lock)
        {
            while (prev > 0 && rejected.TryGetValue(prev, out var earlier))
                prev = earlier;
        }

        return prev;
    }

    private void NoteRejected(long id, long prev)
    {
        lock (session.Lock)
        {
            var rejected = _rejected ??= [];

            // The room then says OutOfOrder once, and the client names another prev.
            if (rejected.Count >= 2 * GatewayLimits.Unanswered)
                rejected.Clear();
            rejected[id] = prev;
        }
    }

    private byte[] ErrorOf(ClientFrame.Command command, Exception cause)
    {
        // This protocol has no code of its own for it.
        if (cause is HostException { Kind: HostFailure.NotHosted })
            return ServerFrames.Error(command.Id, Rejection.BadCommand, NotHosted(command.Room), retry: false);
        var failure = Failures.Of(cause, session.Gateway.Host.State is HostState.StoreUnavailable);
        if (failure is null)
            session.Log.SessionFailed(cause, session.User);
        return ServerFrames.Error(command.Id, failure ?? Failures.Unexpected);
    }
}
