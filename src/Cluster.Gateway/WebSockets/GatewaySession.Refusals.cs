using ActorCluster.Chat;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>What is refused, and why, in words for people.</summary>
internal sealed partial class GatewaySession
{
    /// <summary>What is wrong with a command that need not be carried anywhere to be refused; null for nothing.</summary>
    private (string Code, string Message)? WhyNot(ClientFrame.Command command)
    {
        if (Volatile.Read(ref _unanswered) >= GatewayLimits.Unanswered) return ("TooManyUnanswered", $"{GatewayLimits.Unanswered} commands are unanswered; wait for answers first.");
        var isConference = command.Room is not null && ConferenceKey.Is(command.Room);
        switch (command.Name)
        {
            case "ping" or "rooms":
                return null;
            case "presence":
                return command.Users.Length is < 1 or > GatewayLimits.ListMax ? ("BadCommand", $"presence needs 1 to {GatewayLimits.ListMax} users.") : null;
            case "search" when command.Text is not { Length: >= 1 and <= RoomSearch.TextCharactersMax } || command.Limit is < 1 or > GatewayLimits.FoundMax:
                return ("BadCommand", $"search needs a text of 1 to {RoomSearch.TextCharactersMax} characters, and a limit of 1 to {GatewayLimits.FoundMax}.");
            case "search" when command.Room is null:
                return null;
            case "watch":
                return command.Users.Length > GatewayLimits.WatchedMax || command.Users.Any(user => !ChatNames.IsUser(user)) ? ("BadCommand", $"watch needs {GatewayLimits.WatchedMax} users at most, each with a name that can be one.") : null;
            case "status":
                return command.Fields.Show is null || command.Text?.Length > PresenceClient.TextCharactersMax || !ChatNames.IsLine(command.Text ?? "")
                    ? ("BadCommand", $"status needs a show: available, away, busy, doNotDisturb or invisible; and a text of {PresenceClient.TextCharactersMax} characters at most, or none.")
                    : null;
            case "schedule" or "state" or "publish" or "subscribe" or "answer" or "candidates" or "stop" when !isConference:
                return ("BadCommand", $"{command.Name} needs a conference.");
            case "say" when isConference && command.Fields.Files.Count > 0:
                return ("BadCommand", "There are no files in a conference.");
            case "edit" or "delete" or "react" or "typing" or "attach" or "file" when isConference:
                return ("BadCommand", $"There is no {command.Name} in a conference.");
            case "create" or "join" or "leave" or "say" or "edit" or "delete" or "react" or "do" or "read" or "typing" or "history" or "members" or "attach" or "file" when command.Room is null:
                return ("BadCommand", $"{command.Name} needs a room.");
        }
        if (command.Room is not null && KeyOf(command.Room) is null)
            return ("BadRoomName", $"A room's name has 1 to {ChatNames.CharactersMax} characters, no control characters, and something to see in it.");
        return command.Name switch
        {
            "create" => ChatNames.IsLine(command.Fields.Title) && ChatNames.IsLine(command.Fields.Topic) ? null : ("BadCommand", "create: a title or topic has a control character."),
            "join" => command.Fields.Newest > GatewayLimits.ListMax ? ("BadCommand", $"join: newest is {GatewayLimits.ListMax} at most.") : null,
            "search" or "leave" or "schedule" or "state" or "publish" or "subscribe" or "answer" or "candidates" or "stop" or "typing" => null,
            "say" => command.Text is null ? ("BadCommand", "say needs a text; the empty text is legal.") : WhyNotFiles(command),
            "attach" => WhyNotFiles(command),
            "file" => RoomFile.IsId(command.Fields.File) ? null : ("BadCommand", "file needs the id of one, as the message that carries it has it."),
            "edit" => command.Text is null || command.Fields.Seq == 0 ? ("BadCommand", "edit needs the seq of a message, and a text.") : null,
            "delete" or "read" => command.Fields.Seq == 0 ? ("BadCommand", $"{command.Name} needs the seq of a message.") : null,
            "react" => command.Fields.Seq == 0 || command.Text is null || !ChatNames.IsEmoji(command.Text) ? ("BadCommand", $"react needs the seq of a message, and a text that is one emoji of at most {ChatNames.EmojiMax} characters.") : null,
            "do" when isConference => null,
            "do" => WhyNot(command.Fields, command.Text ?? ""),
            "history" when command.Limit is < 1 or > GatewayLimits.ListMax => ("BadCommand", $"history needs a limit of 1 to {GatewayLimits.ListMax}."),
            "history" => command.After < 0 == (command.Fields.Before == 0) ? ("BadCommand", "history needs an after of 0 or more, or a before of 1 or more.") : null,
            "members" => command.Limit is < 1 or > GatewayLimits.ListMax ? ("BadCommand", $"members needs a limit of 1 to {GatewayLimits.ListMax}.") : null,
            _ => ("BadCommand", "Unknown cmd; there are create, join, leave, say, edit, delete, react, do, read, typing, history, search, members, attach, file, rooms, presence, status, watch and ping, and for conferences schedule, do, state, publish, subscribe, answer, candidates and stop."),
        };
    }

