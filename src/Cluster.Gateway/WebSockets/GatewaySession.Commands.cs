using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Membership;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Hands a client's commands to the dispatcher, and answers them.</summary>
internal sealed partial class GatewaySession
{
    private readonly StayOrder _stays;
    private readonly Dictionary<long, long> _refusedHere = [];
    private int _unanswered;

    private async Task ResolveAsync(ClientFrame.Command named)
    {
        try
        {
            var (command, rejection) = await _names.ResolveAsync(_caller, named).ConfigureAwait(false);
            if (rejection is null && !_isClosing) Execute(command);
            else if (rejection is not null) Reject(named, rejection);
        }
        catch (HostException failure)
        {
            if (!failure.IsRetryable) NoteRefused(named.Id, named.Prev);
            Answer(ErrorOf(named, failure));
        }
    }

    private void Reject(ClientFrame.Command command, Rejection rejection)
    {
        NoteRefused(command.Id, command.Prev);
        Answer(ServerFrames.Error(command.Id, rejection));
    }

    private void Execute(ClientFrame.Command command)
    {
        var binding = CommandBindings.Find(command.Name);
        var room = command.Room is null || binding is null or { To: Addressee.Nobody } ? null : KeyOf(command.Room);
        if (Check(command, binding, room) is { } rejection)
        {
            Reject(command, rejection);
            return;
        }

        Interlocked.Increment(ref _unanswered);
        _ = binding switch
        {
            RoomBinding change => ToRoomAsync(command, room!, change.CommandOf(User, command)),
            QueryBinding query => SeeToAsync(command, _ => QueryAsync(command, query, query.RequestOf(room, command))),
            _ => SeeToAsync(command, command.Name switch
            {
                "history" => HistoryAsync,
                "attach" => AttachAsync,
                "file" => FileAsync,
                "typing" => TypingAsync,
                "watch" => WatchAsync,
                "ping" => PingAsync,
                _ => throw new UnreachableException($"{command.Name} has no handler."),
            }),
        };
    }

    private Rejection? Check(ClientFrame.Command command, CommandBinding? binding, string? room)
    {
        if (Volatile.Read(ref _unanswered) >= GatewayLimits.Unanswered)
            return new Rejection("TooManyUnanswered", $"{GatewayLimits.Unanswered} commands are unanswered; wait for answers first.");
        if (room is null && command.Room is not null && binding is { To: not Addressee.Nobody })
            return CommandBindings.BadRoomName;
        return binding is null ? CommandBindings.Unknown : binding.Check(command);
    }

    private async Task QueryAsync(ClientFrame.Command command, QueryBinding query, Request request)
    {
        var context = new QueryContext(_gateway.Dispatcher, _caller, command);
        if (request is ReadUpToRequest) _ownNotices.Expect(Now);
        if (!query.IsPage)
        {
            AnswerRead(await query.AnswerAsync(request, context).ConfigureAwait(false));
            return;
        }

        // Before it takes its turn: a room that does not answer must not hold up the pages of others.
        var rejection = request.Validate(_caller);
        if (rejection is null && request.Room is { } room)
            rejection = (await _gateway.Dispatcher.DispatchAsync(_caller, new AccessRequest(room) { AlsoAfterTheEnd = true }).ConfigureAwait(false)).Rejection;
        if (rejection is not null) AnswerRead(ServerFrames.Error(command.Id, rejection));
        else await AnswerPageAsync(async () => await query.AnswerAsync(request, context).ConfigureAwait(false)).ConfigureAwait(false);
    }

    private async Task ToRoomAsync(ClientFrame.Command command, string key, RoomCommand what)
    {
        var stay = what is CreateCommand or JoinCommand or LeaveCommand ? _stays.Begin(command.Room!, isLeave: what is LeaveCommand) : null;

        // One that was refused here never reaches the room: whoever follows it follows what it followed.
        var after = command.Prev;
        lock (_refusedHere)
            while (after > 0 && _refusedHere.TryGetValue(after, out var earlier)) after = earlier;
        RoomReply? reply = null;
        byte[] answer;
        long? begins = null;
        RoomAccess former = default;
        var notifies = RoomRequest.ChangesOwnList(what, reply: null);
        if (notifies) _ownNotices.Expect(Now);
        try
        {
            var before = stay is { IsLeave: true } ? StandingIfResumingAsync(command.Room!) : null;
            var request = new RoomRequest(key, what, new CommandId(_client, command.Id), after)
            {
                // A connection that follows a conference is in the call already, and must not take it over from itself.
                Device = stay is { IsLeave: false } && !Streams(command.Room!) ? (ulong)_client.Value : 0,

                // The ok then waits in the queue when the sender's own item comes, and both leave in one write to the socket.
                ContinuesInline = what is SayCommand && _gateway.Dispatcher.Filters is null,
            };
            var result = await _gateway.Dispatcher.DispatchAsync(_caller, request).ConfigureAwait(false);
            if (result.Rejection is { } rejection)
            {
                if (rejection.RetryAfterMs is null) NoteRefused(command.Id, command.Prev);
                answer = ServerFrames.Error(command.Id, rejection);
            }
            else
            {
                reply = result.Value;
                if (stay is { IsLeave: false } && reply.Refusal == RoomRefusal.None && command.Fields.Newest >= 0) begins = BeginOf(command, reply);
                if (before is not null && await before.ConfigureAwait(false) is { } standing) former = RoomAccess.BeforeLeave(key, standing, reply.Seq);
                var at = begins == reply.Head ? (await TryStandingAsync(command.Room!).ConfigureAwait(false))?.TimeOf(reply.Head) ?? 0 : 0;
                answer = AnswerOf(command, reply, withMembers: stay is { IsLeave: false }, begins, at);
            }
        }
        catch (Exception cause)
        {
            answer = ErrorOf(command, cause);
        }
        if (notifies && (reply is null || !RoomRequest.ChangesOwnList(what, reply)) && _ownNotices.Cancel(Now)) Answer(ServerFrames.Rooms());
        Interlocked.Decrement(ref _unanswered);
        if (stay is null) Answer(answer);
        else Settle(command.Room!, stay, reply, answer, begins, former);
    }

