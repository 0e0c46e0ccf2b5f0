using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Membership;

namespace ActorCluster.Gateway;

/// <summary>
/// Passes a connection's commands to the dispatcher, and sends exactly one reply to each. Thread-safe.
/// </summary>
internal sealed class SessionCommands(GatewaySession session)
{
    /// <summary>
    /// For each command that was rejected before it reached its room, maps the command's id to its <c>prev</c>, the id
    /// of its predecessor. A room executes a command only after its predecessor, and never receives a rejected one. So
    /// if a later command names the rejected command as its <c>prev</c>, the mapped id is sent instead. Guarded by the
    /// session's lock.
    /// </summary>
    private volatile Dictionary<long, long>? _prevOfRejected;
    private int _pendingCount;

    private SessionTargets Targets { get; } = new(session);

    /// <summary>Returns the error message for a command whose feature is not enabled on this server.</summary>
    public static string NotHostedMessage(string? room)
    {
        if (room is null)
            return "This server does not host presence.";
        return ConferenceKey.Is(room)
            ? "This server does not host conferences."
            : "This server does not host chat rooms.";
    }

    /// <summary>
    /// Resolves the user names in a command through the application's directory, and then executes the command.
    /// </summary>
    public async Task ResolveAndExecuteAsync(ClientFrame.Command unresolved)
    {
        try
        {
            var (command, rejection) = await session
                .Names.ResolveAsync(session.Caller, unresolved)
                .ConfigureAwait(false);
            if (rejection is not null)
                Reject(unresolved, rejection);
            else if (!session.Writer.IsClosing)
                Execute(command);
        }
        catch (CallFailedException failure)
        {
            if (!failure.IsRetryable)
                NoteRejected(unresolved.Id, unresolved.Prev);
            session.Writer.Send(EncodeError(unresolved, failure));
        }
    }

    public void Execute(ClientFrame.Command command)
    {
        var binding = CommandBindings.Find(command.Name);
        var key =
            command.Room is null || binding is null or { Address: AddressRequirement.None }
                ? null
                : session.Names.KeyOf(command.Room);
        if (Check(command, binding, key) is { } rejection)
        {
            Reject(command, rejection);
            return;
        }

        if (command.Room is { } room)
            session.Subscriptions.Resumes.Prioritize(room);
        Interlocked.Increment(ref _pendingCount);
        var running = binding switch
        {
            _ when command is { Name: CommandNames.Join, Fields.IfMember: true } => SubscribeAsync(command, key!),
            RoomBinding change => ExecuteRoomCommandAsync(command, key!, change.CreateCommand(session.User, command)),
            _ => ExecuteUnorderedAsync(command, binding!, key),
        };
        if (command.HeldBytes > 0)
            _ = session.Buffers.HoldAsync(command.HeldBytes, running);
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
        session.Writer.Send(ServerFrames.Error(bad.Id, bad.Code, bad.Reason, retry: false));
    }

    /// <summary>Sends the reply to a command that was executed, and stops counting the command as pending.</summary>
    public void SendReply(byte[] frame)
    {
        Interlocked.Decrement(ref _pendingCount);
        session.Writer.Send(frame);
    }

    private static byte[] EncodeOk(long id, long seq) => ServerFrames.Ok(id, json => json.WriteNumber("seq", seq));

    private Rejection? Check(ClientFrame.Command command, CommandBinding? binding, string? key)
    {
        if (Volatile.Read(ref _pendingCount) >= GatewayLimits.PendingCommands)
            return new Rejection(
                "TooManyUnanswered",
                $"{GatewayLimits.PendingCommands} commands are pending; wait for their replies first."
            );
        if (key is null && command.Room is not null && binding is { Address: not AddressRequirement.None })
            return CommandBindings.BadRoomName;
        return binding is null ? CommandBindings.UnknownCommand : binding.Check(command);
    }

