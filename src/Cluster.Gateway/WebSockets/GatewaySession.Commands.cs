using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Media;
using ActorCluster.Membership;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>What a client may ask.</summary>
internal sealed partial class GatewaySession
{
    private readonly StayOrder _stays;
    private readonly Dictionary<long, long> _refusedHere = [];
    private int _unanswered;

    private void Execute(ClientFrame.Command command)
    {
        if (WhyNot(command) is var (code, message))
        {
            RefuseHere(command, code, message);
            return;
        }
        Interlocked.Increment(ref _unanswered);
        var fields = command.Fields;
        _ = command.Name switch
        {
            "create" => ToRoomAsync(command, new CreateCommand(User) { IsAttended = true, Title = fields.Title, Topic = fields.Topic }, RoomWish.Create, _stays.Begin(command.Room!, isLeave: false)),
            "join" => ToRoomAsync(command, new JoinCommand(User) { IsAttended = true }, RoomWish.Join, _stays.Begin(command.Room!, isLeave: false)),
            "leave" => ToRoomAsync(command, new LeaveCommand(User), null, _stays.Begin(command.Room!, isLeave: true)),
            "say" => ToRoomAsync(command, new SayCommand(User, command.Text!) { Reply = fields.Reply, Files = fields.Files }, RoomWish.Speak),
            "edit" => ToRoomAsync(command, new EditCommand(User, fields.Seq, command.Text!), RoomWish.Speak),
            "delete" => ToRoomAsync(command, new DeleteCommand(User, fields.Seq)),
            "react" => ToRoomAsync(command, new ReactCommand(User, fields.Seq, command.Text!, fields.IsOff), RoomWish.Speak),
            "schedule" => ToRoomAsync(command, new ConferenceCommand.Schedule(User, command.Conference!.Plan!), RoomWish.Create),
            "do" when command.Conference is { } conference => ToRoomAsync(command, new ConferenceCommand.Do(User, conference.Act, conference.Whom, conference.Media)),
            "do" => ToRoomAsync(command, new ManageCommand(User, fields.Act!.Value, fields.Whom, command.Text ?? "")),
            "state" => SeeToAsync(command, StateAsync),
            "publish" or "subscribe" or "answer" or "candidates" or "stop" => SeeToAsync(command, MediaAsync),
            "history" => SeeToAsync(command, HistoryAsync),
            "attach" => SeeToAsync(command, AttachAsync),
            "file" => SeeToAsync(command, FileAsync),
            "search" => SeeToAsync(command, SearchAsync),
            "members" => SeeToAsync(command, MembersAsync),
            "rooms" => SeeToAsync(command, RoomsAsync),
            "read" => SeeToAsync(command, ReadUpToAsync),
            "typing" => SeeToAsync(command, TypingAsync),
            "status" => SeeToAsync(command, StatusAsync),
            "watch" => SeeToAsync(command, WatchAsync),
            "ping" => SeeToAsync(command, PingAsync),
            _ => SeeToAsync(command, PresenceAsync),
        };
    }

