using System.Text.Json;
using ActorCluster.Chat;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Search;
using ActorCluster.Users;
using To = ActorCluster.Gateway.Addressee;

namespace ActorCluster.Gateway;

/// <summary>All commands of the client protocol (docs/client-protocol.md, "Commands").</summary>
internal static class CommandBindings
{
    private static readonly Dictionary<string, CommandBinding> s_all = new(StringComparer.Ordinal)
    {
        ["create"] = new RoomBinding(To.Room, Create),
        ["join"] = new RoomBinding(
            To.Room,
            (user, _) => new JoinCommand(user) { IsAttended = true },
            f => f.Fields.Newest > GatewayLimits.ListMax ? $"a newest of {GatewayLimits.ListMax} at most" : null
        ),
        ["leave"] = new RoomBinding(To.Room, (user, _) => new LeaveCommand(user)),
        ["say"] = new RoomBinding(To.Room, Say, f =>
            f.Text is null && !f.Fields.IsStreamed ? "a text; the empty text is legal" : null
        ),
        ["append"] = new QueryBinding<Nothing>(
            To.ChatRoom,
            (room, f) => new AppendRequest(room!, f.Fields.Seq, f.Fields.Piece, f.Text ?? "", f.Fields.IsLast),
            lacks: Seq
        ),
        ["stopMessage"] = new RoomBinding(
            To.ChatRoom,
            (user, f) => new EndStreamCommand(user, f.Fields.Seq, StreamState.Stopped),
            Seq
        ),
        ["edit"] = new RoomBinding(
            To.ChatRoom,
            (user, f) => new EditCommand(user, f.Fields.Seq, f.Text!) { Data = f.Fields.Data },
            SeqAndText
        ),
        ["delete"] = new RoomBinding(To.Room, (user, f) => new DeleteCommand(user, f.Fields.Seq), Seq),
        ["react"] = new RoomBinding(
            To.ChatRoom,
            (user, f) => new ReactCommand(user, f.Fields.Seq, f.Text!, f.Fields.IsOff),
            SeqAndText
        ),
        ["pinMessage"] = new RoomBinding(To.ChatRoom, (user, f) => new PinCommand(user, f.Fields.Seq), Seq),
        ["unpinMessage"] = new RoomBinding(
            To.ChatRoom,
            (user, f) => new PinCommand(user, f.Fields.Seq, IsOff: true),
            Seq
        ),
        ["pinnedMessages"] = new QueryBinding<MessagePage>(
            To.ChatRoom,
            (room, f) => new PinnedMessagesRequest(room!, f.Fields.Before),
            RoomFrames.WritePage
        )
        {
            IsPage = true,
        },
        ["do"] = new RoomBinding(To.Room, Act, f =>
            f.Conference is null && f.Fields.Act is null ? $"an act: {RoomFields.Acts}" : null
        ),
        ["setData"] = new RoomBinding(To.ChatRoom, (user, f) => new SetDataCommand(user, f.Fields.Type, f.Fields.Data)),
        ["info"] = new QueryBinding<RoomInfo?>(
            To.ChatRoom,
            (room, _) => new RoomInfoRequest(room!),
            (json, room, _) => RoomFrames.WriteInfo(json, room ?? new RoomInfo(""))
        ),
        ["read"] = new QueryBinding<Nothing>(
            To.Room,
            (room, f) => new ReadUpToRequest(room!, f.Fields.Seq),
            lacks: Seq
        ),
        ["typing"] = new(To.ChatRoom),
        ["focus"] = new(To.RoomOrNobody),
        ["history"] = new(To.Room, HistoryRange),
        ["search"] = new QueryBinding<MessagePage>(
            To.RoomOrNobody,
            (room, f) => new SearchRequest(room, QueryOf(f), f.Limit, f.Fields.Before),
            RoomFrames.WritePage
        )
        {
            IsPage = true,
        },
        ["mentions"] = new QueryBinding<MessagePage>(
            To.Nobody,
            (_, f) => new MentionsRequest(f.Limit, f.Fields.Before),
            RoomFrames.WritePage
        )
        {
            IsPage = true,
        },
        ["directory"] = new QueryBinding<DirectoryPage>(
            To.Nobody,
            (_, f) => new DirectoryRequest(f.Text ?? "", f.Fields.Behind, f.Limit),
            (json, page, _) => WriteDirectory(json, page)
        )
        {
            IsPage = true,
        },
        ["block"] = new RoomBinding(To.ChatRoom, (user, f) => new BlockCommand(user, f.Fields.IsOff)),
        ["blocked"] = new QueryBinding<IReadOnlyList<string>>(
            To.Nobody,
            (_, _) => new BlockedUsersRequest(),
            (json, users, _) => UserFrames.WriteBlocked(json, users)
        ),
        ["members"] = new QueryBinding<IReadOnlyList<RoomMember>>(
            To.Room,
            (room, f) => new MembersRequest(room!, f.Fields.Behind, f.Limit) { Invited = f.Fields.Invited },
            (json, members, _) => RoomFrames.WriteMembers(json, members)
        ),
        ["attach"] = new(To.ChatRoom, f => f.Fields.Bytes < 0 ? "bytes, the length of the file" : null),
        ["file"] = new(To.ChatRoom, f =>
            RoomFile.IsId(f.Fields.File) ? null : "the id of one, as the message that carries it has it"
        ),
        ["rooms"] = new QueryBinding<OwnRoomsPage>(
            To.Nobody,
            (_, f) => new OwnRoomsRequest(Math.Max(0, f.After)),
            WriteOwn
        )
        {
            IsPage = true,
        },
        ["presence"] = new QueryBinding<IReadOnlyList<PersonPresence>>(
            To.Nobody,
            (_, f) => new PresenceQuery(f.Users) { Unknown = f.Unknown.Length },
            WriteOnline
        ),
        ["users"] = new QueryBinding<IReadOnlyList<UserProfile>>(
            To.Nobody,
            (_, f) => new UsersRequest(f.Users, f.Text, f.Limit) { Unknown = f.Unknown.Length },
            (json, profiles, _) => UserFrames.WriteProfiles(json, profiles)
        ),
        ["renew"] = new(To.Nobody),
        ["status"] = new QueryBinding<Nothing>(
            To.Nobody,
            (_, f) => new StatusRequest(f.Fields.Show!.Value, f.Text ?? ""),
            lacks: f => f.Fields.Show is null ? "a show: available, away, busy, doNotDisturb or invisible" : null
        ),
        ["watch"] = new(To.Nobody, Watched),
        ["ping"] = new(To.Nobody),
        ["schedule"] = new RoomBinding(To.Conference, (user, f) =>
            new ConferenceCommand.Schedule(user, f.Conference!.Plan!)
        ),
        ["reschedule"] = new RoomBinding(To.Conference, (user, f) =>
            new ConferenceCommand.Reschedule(user, f.Conference!.Plan!.Starts)
        ),
        ["state"] = new QueryBinding<(ConferenceState State, MembershipStatus Status)>(
            To.Conference,
            (room, _) => new ConferenceStateRequest(room!),
            WriteState
        ),
        ["guestLink"] = new QueryBinding<(string Token, DateTimeOffset Expires)>(
            To.Conference,
            GuestLinkOf,
            WriteGuestLink
        ),
        ["publish"] = MediaCall(),
        ["subscribe"] = MediaCall(),
        ["answer"] = MediaCall(),
        ["candidates"] = MediaCall(),
        ["stop"] = MediaCall(),
        [EntityFields.Send] = new(To.Nobody),
        [EntityFields.State] = new(To.Nobody),
        [EntityFields.Follow] = new(To.Nobody),
        [EntityFields.Unfollow] = new(To.Nobody),
    };

