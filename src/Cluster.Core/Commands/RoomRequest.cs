using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Carries any <see cref="RoomCommand"/> to its room. What the room rejects is in the reply.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="Command">What is asked.</param>
/// <param name="Id">The idempotency key.</param>
/// <param name="After">As in <see cref="IRoomHost.ExecuteAsync"/>.</param>
internal sealed record RoomRequest(string Room, RoomCommand Command, CommandId Id, long After = IRoomHost.Unordered)
    : Request<RoomReply>(Room)
{
    /// <summary>The code of a command that not all members know yet.</summary>
    public const string NotSupported = "NotSupported";

    /// <summary>A longer text might not fit into a frame between nodes, and no room takes it.</summary>
    private const int CharactersSentMax = Draft.CharactersMax;

    /// <inheritdoc cref="JoinCommand.Device" />
    public ulong Device { get; init; }

    /// <summary>The caller runs no code of the application's after the answer, and never blocks.</summary>
    public bool ContinuesInline { get; init; }

    public override RoomEffects Effects => Command.Effects;

    public override bool FavoursAdmins => Effects != RoomEffects.None && Command is not (SayCommand or EditCommand);

    /// <summary>Nobody must wait to leave, or to protect themselves or a conference.</summary>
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

    /// <summary>Whether a reply means that the caller's own list of rooms has changed.</summary>
    public static bool ChangesOwnList(RoomCommand command, RoomReply? reply) =>
        command is CreateCommand or JoinCommand or LeaveCommand or ConferenceCommand.Schedule
        && reply is null or { Refusal: RoomRefusal.None, Remark: ReplyRemark.None };

    public override Rejection? Validate(Caller caller) => Command.Validate(RoomKey.KindOf(Room!));

    public override async Task<Result<RoomReply>> HandleAsync(RequestContext context)
    {
        var needed =
            Command is JoinCommand && context.Caller.Guest is not null ? ConferenceWire.Guests
            : Command is DeleteCommand && ConferenceKey.Is(Room!) ? ConferenceWire.Capability
            : Command.Capability ?? RoomCodecs.All.Of(Command).Capability;
        if (needed is not null && UnlessAllHave(needed, context.Host) is { } unknown)
            return unknown;
        if (context.Caller.IsTrusted && Command.TextLength > CharactersSentMax)
            return Result.Of(new RoomReply(RoomRefusal.TextTooLong, 0, 0));

        if (
            MayCreateDotSegment()
            && (await context.Host.MembershipAsync(Room!, Command.User).ConfigureAwait(false)).Head == 0
        )
            return new Rejection(
                "BadRoomName",
                "A new room cannot be named '.' or '..', because a URL cannot have these names."
            );

        var command = AsSent(context);
        if (Invitations.InviteeOf(command) is { } invitee && !context.Caller.IsTrusted)
        {
            (command, var blocked) = await Invitations
                .CheckAsync(Room!, command, invitee, context.Host)
                .ConfigureAwait(false);
            if (blocked is not null)
                return blocked;
        }

        var answer = context.Caller.IsTrusted
            ? context.Host.ExecuteAsync(Room!, command, Id, After)
            : context.Host.ExecuteForClientAsync(Room!, command, Id, After, ContinuesInline);
        var hidesOrShows = command is JoinCommand or LeaveCommand && RoomKey.IsConversationOf(Room!, command.User);
        if (hidesOrShows && !await context.Host.Store.HideOrShowAsync(Room!, command, answer).ConfigureAwait(false))
            return Rejections.DatabaseUnavailable();
        var reply = await answer.ConfigureAwait(false);
        if (ChangesOwnList(Command, reply) || (reply.Seq > 0 && MayListOrUnlistCaller()))
            context.Host.Notice(Command.User);
        return Result.Of(reply);
    }

    /// <summary>
    /// Rejects the command, unless an earlier attempt of it has taken effect: then the result is that attempt's. Only the room knows
    /// that, and the client's next command waits until the room has seen this id.
    /// </summary>
    public async Task<Result<RoomReply>> RejectAsync(RequestContext context, Rejection rejection)
    {
        if (rejection.RetryAfterMs is not null)
            return rejection;
        var standIn = new FilteredCommand(Command.User) { MarkAsSent = Command.Fingerprint, HasKey = Command.HasKey };
        var result = await (this with { Command = standIn }).HandleAsync(context).ConfigureAwait(false);
        return result is { Rejection.Code: NotSupported } or { Value.Refusal: RoomRefusal.Filtered }
            ? rejection
            : result;
    }

    /// <summary>The room tells only the other users whose lists an event changes.</summary>
    private bool MayListOrUnlistCaller() =>
        Command switch
        {
            ManageCommand { Act: RoomAct.Invite or RoomAct.Remove or RoomAct.Ban } act => act.Whom == act.User,
            ConferenceCommand.Do
            {
                Act: ConferenceAct.Invite or ConferenceAct.Remove or ConferenceAct.Host or ConferenceAct.Unhost
            } act => act.Whom.Length == 0 || act.Whom == act.User,
            _ => false,
        };

    /// <summary>A conversation is named by users' ids, which the application chooses, and a join creates no private room.</summary>
    private bool MayCreateDotSegment() =>
        (Command, RoomKey.KindOf(Room!))
            is
                (CreateCommand or ConferenceCommand.Schedule, not RoomKind.Direct)
                or
                (JoinCommand, RoomKind.Public or RoomKind.Conference)
        && RoomKey.NameOf(Room!) is "." or "..";

    /// <summary>With what the caller is, and with what only a cluster of updated nodes can do.</summary>
    private RoomCommand AsSent(RequestContext context)
    {
        var command = context.Caller.IsAdmin ? Command with { IsAdmin = true } : Command;
        if (command is JoinCommand asked && context.Caller.Guest is { } link)
            command = asked with { GuestLink = link.Generation };
        if (
            command is SayCommand
            || !ConferenceKey.Is(Room!)
            || context.Host.MemberWithout(ConferenceWire.Capability) is not null
        )
            return command;
        return command switch
        {
            ConferenceCommand.Schedule schedule => schedule with { MayReopen = true },
            JoinCommand join => join with { Device = Device },
            CreateCommand create => create with { Device = Device },
            _ => command,
        };
    }

    public static Rejection? UnlessAllHave(string capability, IRoomHost host) =>
        host.State == HostState.NotServing
            ? new Rejection(nameof(HostFailure.Unavailable), "This node is not ready; ask again.")
            {
                RetryAfterMs = 500,
            }
        : host.MemberWithout(capability) is { } older
            ? new Rejection(
                NotSupported,
                $"Node {older} runs an older release that does not know this command. It works once all nodes are updated."
            )
        : null;
}