    private async Task ToRoomAsync(ClientFrame.Command command, RoomCommand what, RoomWish? wish = null, Stay? stay = null)
    {
        // One that was refused here never reaches the room: whoever follows it follows what it followed.
        var after = command.Prev;
        lock (_refusedHere)
            while (after > 0 && _refusedHere.TryGetValue(after, out var earlier)) after = earlier;
        RoomReply? reply = null;
        byte[] answer;
        long? begins = null;
        RoomAccess former = default;
        try
        {
            var key = KeyOf(command.Room!)!;
            if (wish is { } asked && _gateway.Policy is { } policy
                && await policy.WhyNotAsync(Credentials.Principal, asked, key).ConfigureAwait(false) is { } why)
            {
                NoteRefused(command);
                answer = ServerFrames.Error(command.Id, nameof(RoomRefusal.NotAllowed), why, retry: false);
            }
            else if (wish == RoomWish.Speak && _gateway.CountMessage(User, key) is ( > 0 and var pause, var reason))
            {
                answer = ServerFrames.Error(command.Id, CodeOf(HostFailure.Busy), reason, retry: true, pause);
            }
            else
            {
                var before = stay is { IsLeave: true } ? StandingIfResumingAsync(command.Room!) : null;
                reply = await _host.ExecuteAsync(key, _isAdmin ? what with { IsAdmin = true } : what, new CommandId(_client, command.Id), after).ConfigureAwait(false);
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
        Interlocked.Decrement(ref _unanswered);
        if (stay is null) Answer(answer);
        else Settle(command.Room!, stay, reply, answer, begins, former);
    }

    /// <summary>Where a stream begins that is to show the newest items alone; null where the room is streamed already, and goes on where it is.</summary>
    private long? BeginOf(ClientFrame.Command command, RoomReply reply)
    {
        lock (_lock)
        {
            if (_rooms.ContainsKey(command.Room!) || _resuming.ContainsKey(command.Room!)) return null;
        }
        return RoomAccess.Of(command.Room!, reply).Clamp(reply.Head - command.Fields.Newest);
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
        : ServerFrames.Error(command.Id, reply.Refusal.ToString(), Explain(reply.Refusal, command.Room!), retry: false);

    private void Settle(string room, Stay stay, RoomReply? reply, byte[] answer, long? begins, RoomAccess former) => _stays.Settle(room, stay, () =>
    {
        if (reply is not { Refusal: RoomRefusal.None }) NotDone(room, stay, answer);
        else if (stay.IsLeave) Leave(room, reply.Seq, former, answer);
        else Join(room, RoomAccess.Of(room, reply), begins ?? Math.Max(reply.Seq, reply.Since), answer);
    });

    private async Task StateAsync(ClientFrame.Command command)
    {
        var standing = await _host.StandingAsync(KeyOf(command.Room!)!, User, withState: true).ConfigureAwait(false);
        AnswerRead(standing.Conference is { } state
            ? ServerFrames.Ok(command.Id, w =>
            {
                ConferenceFrames.WriteState(w, state, standing.Head);
                MediaFields.Write(w, _gateway.Media?.IceServersFor(User) ?? []);
            })
            : ServerFrames.Error(command.Id, "NotInRoom", Explain(RoomRefusal.NotInRoom, command.Room!), retry: false));
    }

    /// <summary>Carried to the media server of the conference. Neither ordered nor remembered: whoever gets no answer begins anew.</summary>
    private async Task MediaAsync(ClientFrame.Command command)
    {
        var reply = _gateway.Media is { } media ? await media.CallAsync(ConferenceKey.NameOf(KeyOf(command.Room!)!), User, command.Media!).ConfigureAwait(false) : MediaReply.Failed(MediaFailure.Refused, "This server carries no media.");
        AnswerRead(reply.Failure is { } failure
            ? ServerFrames.Error(command.Id, $"Media{failure}", reply.Text, retry: false)
            : ServerFrames.Ok(command.Id, w => MediaFields.Write(w, reply)));
    }

    private async Task PresenceAsync(ClientFrame.Command command)
    {
        var people = await _host.PresenceOfAsync(command.Users).ConfigureAwait(false);
        AnswerRead(ServerFrames.Ok(command.Id, w =>
        {
            w.WriteStartArray("online");
            foreach (var person in people.Where(p => p.IsOnline)) w.WriteStringValue(person.User);
            w.WriteEndArray();
        }));
    }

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

    private void RefuseHere(ClientFrame.Command command, string code, string message)
    {
        NoteRefused(command);
        Answer(ServerFrames.Error(command.Id, code, message, retry: false));
    }

    private void NoteRefused(ClientFrame.Command command)
    {
        lock (_refusedHere)
        {
            if (_refusedHere.Count >= 2 * GatewayLimits.Unanswered) _refusedHere.Clear(); // The room then says OutOfOrder once, and the client names another prev.
            _refusedHere[command.Id] = command.Prev;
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
            return ServerFrames.Error(command.Id, "BadCommand", command.Name == "presence" ? "This server hosts no presence." : NotHosted(command.Room!), retry: false);
        // While the store is away clients come back within a second of its return, not all at the same moment.
        int? after = failure.IsRetryable && _host.State is HostState.StoreAway ? Random.Shared.Next(500, 1_000) : null;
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