    public static Rejection Unknown { get; } =
        new(Rejection.BadCommand, "Unknown cmd. The client protocol lists all, such as join, say and history.");

    public static Rejection BadRoomName { get; } =
        new(
            "BadRoomName",
            $"A room's name has 1 to {ChatNames.CharactersMax} characters, no control characters, and something to see in it."
        );

    public static CommandBinding? Find(string name) => s_all.GetValueOrDefault(name);

    private static QueryBinding<MediaReply> MediaCall() =>
        new(
            To.Conference,
            (room, f) => new MediaCallRequest(room!, f.Media!),
            (json, reply, _) => MediaFields.Write(json, reply)
        );

    private static CreateCommand Create(string user, ClientFrame.Command frame) =>
        new(user)
        {
            IsAttended = true,
            Title = frame.Fields.Title,
            Topic = frame.Fields.Topic,
            Type = frame.Fields.Type,
            Data = frame.Fields.Data,
        };

    private static SayCommand Say(string user, ClientFrame.Command frame) =>
        new(user, frame.Text ?? "")
        {
            Reply = frame.Fields.Reply,
            Files = frame.Fields.Files,
            Type = frame.Fields.Type,
            Data = frame.Fields.Data,
            IsStreamed = frame.Fields.IsStreamed,
        };

