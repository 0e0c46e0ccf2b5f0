using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>
/// Sends a <see cref="RoomCommand"/> to its room. A rejection by the room is part of the <see cref="RoomReply"/>.
/// </summary>
/// <param name="Room">The room's key.</param>
/// <param name="Command">The command.</param>
/// <param name="Id">The idempotency key.</param>
/// <param name="After">
/// The number of the client's command that the room must handle first, as in <see cref="IRoomHost.ExecuteAsync"/>.
/// </param>
internal sealed record RoomRequest(string Room, RoomCommand Command, CommandId Id, long After = IRoomHost.Unordered)
    : Request<RoomReply>(Room)
{
    /// <summary>
    /// The longest text, in UTF-16 code units, that the application's calls send to a room. No room accepts a longer
    /// text, and it might not fit into a frame between nodes, so it is rejected here.
    /// </summary>
    private const int CharactersSentMax = Draft.CharactersMax;

    /// <inheritdoc cref="JoinCommand.Device" />
    public ulong Device { get; init; }

    /// <summary>
    /// Whether the caller may continue on the thread that delivers the reply. Such a caller must never block or run
    /// application code.
    /// </summary>
    public bool ContinuesInline { get; init; }

    public override RoomEffects Effects => Command.Effects;

    public override bool DependsOnAdmin => Effects != RoomEffects.None && Command is not (SayCommand or EditCommand);

    /// <summary>The rate limits never delay a leave, or an action that protects a user or a conference.</summary>
    public override RateCost Cost =>
        Command switch
        {
            LeaveCommand
            or ConferenceCommand.Do
            {
                Act: ConferenceAct.Mute
                    or ConferenceAct.Remove
                    or ConferenceAct.Unstage
                    or ConferenceAct.Lock
                    or ConferenceAct.End,
            } => RateCost.None,
            JoinCommand => RateCost.IfStored,
            EndStreamCommand => RateCost.Change,
            _ => Effects.HasFlag(RoomEffects.Speak) ? RateCost.Message : RateCost.Change,
        };

    /// <summary>
    /// Returns whether a command with this reply has changed the caller's own room list. If the reply is null because
    /// the outcome is unknown, a command that could change the list counts as having done so.
    /// </summary>
    public static bool ChangesOwnList(RoomCommand command, RoomReply? reply) =>
        command is CreateCommand or JoinCommand or LeaveCommand or ConferenceCommand.Schedule
        && reply is null or { Refusal: RoomRefusal.None, Remark: ReplyRemark.None };

    public override Rejection? Validate(Caller caller) => Command.Validate(RoomKey.KindOf(Room!));

    public override async Task<Result<RoomReply>> HandleAsync(RequestContext context)
    {
        if (Command is DeleteRoomCommand && !context.Caller.IsTrusted && !context.Host.Inbox.ClientsDeleteRooms)
            return new Rejection(
                nameof(RoomRefusal.NotAllowed),
                "This server does not let clients delete rooms (Cluster:Inbox:ClientsDeleteRooms)."
            );
        var length = Command is EditCommand edit ? edit.Text.Length : Command.TextLength;
        if (context.Caller.IsTrusted && length > CharactersSentMax)
            return Result.Of(new RoomReply(RoomRefusal.TextTooLong, 0, 0));

        if (
            MayCreateDotSegment()
            && !(await context.Host.MembershipAsync(Room!, Command.User).ConfigureAwait(false)).Exists
        )
            return new Rejection(
                "BadRoomName",
                "A new room cannot be named '.' or '..', because a URL cannot have these names."
            );

        var command = PrepareCommand(context);
        if (Invitations.InviteeOf(command) is { } invitee && !context.Caller.IsTrusted)
        {
            (command, var blocked) = await Invitations
                .CheckAsync(Room!, command, invitee, context.Host)
                .ConfigureAwait(false);
            if (blocked is not null)
                return blocked;
        }

        var pendingReply = context.Caller.IsTrusted
            ? context.Host.ExecuteAsync(Room!, command, Id, After)
            : context.Host.ExecuteForClientAsync(Room!, command, Id, After, ContinuesInline);

        // Leaving a direct conversation hides it from the user's room list, and joining shows it again.
        var hidesOrShows = command is JoinCommand or LeaveCommand && RoomKey.IsConversationOf(Room!, command.User);
        if (
            hidesOrShows
            && !await context.Host.Store.HideOrShowAsync(Room!, command, pendingReply).ConfigureAwait(false)
        )
            return Rejections.DatabaseUnavailable();
        var reply = await pendingReply.ConfigureAwait(false);
        if (ChangesOwnList(Command, reply) || (reply.Seq > 0 && MayChangeCallersList()))
            context.Host.NotifyRoomsChanged(Command.User);
        return Result.Of(reply);
    }

    /// <summary>
    /// Rejects the command, unless an earlier attempt of it has taken effect, in which case that attempt's result is
    /// returned. A placeholder command with the same id is sent to the room, because only the room knows about earlier
    /// attempts, and because the client's next command waits until the room has seen this id. A temporary rejection
    /// (one with a retry delay) is returned at once, because the client sends the command again.
    /// </summary>
    public async Task<Result<RoomReply>> RejectUnlessAppliedAsync(RequestContext context, Rejection rejection)
    {
        if (rejection.RetryAfterMs is not null)
            return rejection;
        var placeholder = new FilteredCommand(Command.User)
        {
            FingerprintAsSent = Command.Fingerprint,
            HasIdempotencyKey = Command.HasIdempotencyKey,
        };
        var result = await (this with { Command = placeholder }).HandleAsync(context).ConfigureAwait(false);
        return result is { Value.Refusal: RoomRefusal.Filtered } ? rejection : result;
    }

    /// <summary>
    /// Returns whether the command's target is the caller, and the action may change the caller's room list. The room
    /// notifies only other users of such changes, so this node must notify the caller.
    /// </summary>
    private bool MayChangeCallersList() =>
        Command switch
        {
            ManageCommand { Act: RoomAct.Invite or RoomAct.Remove or RoomAct.Ban } act => act.Whom == act.User,
            ConferenceCommand.Do
            {
                Act: ConferenceAct.Invite or ConferenceAct.Remove or ConferenceAct.Host or ConferenceAct.Unhost
            } act => act.Whom.Length == 0 || act.Whom == act.User,
            _ => false,
        };

    /// <summary>
    /// Returns whether the command could create a room named "." or "..". In a URL path these are dot segments, which
    /// are resolved away, so the room could not be addressed over HTTP.
    /// </summary>
    /// <remarks>
    /// Direct conversations are exempt, because they are named by user ids, which the application chooses. A join never
    /// creates a private room.
    /// </remarks>
    private bool MayCreateDotSegment()
    {
        var kind = RoomKey.KindOf(Room!);
        var mayCreate = Command switch
        {
            CreateCommand or ConferenceCommand.Schedule => kind != RoomKind.Direct,
            JoinCommand => kind is RoomKind.Public or RoomKind.Conference,
            _ => false,
        };
        return mayCreate && RoomKey.NameOf(Room!) is "." or "..";
    }

    /// <summary>
    /// Adds to the command who the caller is, and the fields that only a conference reads.
    /// </summary>
    private RoomCommand PrepareCommand(RequestContext context)
    {
        var command = context.Caller.IsAdmin ? Command with { IsAdmin = true } : Command;
        if (command is JoinCommand guestJoin && context.Caller.Guest is { } link)
            command = guestJoin with { GuestLinkGeneration = link.Generation };
        if (command is SayCommand)
            return command;
        if (!ConferenceKey.Is(Room!))
            return command switch
            {
                JoinCommand join when context.Caller.IsTrusted => join with { IsByServer = true },
                CreateCommand create when context.Caller.IsTrusted => create with { IsByServer = true },
                _ => command,
            };
        return command switch
        {
            ConferenceCommand.Schedule schedule => schedule with { MayReopen = true },
            JoinCommand join => join with { Device = Device },
            CreateCommand create => create with { Device = Device },
            _ => command,
        };
    }
}
