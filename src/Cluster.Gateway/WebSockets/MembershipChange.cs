using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>
/// Handles one create, join or leave command of a WebSocket, whose reply also starts or ends the room's stream.
/// </summary>
/// <remarks>
/// Create it before the command is dispatched, and call <see cref="Complete"/> once, whatever the outcome.
/// </remarks>
internal sealed class MembershipChange
{
    private readonly GatewaySession _session;
    private readonly ClientFrame.Command _command;
    private readonly string _key;
    private readonly PendingMembershipReply _pending;
    private readonly int _rechecks;
    private readonly Task<MembershipStatus?>? _beforeLeave;
    private StreamStart? _streamStart;
    private long _leaveSeq;

    public MembershipChange(GatewaySession session, ClientFrame.Command command, string key, bool isLeave)
    {
        _session = session;
        _command = command;
        _key = key;
        _pending = Subscriptions.MembershipReplies.Begin(Room, isLeave);
        _rechecks = session.Subscriber.RecheckCount;

        // If the room's stream is still being resumed after a reconnect, the client may have missed items before this
        // leave. Ask for the membership now, because after the leave the room no longer reports what the user was
        // allowed to read.
        if (isLeave && Subscriptions.Resumes.Has(Room))
            _beforeLeave = TryGetMembershipAsync();
    }

    /// <summary>
    /// The device id to send with the command; 0 for none. A conference admits one device of a user at a time, and a
    /// join from another device replaces the current one. A connection that already streams the conference sends no id,
    /// so that it does not replace itself.
    /// </summary>
    public ulong Device => _pending.IsLeave || Subscriptions.Has(Room) ? 0 : _session.SignIn.Device;

    private string Room => _command.Room!;

    private SessionSubscriptions Subscriptions => _session.Subscriptions;

    /// <summary>Records that the room has accepted the command, and returns the encoded reply.</summary>
    public Task<byte[]> AcceptAsync(RoomReply reply) =>
        _pending.IsLeave ? AcceptLeaveAsync(reply) : AcceptJoinAsync(reply);

    /// <summary>Prepares the stream of an existing membership, and returns the encoded reply.</summary>
    /// <exception cref="CallFailedException">The room or the policy did not reply.</exception>
    public async Task<byte[]> SubscribeAsync()
    {
        var (status, rejection) = await _session.Subscriber.MembershipAsync(_key).ConfigureAwait(false);
        if (rejection is not null || status.JoinedSeq == 0)
            return ServerFrames.Error(_command.Id, rejection ?? Rejections.Of(RoomRefusal.NotInRoom, Room));
        var membership = new RoomReply(RoomRefusal.None, status.JoinedSeq, status.Members)
        {
            Head = status.Head,
            ReadsFrom = status.ReadsFrom,
        };
        return await AcceptJoinAsync(membership, status).ConfigureAwait(false);
    }

    /// <summary>Sends the reply once all earlier membership commands for this room have been replied to.</summary>
    public void Complete(byte[] replyFrame) => Subscriptions.MembershipReplies.Complete(Room, _pending, () =>
        {
            if (_streamStart is null)
                Subscriptions.OnFailed(Room, _pending, replyFrame);
            else if (_pending.IsLeave)
                Subscriptions.OnLeft(Room, _leaveSeq, _streamStart, replyFrame);
            else
                Subscriptions.OnJoined(Room, _streamStart, replyFrame);
        });

    private async Task<byte[]> AcceptLeaveAsync(RoomReply reply)
    {
        var before = _beforeLeave is null ? null : await _beforeLeave.ConfigureAwait(false);
        _leaveSeq = reply.Seq;
        var access = before is null ? default : RoomAccess.BeforeLeave(_key, before, reply.Seq);

        // If the leave was already committed when the membership was read, the room cannot tell whether the user had
        // been a member or had only declined an invitation. The user then gets the missed items only if the
        // application's policy would let them join.
        var needsJoinPermission = access.IsMember && access.Since != before!.JoinedSeq;
        if (
            needsJoinPermission
            && await _session.Subscriber.AuthorizeAsync(RoomEffects.Join, _key).ConfigureAwait(false) is not null
        )
            access = default;
        _streamStart = new StreamStart(access, After: 0, _rechecks);
        return ServerFrames.Ok(_command.Id, json => json.WriteNumber("seq", reply.Seq));
    }

    private async Task<byte[]> AcceptJoinAsync(RoomReply reply, MembershipStatus? status = null)
    {
        var access = RoomAccess.Of(Room, reply);

        // The command's "newest" field asks for the stream to start with that many existing items. It is ignored for a
        // room that is already streamed, which continues from its cursor.
        long? newestAfter =
            _command.Fields.Newest < 0 || Subscriptions.Has(Room)
                ? null
                : access.Clamp(reply.Head - _command.Fields.Newest);
        var at = newestAfter == reply.Head ? await TimeOfAsync(reply.Head, status).ConfigureAwait(false) : 0;
        _streamStart = new StreamStart(access, newestAfter ?? Math.Max(reply.Seq, reply.Since), _rechecks);
        return ServerFrames.Ok(_command.Id, json =>
        {
            json.WriteNumber("seq", reply.Seq);
            if (newestAfter is { } after)
                json.WriteNumber("after", after);
            if (at > 0)
                json.WriteNumber("at", at);
            json.WriteNumber("members", reply.Members);
            json.WriteNumber("head", reply.Head);
            if (RoomFrames.AddressFor(_session.User, _key) is var stored && stored != Room)
                json.WriteString("stored", RoomKey.NameOf(stored));
        });
    }

    private async Task<long> TimeOfAsync(long head, MembershipStatus? status)
    {
        status ??= await TryGetMembershipAsync().ConfigureAwait(false);
        try
        {
            return status is null ? 0 : await _session.Subscriber.TimeOfAsync(_key, head, status).ConfigureAwait(false);
        }
        catch (CallFailedException)
        {
            return 0; // The join has succeeded all the same.
        }
    }

    /// <summary>
    /// Returns the user's membership status; null if the room does not reply or the policy does not let the user read
    /// it.
    /// </summary>
    private async Task<MembershipStatus?> TryGetMembershipAsync()
    {
        try
        {
            return (await _session.Subscriber.MembershipAsync(_key).ConfigureAwait(false)).Value;
        }
        catch (CallFailedException)
        {
            return null;
        }
    }
}