    private static RoomCommand Act(string user, ClientFrame.Command frame) =>
        frame.Conference is { } conference
            ? new ConferenceCommand.Do(user, conference.Act, conference.Whom, conference.Media)
            : new ManageCommand(user, frame.Fields.Act!.Value, frame.Fields.Whom, frame.Text ?? "");

    private static MessageQuery QueryOf(ClientFrame.Command frame) =>
        new(frame.Text ?? "")
        {
            Author = frame.Fields.Author,
            ReplyTo = frame.Fields.Reply,
            Since = frame.Fields.Since,
            Until = frame.Fields.Until,
        };

    private static GuestLinkRequest GuestLinkOf(string? room, ClientFrame.Command frame) =>
        new(
            room!,
            frame.Fields.Until == long.MaxValue
                ? null
                : DateTimeOffset.FromUnixTimeMilliseconds(
                    Math.Min(frame.Fields.Until, DateTimeOffset.MaxValue.ToUnixTimeMilliseconds())
                )
        );

    private static void WriteGuestLink(
        Utf8JsonWriter json,
        (string Token, DateTimeOffset Expires) link,
        QueryContext asked
    )
    {
        json.WriteString("token", link.Token);
        json.WriteNumber("until", link.Expires.ToUnixTimeMilliseconds());
    }

    private static void WriteOwn(Utf8JsonWriter json, OwnRoomsPage page, QueryContext asked)
    {
        RoomFrames.WriteOwn(json, page.Rooms, asked.Caller.User);
        if (page.Next > 0)
            json.WriteNumber("after", page.Next);
    }

    private static void WriteDirectory(Utf8JsonWriter json, DirectoryPage page)
    {
        RoomFrames.WriteListed(json, page.Rooms);
        if (page.Next.Length > 0)
            json.WriteString("behind", page.Next);
    }

    private static string? Seq(ClientFrame.Command frame) => frame.Fields.Seq == 0 ? "the seq of a message" : null;

    private static string? SeqAndText(ClientFrame.Command frame) =>
        frame.Fields.Seq == 0 || frame.Text is null ? "the seq of a message, and a text" : null;

    private static string? HistoryRange(ClientFrame.Command frame) =>
        frame.Limit is < 1 or > GatewayLimits.ListMax ? $"a limit of 1 to {GatewayLimits.ListMax}"
        : (frame.After < 0) == (frame.Fields.Before == 0) ? "an after of 0 or more, or a before of 1 or more"
        : null;

    private static string? Watched(ClientFrame.Command frame) =>
        frame.Users.Length > GatewayLimits.WatchedMax || !frame.Users.All(ChatNames.IsUser)
            ? $"{GatewayLimits.WatchedMax} users at most, each with a name that can be one"
            : null;

    private static void WriteOnline(Utf8JsonWriter json, IReadOnlyList<PersonPresence> people, QueryContext asked)
    {
        json.WriteStartArray("online");
        foreach (var person in people.Where(person => person.IsOnline))
            json.WriteStringValue(person.User);
        json.WriteEndArray();
        UserFrames.WriteUnknown(json, asked.Frame.Unknown);
    }

    private static void WriteState(
        Utf8JsonWriter json,
        (ConferenceState State, MembershipStatus Status) known,
        QueryContext asked
    )
    {
        ConferenceFrames.WriteState(json, known.State, known.Status, asked.Caller.User);
        MediaFields.Write(json, asked.Dispatcher.Media?.IceServersFor(asked.Caller.User) ?? []);
    }
}