    /// <summary>
    /// Runs an unordered command, such as a query. The client gets a reply after any failure, unless the connection has
    /// ended.
    /// </summary>
    private async Task ExecuteUnorderedAsync(ClientFrame.Command command, CommandBinding binding, string? key)
    {
        try
        {
            if (await Targets.CheckAsync(key, command).ConfigureAwait(false) is { } lost)
                SendReply(ServerFrames.Error(command.Id, lost));
            else
                await SessionQueries.ExecuteAsync(session, command, binding, key).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (session.Closed.IsCancellationRequested)
        {
            // The client retries on its next connection.
        }
        catch (Exception cause)
        {
            SendReply(EncodeError(command, cause));
        }
    }

    /// <summary>Handles a join that only subscribes. Like a rejected command, it never reaches the room.</summary>
    private async Task SubscribeAsync(ClientFrame.Command command, string key)
    {
        var change = new MembershipChange(session, command, key, isLeave: false);
        byte[] replyFrame;
        try
        {
            TakeOutOfOrder(command);
            replyFrame = await change.SubscribeAsync().ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            replyFrame = EncodeError(command, cause);
        }

        Interlocked.Decrement(ref _pendingCount);
        change.Complete(replyFrame);
    }

    /// <summary>The key alone identifies the message, because another page may have uploaded its files again.</summary>
    private RoomRequest WithOutboxKey(RoomRequest request, ClientFrame.Command command)
    {
        TakeOutOfOrder(command);
        return request with
        {
            Command = request.Command with { FingerprintAsSent = 1 },
            Id = CommandIds.Of(session.User, $"outbox\n{command.Fields.OutboxKey}"),
        };
    }

    /// <summary>Admits a command whose number the room does not see, and which it therefore cannot order.</summary>
    private void TakeOutOfOrder(ClientFrame.Command command)
    {
        NoteRejected(command.Id, command.Prev);
        if (PrevOf(command) > 0)
            throw new CallFailedException(CallFailure.OutOfOrder, "An earlier command has no reply yet.");
    }

    private async Task ExecuteRoomCommandAsync(ClientFrame.Command command, string key, RoomCommand roomCommand)
    {
        if (command.Fields is { SeenSeq: > 0 } or { SeenAt: > 0 })
            roomCommand = roomCommand with { Seen = command.Fields.SeenSeq, SeenAt = command.Fields.SeenAt };
        var membershipChange = roomCommand is CreateCommand or JoinCommand or LeaveCommand
            ? new MembershipChange(session, command, key, isLeave: roomCommand is LeaveCommand)
            : null;
        var changesRoomList = RoomRequest.ChangesOwnList(roomCommand, reply: null);
        if (changesRoomList)
            session.RoomList.ExpectOwnChange();
        RoomReply? reply = null;
        byte[] replyFrame;
        try
        {
            var request = new RoomRequest(
                key,
                roomCommand,
                new CommandId(session.SignIn.Client, command.Id),
                PrevOf(command)
            )
            {
                Device = membershipChange?.Device ?? 0,

                // Continuing inline queues the reply before the sender's own item arrives, so both go out in one write
                // to the socket.
                ContinuesInline = roomCommand is SayCommand && session.Gateway.Dispatcher.Filters is null,
            };
            if (command is { Name: CommandNames.Say, Fields.OutboxKey: not "" })
                request = WithOutboxKey(request, command);
            var rejection = await Targets.CheckAsync(key, command).ConfigureAwait(false);
            if (rejection is null)
                (reply, rejection) = await session.DispatchAsync(request).ConfigureAwait(false);
            if (rejection is { RetryAfterMs: null })
                NoteRejected(command.Id, command.Prev);
            if (rejection is not null)
                replyFrame = ServerFrames.Error(command.Id, rejection);
            else if (reply!.Refusal != RoomRefusal.None)
                replyFrame = ServerFrames.Error(command.Id, Rejections.Of(reply, command.Room!));
            else if (membershipChange is null)
                replyFrame = EncodeOk(command.Id, reply.Seq);
            else
                replyFrame = await membershipChange.AcceptAsync(reply).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            replyFrame = EncodeError(command, cause);
        }

        if (changesRoomList && (reply is null || !RoomRequest.ChangesOwnList(roomCommand, reply)))
            session.RoomList.CancelOwnChange();
        Interlocked.Decrement(ref _pendingCount);
        if (membershipChange is null)
            session.Writer.Send(replyFrame);
        else
            membershipChange.Complete(replyFrame);
    }

    /// <summary>
    /// Returns the id of the command's predecessor, skipping commands that were rejected here and so never reached the
    /// room.
    /// </summary>
    private long PrevOf(ClientFrame.Command command)
    {
        var prev = command.Prev;
        if (_prevOfRejected is not { } rejected)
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
            var rejected = _prevOfRejected ??= [];

            // Bound the memory. A later command may then name a predecessor that the room never received. The room
            // replies OutOfOrder, and the client resends the command with another prev.
            if (rejected.Count >= 2 * GatewayLimits.PendingCommands)
                rejected.Clear();
            rejected[id] = prev;
        }
    }

    private byte[] EncodeError(ClientFrame.Command command, Exception cause)
    {
        // The WebSocket protocol has no NotHosted error code.
        if (cause is CallFailedException { Kind: CallFailure.NotHosted })
            return ServerFrames.Error(command.Id, Rejection.BadCommand, NotHostedMessage(command.Room), retry: false);
        var failure = Failures.ToRejection(cause, session.Gateway.Host.State is HostState.StoreUnavailable);
        if (failure is null)
            session.Log.SessionFailed(cause, session.User);
        return ServerFrames.Error(command.Id, failure ?? Failures.Unexpected);
    }
}
