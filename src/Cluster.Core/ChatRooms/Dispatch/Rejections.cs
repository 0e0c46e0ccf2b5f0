using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>Creates the rejections that many requests share, with the messages that users see.</summary>
internal static class Rejections
{
    /// <summary>A retry delay in milliseconds. It is random, so that clients do not all retry at once.</summary>
    public static int RetryDelayMs => Random.Shared.Next(250, 1_000);

    public static Rejection Overloaded() =>
        new(nameof(CallFailure.Busy), "The server is overloaded; send it again later.") { RetryAfterMs = RetryDelayMs };

    public static Rejection Of(RoomRefusal refusal, string room) => new(refusal.ToString(), Explain(refusal, room));

    public static Rejection Of(RoomReply reply, string room) =>
        reply switch
        {
            { Starts: { } starts } => new(
                nameof(RoomRefusal.Waiting),
                RoomKey.Describe(room, capitalize: true)
                    + FormattableString.Invariant(
                        $" starts at {starts.UtcDateTime:yyyy-MM-dd HH:mm} UTC. Join again then."
                    )
            )
            {
                Starts = starts,
            },
            { Remark: ReplyRemark.HostAway } => new(
                nameof(RoomRefusal.Waiting),
                "No host is present. You must wait until one comes and lets you in; join again to check."
            ),
            _ => Of(reply.Refusal, room),
        };

    public static Rejection OtherDevice(string room) =>
        new("OtherDevice", $"You have joined {RoomKey.Describe(room)} on another device.");

    /// <summary>Creates the rejection for a database outage. Clients retry within a second, at random times.</summary>
    public static Rejection DatabaseUnavailable() =>
        new(nameof(CallFailure.StoreUnavailable), "The database is unavailable; try again.")
        {
            RetryAfterMs = Random.Shared.Next(500, 1_000),
        };

    /// <summary>
    /// Returns null if a page size is between 1 and <paramref name="max"/>, and otherwise a rejection whose message
    /// begins with <paramref name="command"/>.
    /// </summary>
    public static Rejection? ValidatePageSize(long limit, int max, string command) =>
        limit < 1 || limit > max ? Rejection.OutOfRange("limit", $"{command} needs a limit of 1 to {max}.") : null;

    public static string Explain(RoomRefusal refusal, string room) =>
        refusal switch
        {
            RoomRefusal.NotInRoom => $"You are not in {RoomKey.Describe(room)}; join it first.",
            RoomRefusal.RoomExists when ConferenceKey.Is(room) => $"Conference {ConferenceKey.NameOf(room)} exists. "
                + "Join it, or choose another name; once it has ended, a host can schedule it again.",
            RoomRefusal.RoomExists => $"{RoomKey.Describe(room, capitalize: true)} exists; join it.",
            RoomRefusal.TextTooLong => $"A message has at most {ChatRoom.TextCharactersMax} characters, "
                + $"a title {ChatRoom.TitleCharactersMax}, "
                + $"a topic {ChatRoom.TopicCharactersMax}, a streamed message {Draft.CharactersMax}; "
                + "split or shorten it.",
            RoomRefusal.RoomFull when ConferenceKey.Is(room) => $"{RoomKey.Describe(room, capitalize: true)} is full.",
            RoomRefusal.RoomFull => $"{RoomKey.Describe(room, capitalize: true)} has reached a limit: "
                + $"it may have {ChatRoom.MembersMax} members, "
                + $"{ChatRoom.ListedMax} invitations and {ChatRoom.ListedMax} bans.",
            RoomRefusal.Waiting =>
                "You must wait until a host lets you in, or until the conference opens; join again to check.",
            RoomRefusal.Locked => $"{RoomKey.Describe(room, capitalize: true)} is locked; ask a host to unlock it.",
            RoomRefusal.Ended => $"{RoomKey.Describe(room, capitalize: true)} has ended.",
            // A caller who invites a banned user to a chat room gets this rejection too.
            RoomRefusal.Removed => $"You were removed from {RoomKey.Describe(room)}.",
            RoomRefusal.NotHost =>
                "Only a host may do that or, for some actions, only the participant to whom the action applies.",
            RoomRefusal.NobodyThere =>
                "That user is not in the room, or is not waiting, invited or banned as this action requires.",
            RoomRefusal.LastHost => "A conference must keep at least one host; make another user a host first.",
            RoomRefusal.MediaNotAllowed =>
                $"{RoomKey.Describe(room, capitalize: true)} does not allow this kind of media.",
            RoomRefusal.NotInvited => "There is no such room, or you are not invited to it.",
            RoomRefusal.NotAllowed =>
                "Your role in this room does not let you do that, or it is not allowed for that user or message.",
            RoomRefusal.Closed => $"{RoomKey.Describe(room, capitalize: true)} is closed: "
                + "it can be read, and an owner can open it again.",
            RoomRefusal.LastOwner => "A room must keep at least one owner; make another user an owner first.",
            RoomRefusal.NoSuchMessage => "There is no such message, or it was deleted.",
            RoomRefusal.TooManyReactions => $"A message has at most {ChatRoom.ReactionsMax} kinds of reactions, "
                + $"by {ChatRoom.ReactingMax} users each.",
            RoomRefusal.NoSuchFile => "There is no such file, or you do not have access to it. "
                + "A file can be attached once, by the user who uploaded it, in the same room.",
            RoomRefusal.Blocked => "This user does not accept messages or invitations from you.",
            RoomRefusal.LinkRevoked => "This guest link was revoked. Ask a host for a new one.",
            RoomRefusal.NotOnStage => Webinar.AudienceCannotSend,
            RoomRefusal.NoRaisedHand => "Only a user who has raised their hand can be brought on stage.",
            RoomRefusal.NotOpen => "The message is not open: it has ended, or was not streamed.",
            RoomRefusal.StillOpen => "The message is still being written. Edit it once it has ended.",
            RoomRefusal.WrongPiece =>
                "The piece does not follow the last one, or its number was used for another text. "
                    + "Number the pieces 1, 2, 3, and wait for each reply.",
            RoomRefusal.TooManyOpen =>
                $"A room has at most {OpenMessages.Max} open messages, and {OpenMessages.PerAuthorMax} per user. "
                    + "Try again when one has ended.",
            RoomRefusal.TooManyPins => $"A room has at most {PinnedMessages.Max} pinned messages; unpin one first.",
            _ => refusal.ToString(),
        };
}
