using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>A connection's create, join or leave, whose answer also begins or ends a stream.</summary>
/// <remarks>Create it before the command is dispatched, and call <see cref="Settle"/> once, whatever the outcome.</remarks>
internal sealed class MembershipChange
{
    private readonly GatewaySession _session;
    private readonly ClientFrame.Command _command;
    private readonly string _key;
    private readonly Stay _stay;
    private readonly int _rechecks;
    private readonly Task<MembershipStatus?>? _beforeLeave;
    private StreamStart? _stream;
    private long _seq;

    public MembershipChange(GatewaySession session, ClientFrame.Command command, string key, bool isLeave)
    {
        _session = session;
        _command = command;
        _key = key;
        _stay = Subscriptions.Stays.Begin(Room, isLeave);
        _rechecks = session.Subscriber.Rechecks;

        // After the leave, the room no longer says what the user could read.
        if (isLeave && Subscriptions.Resumes.Has(Room))
            _beforeLeave = TryMembershipAsync();
    }

    /// <summary>A connection that streams a conference is in the call already, and must not take it over from itself.</summary>
    public ulong Device => _stay.IsLeave || Subscriptions.Has(Room) ? 0 : _session.SignIn.Device;

    private string Room => _command.Room!;

    private SessionSubscriptions Subscriptions => _session.Subscriptions;

    /// <summary>The room has accepted the command. Returns the answer.</summary>
    public Task<byte[]> AcceptAsync(RoomReply reply) =>
        _stay.IsLeave ? AcceptLeaveAsync(reply) : AcceptJoinAsync(reply);

    /// <summary>Sends the answer when the earlier changes of this room are answered.</summary>
    public void Settle(byte[] answer) => Subscriptions.Stays.Settle(Room, _stay, () =>
        {
            if (_stream is null)
                Subscriptions.Failed(Room, _stay, answer);
            else if (_stay.IsLeave)
                Subscriptions.Left(Room, _seq, _stream, answer);
            else
                Subscriptions.Joined(Room, _stream, answer);
        });

    private async Task<byte[]> AcceptLeaveAsync(RoomReply reply)
    {
        var before = _beforeLeave is null ? null : await _beforeLeave.ConfigureAwait(false);
        _seq = reply.Seq;
        var access = before is null ? default : RoomAccess.BeforeLeave(_key, before, reply.Seq);

        // The room no longer says whether the user was a member, or has only declined an invitation.
        var isLikeJoin = access.IsMember && access.Since != before!.JoinedSeq;
        if (
            isLikeJoin
            && await _session.Subscriber.WhyNotAsync(RoomEffects.Join, _key).ConfigureAwait(false) is not null
        )
            access = default;
        _stream = new StreamStart(access, After: 0, _rechecks);
        return ServerFrames.Ok(_command.Id, w => w.WriteNumber("seq", reply.Seq));
    }

    private async Task<byte[]> AcceptJoinAsync(RoomReply reply)
    {
        var access = RoomAccess.Of(Room, reply);

        // A room that is streamed already goes on where it is.
        long? newestAfter =
            _command.Fields.Newest < 0 || Subscriptions.Has(Room)
                ? null
                : access.Clamp(reply.Head - _command.Fields.Newest);
        var at =
            newestAfter == reply.Head ? (await TryMembershipAsync().ConfigureAwait(false))?.TimeOf(reply.Head) ?? 0 : 0;
        _stream = new StreamStart(access, newestAfter ?? Math.Max(reply.Seq, reply.Since), _rechecks);
        return ServerFrames.Ok(_command.Id, w =>
        {
            w.WriteNumber("seq", reply.Seq);
            if (newestAfter is { } after)
                w.WriteNumber("after", after);
            if (at > 0)
                w.WriteNumber("at", at);
            w.WriteNumber("members", reply.Members);
            w.WriteNumber("head", reply.Head);
        });
    }

    /// <summary>Null if the room does not answer, or the policy does not let the user read it.</summary>
    private async Task<MembershipStatus?> TryMembershipAsync()
    {
        try
        {
            return (await _session.Subscriber.MembershipAsync(_key).ConfigureAwait(false)).Value;
        }
        catch (HostException)
        {
            return null;
        }
    }
}