    private static (string Code, string Message)? WhyNot(RoomFields fields, string text)
    {
        if (fields.Act is not { } act) return ("BadCommand", $"do: {RoomFields.Acts}");
        if (act is RoomAct.Title or RoomAct.Topic && !ChatNames.IsLine(text)) return ("BadCommand", "do: the text has a control character.");
        if (act is RoomAct.Title or RoomAct.Topic or RoomAct.Close or RoomAct.Open) return null;
        return ChatNames.IsUser(fields.Whom) ? null : ("BadCommand", $"do: {ConferenceFields.NameOf(act.ToString())} needs whom, a name of 1 to {ChatNames.CharactersMax} characters.");
    }

    private static string Explain(RoomRefusal refusal, string room) => refusal switch
    {
        RoomRefusal.NotInRoom => $"You are not in {RoomKey.Describe(room)}; join it first.",
        RoomRefusal.RoomExists when ConferenceKey.Is(room) => $"The name {ConferenceKey.NameOf(room)} was used for a conference; take another one, or join it.",
        RoomRefusal.RoomExists => $"Room {room} exists; join it.",
        RoomRefusal.TextTooLong => $"A message has at most {ChatRoom.TextCharactersMax} characters, a title {ChatRoom.TitleCharactersMax}, a topic {ChatRoom.TopicCharactersMax}; split or shorten it.",
        RoomRefusal.RoomFull when ConferenceKey.Is(room) => $"{RoomKey.Describe(room, asBeginning: true)} is full.",
        RoomRefusal.RoomFull => $"Room {room} has {ChatRoom.MembersMax} members, the most a room may have.",
        RoomRefusal.Waiting => "You wait until a host lets you in, or until it opens; join again to see.",
        RoomRefusal.Locked => $"{RoomKey.Describe(room, asBeginning: true)} is locked; ask a host to unlock it.",
        RoomRefusal.Ended => $"{RoomKey.Describe(room, asBeginning: true)} has ended.",
        RoomRefusal.Removed => $"You were removed from {RoomKey.Describe(room)}.",
        RoomRefusal.NotHost => "Only a host may do that, or only the person himself.",
        RoomRefusal.NobodyThere => "Nobody of that name is there, or waits.",
        RoomRefusal.LastHost => "A conference keeps one host; make somebody else a host first.",
        RoomRefusal.MediaNotAllowed => $"{RoomKey.Describe(room, asBeginning: true)} is not for such media.",
        RoomRefusal.NotInvited => "There is no such room, or you are not invited to it.",
        RoomRefusal.NotAllowed => "Your role in this room does not let you do that.",
        RoomRefusal.Closed => $"{RoomKey.Describe(room, asBeginning: true)} is closed: it can be read, and an owner can open it again.",
        RoomRefusal.LastOwner => "A room keeps one owner; make somebody else an owner first.",
        RoomRefusal.NoSuchMessage => "There is no such message, or it was deleted.",
        RoomRefusal.TooManyReactions => $"A message has at most {ChatRoom.ReactionsMax} kinds of reactions, by {ChatRoom.ReactingMax} people each.",
        RoomRefusal.NoSuchFile => "There is no such file, or it is not for you; a file is said once, by whoever has sent it, where he has sent it.",
        _ => refusal.ToString(),
    };
}