    /// <summary>Where a stream begins that is to show the newest items alone; null where the room is streamed already, and goes on where it is.</summary>
    private long? BeginOf(ClientFrame.Command command, RoomReply reply) =>
        Streams(command.Room!) ? null : RoomAccess.Of(command.Room!, reply).Clamp(reply.Head - command.Fields.Newest);

    private bool Streams(string room)
    {
        lock (_lock) return _rooms.ContainsKey(room) || _resuming.ContainsKey(room);
    }

    private static byte[] AnswerOf(ClientFrame.Command command, RoomReply reply, bool withMembers, long? begins, long at) => reply.Refusal == RoomRefusal.None
        ? ServerFrames.Ok(command.Id, w =>
        {
            w.WriteNumber("seq", reply.Seq);
            if (begins is { } after) w.WriteNumber("after", after);
            if (at > 0) w.WriteNumber("at", at);
            if (!withMembers) return;
            w.WriteNumber("members", reply.Members);
            w.WriteNumber("head", reply.Head);
        })
        : ServerFrames.Error(command.Id, Rejections.Of(reply, command.Room!));

    private void Settle(string room, Stay stay, RoomReply? reply, byte[] answer, long? begins, RoomAccess former) => _stays.Settle(room, stay, () =>
    {
        if (reply is not { Refusal: RoomRefusal.None }) NotDone(room, stay, answer);
        else if (stay.IsLeave) Leave(room, reply.Seq, former, answer);
        else Join(room, RoomAccess.Of(room, reply), begins ?? Math.Max(reply.Seq, reply.Since), answer);
    });

    /// <summary>Sees to a read; whatever goes wrong, it is answered, or its connection has ended.</summary>
    private async Task SeeToAsync(ClientFrame.Command command, Func<ClientFrame.Command, Task> read)
    {
        try
        {
            await read(command).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (_closed.IsCancellationRequested)
        {
            // The client asks again on its next connection.
        }
        catch (Exception cause)
        {
            AnswerRead(ErrorOf(command, cause));
        }
    }

    private void AnswerRead(byte[] frame)
    {
        Interlocked.Decrement(ref _unanswered);
        Answer(frame);
    }

    private void NoteRefused(long id, long prev)
    {
        lock (_refusedHere)
        {
            if (_refusedHere.Count >= 2 * GatewayLimits.Unanswered) _refusedHere.Clear(); // The room then says OutOfOrder once, and the client names another prev.
            _refusedHere[id] = prev;
        }
    }

    private byte[] ErrorOf(ClientFrame.Command command, Exception cause)
    {
        if (cause is not HostException failure)
        {
            _log.SessionFailed(cause, User);
            failure = new HostException(HostFailure.Unavailable, "The node failed at it; ask again."); // Perhaps done, and a repeat is harmless.
        }
        if (failure.Kind is HostFailure.NotHosted)
            return ServerFrames.Error(command.Id, "BadCommand", command.Room is null ? "This server hosts no presence." : NotHosted(command.Room), retry: false);
        // While the store is away clients come back within a second of its return, not all at the same moment.
        int? after = failure.IsRetryable && _host.State is HostState.StoreAway ? Random.Shared.Next(500, 1_000)
            : failure.Kind is HostFailure.Busy ? Rejections.BusyForMs
            : null;
        return ServerFrames.Error(command.Id, CodeOf(failure.Kind), failure.Message, failure.IsRetryable, after);
    }

    private static string CodeOf(HostFailure failure) => failure switch
    {
        HostFailure.Busy => "Busy",
        HostFailure.Unavailable => "Unavailable",
        HostFailure.StoreUnavailable => "StoreUnavailable",
        HostFailure.Timeout => "Timeout",
        HostFailure.OutOfOrder => "OutOfOrder",
        HostFailure.TooOld => "TooOld",
        HostFailure.IdUsed => "IdUsed",
        _ => "Faulted",
    };
}
