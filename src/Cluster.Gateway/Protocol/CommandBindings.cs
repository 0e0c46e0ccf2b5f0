using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Presence;
using ActorCluster.Reports;
using ActorCluster.Search;
using ActorCluster.Users;

namespace ActorCluster.Gateway;

/// <summary>
/// The table that maps each command name of the client protocol to its <see cref="CommandBinding"/>.
/// <see cref="CommandNames"/> describes the commands.
/// </summary>
/// <remarks>
/// The short texts in this class describe a missing or invalid field. Each completes the error message "NAME needs
/// ...", where NAME is the command.
/// </remarks>
internal static class CommandBindings
{
    private static readonly Dictionary<string, CommandBinding> s_bindings = new(StringComparer.Ordinal)
    {
        [CommandNames.Create] = new RoomBinding(AddressRequirement.Room, BindCreate),
        [CommandNames.Join] = new RoomBinding(
            AddressRequirement.Room,
            (user, frame) => new JoinCommand(user) { IsAttended = true, CreatesUnowned = frame.Fields.IsUnowned },
            RequireValidJoin
        ),
        [CommandNames.Leave] = new RoomBinding(AddressRequirement.Room, (user, frame) =>
            new LeaveCommand(user) { HidesUpTo = frame.Fields.UpTo }
        ),
        [CommandNames.Say] = new RoomBinding(AddressRequirement.Room, BindSay, frame =>
            frame.Text is null && !frame.Fields.IsStreamed ? "a text, which may be empty" : null
        ),
        [CommandNames.Append] = new UnorderedBinding<Nothing>(
            AddressRequirement.ChatRoom,
            (room, frame) =>
                new AppendRequest(room!, frame.Fields.Seq, frame.Fields.Piece, frame.Text ?? "", frame.Fields.IsLast),
            describeMissing: RequireSeq
        ),
        [CommandNames.StopMessage] = new RoomBinding(
            AddressRequirement.ChatRoom,
            (user, frame) => new EndStreamCommand(user, frame.Fields.Seq, StreamState.Stopped),
            RequireSeq
        ),
        [CommandNames.Edit] = new RoomBinding(
            AddressRequirement.ChatRoom,
            (user, frame) => new EditCommand(user, frame.Fields.Seq, frame.Text!) { Data = frame.Fields.Data },
            RequireSeqAndText
        ),
        [CommandNames.Delete] = new RoomBinding(
            AddressRequirement.Room,
            (user, frame) => new DeleteCommand(user, frame.Fields.Seq),
            RequireSeq
        ),
        [CommandNames.React] = new RoomBinding(
            AddressRequirement.ChatRoom,
            (user, frame) => new ReactCommand(user, frame.Fields.Seq, frame.Text!, frame.Fields.IsOff),
            RequireSeqAndText
        ),
        [CommandNames.PinMessage] = new RoomBinding(
            AddressRequirement.ChatRoom,
            (user, frame) => new PinCommand(user, frame.Fields.Seq),
            RequireSeq
        ),
        [CommandNames.UnpinMessage] = new RoomBinding(
            AddressRequirement.ChatRoom,
            (user, frame) => new PinCommand(user, frame.Fields.Seq, IsOff: true),
            RequireSeq
        ),
        [CommandNames.PinnedMessages] = new UnorderedBinding<MessagePage>(
            AddressRequirement.ChatRoom,
            (room, frame) => new PinnedMessagesRequest(room!, frame.Fields.Before),
            RoomFrames.WritePage
        )
        {
            HasLargeReply = true,
        },
        [CommandNames.Do] = new RoomBinding(AddressRequirement.Room, BindAction, frame =>
            frame.Conference is null && frame.Fields.Act is null ? $"an act: {RoomFields.Acts}" : null
        ),
        [CommandNames.SetData] = new RoomBinding(AddressRequirement.ChatRoom, (user, frame) =>
            new SetDataCommand(user, frame.Fields.Type, frame.Fields.Data)
        ),
        [CommandNames.Info] = new UnorderedBinding<RoomInfo?>(
            AddressRequirement.ChatRoom,
            (room, _) => new RoomInfoRequest(room!),
            (json, room, _) => RoomFrames.WriteInfo(json, room ?? new RoomInfo(""))
        ),
        [CommandNames.Read] = new UnorderedBinding<Nothing>(
            AddressRequirement.Room,
            (room, frame) => new ReadUpToRequest(room!, frame.Fields.Seq),
            describeMissing: RequireSeq
        ),
        [CommandNames.DeleteRoom] = new RoomBinding(AddressRequirement.ChatRoom, (user, _) =>
            new DeleteRoomCommand(user)
        ),
        [CommandNames.Receipts] = new UnorderedBinding<IReadOnlyList<ReadReceipt>>(
            AddressRequirement.ChatRoom,
            (room, _) => new ReceiptsRequest(room!),
            (json, receipts, _) => InboxFrames.WriteReceipts(json, receipts)
        ),
        [CommandNames.Notify] = new UnorderedBinding<Nothing>(
            AddressRequirement.ChatRoom,
            InboxFrames.BindNotify,
            describeMissing: InboxFrames.RequireChoice
        ),
        [CommandNames.Report] = new UnorderedBinding<long>(
            AddressRequirement.ChatRoom,
            ReportFrames.BindReport,
            (json, id, _) => json.WriteNumber("report", id)
        ),
        [CommandNames.Reports] = new UnorderedBinding<QueuePage>(
            AddressRequirement.OptionalRoom,
            (room, frame) => new QueueRequest(room, frame.Fields.Before, frame.Limit),
            (json, page, _) =>
            {
                if (ReportFrames.WriteQueue(json, page) is > 0 and var before)
                    json.WriteNumber("before", before);
            }
        )
        {
            HasLargeReply = true,
        },
        [CommandNames.Decide] = new UnorderedBinding<Nothing>(
            AddressRequirement.None,
            ReportFrames.BindDecide,
            describeMissing: frame => frame.Report!.Report > 0 ? null : "report, a report's id"
        ),
        [CommandNames.Decisions] = new UnorderedBinding<IReadOnlyList<Report>>(
            AddressRequirement.None,
            (_, _) => new DecisionsRequest(),
            (json, decided, context) => ReportFrames.WriteDecisions(json, decided, context.Caller.User)
        )
        {
            HasLargeReply = true,
        },
        [CommandNames.Typing] = new(AddressRequirement.ChatRoom),
        [CommandNames.Unsubscribe] = new(AddressRequirement.ChatRoom),
        [CommandNames.Focus] = new(AddressRequirement.OptionalRoom),
        [CommandNames.History] = new(AddressRequirement.Room, RequireHistoryRange),
        [CommandNames.Search] = new UnorderedBinding<MessagePage>(
            AddressRequirement.OptionalRoom,
            (room, frame) => new SearchRequest(room, BindSearchQuery(frame), frame.Limit, frame.Fields.Before),
            RoomFrames.WritePage
        )
        {
            HasLargeReply = true,
        },
        [CommandNames.Threads] = new UnorderedBinding<IReadOnlyList<MessageThread>>(
            AddressRequirement.ChatRoom,
            (room, frame) => new ThreadsRequest(room!, frame.Fields.Seqs),
            (json, threads, _) => ThreadFrames.WriteThreads(json, threads)
        )
        {
            HasLargeReply = true,
        },
        [CommandNames.Answers] = new UnorderedBinding<List<MissingAnswer>>(
            AddressRequirement.ChatRoom,
            (room, frame) => new AnswersRequest(room!, frame.Fields.Seqs),
            (json, answers, _) => ThreadFrames.WriteAnswers(json, answers)
        ),
        [CommandNames.Inviter] = new UnorderedBinding<string>(
            AddressRequirement.ChatRoom,
            (room, _) => new InviterRequest(room!),
            (json, inviter, _) => json.WriteString("inviter", inviter)
        ),
        [CommandNames.Mentions] = new UnorderedBinding<MessagePage>(
            AddressRequirement.None,
            (_, frame) => new MentionsRequest(frame.Limit, frame.Fields.Before),
            RoomFrames.WritePage
        )
        {
            HasLargeReply = true,
        },
        [CommandNames.Directory] = new UnorderedBinding<DirectoryPage>(
            AddressRequirement.None,
            (_, frame) => new DirectoryRequest(frame.Text ?? "", frame.Fields.Behind, frame.Limit),
            (json, page, _) => WriteDirectory(json, page)
        )
        {
            HasLargeReply = true,
        },
        [CommandNames.Block] = new RoomBinding(AddressRequirement.ChatRoom, (user, frame) =>
            new BlockCommand(user, frame.Fields.IsOff)
        ),
        [CommandNames.Blocked] = new UnorderedBinding<IReadOnlyList<string>>(
            AddressRequirement.None,
            (_, _) => new BlockedUsersRequest(),
            (json, users, _) => UserFrames.WriteBlocked(json, users)
        ),
        [CommandNames.Members] = new UnorderedBinding<IReadOnlyList<RoomMember>>(
            AddressRequirement.Room,
            (room, frame) =>
                frame.Fields.Banned
                    ? new BansRequest(room!, frame.Fields.Behind, frame.Limit)
                    : new MembersRequest(room!, frame.Fields.Behind, frame.Limit) { Invited = frame.Fields.Invited },
            (json, members, _) => RoomFrames.WriteMembers(json, members)
        ),
        [CommandNames.Attach] = new(AddressRequirement.ChatRoom, frame =>
            frame.Fields.Bytes < 0 ? "bytes, the length of the file" : null
        ),
        [CommandNames.File] = new(AddressRequirement.ChatRoom, frame =>
            RoomFile.IsId(frame.Fields.File) ? null : "the id of one file, as given in the message that carries it"
        ),
        [CommandNames.Rooms] = new UnorderedBinding<OwnRoomsPage>(
            AddressRequirement.None,
            (_, frame) => new OwnRoomsRequest(Math.Max(0, frame.After)) { WithLast = frame.Fields.WithLast },
            WriteOwnRooms
        )
        {
            HasLargeReply = true,
        },
        [CommandNames.Presence] = new UnorderedBinding<IReadOnlyList<PersonPresence>>(
            AddressRequirement.None,
            (_, frame) => new PresenceQuery(frame.Users) { UnknownCount = frame.UnknownUsers.Length },
            WriteOnline
        ),
        [CommandNames.Users] = new UnorderedBinding<IReadOnlyList<UserProfile>>(
            AddressRequirement.None,
            (_, frame) =>
                new UsersRequest(frame.Users, frame.Text, frame.Limit) { UnknownCount = frame.UnknownUsers.Length },
            (json, profiles, context) =>
            {
                UserFrames.WriteProfiles(json, profiles, context.Frame.WithoutAccount);
                UserFrames.WriteUnknown(json, context.Frame.UnknownUsers);
            }
        ),
        [CommandNames.Renew] = new(AddressRequirement.None),
        [CommandNames.Status] = new UnorderedBinding<Nothing>(
            AddressRequirement.None,
            (_, frame) => new StatusRequest(frame.Fields.Show!.Value, frame.Text ?? "") { Keeps = frame.Fields.Keeps },
            describeMissing: frame =>
                frame.Fields.Show is null ? "a show: available, away, busy, doNotDisturb or invisible" : null
        ),
        [CommandNames.Watch] = new(AddressRequirement.None, RequireWatchableUsers),
        [CommandNames.Ping] = new(AddressRequirement.None),
        [CommandNames.Schedule] = new RoomBinding(AddressRequirement.Conference, (user, frame) =>
            new ConferenceCommand.Schedule(user, frame.Conference!.Plan!)
        ),
        [CommandNames.Reschedule] = new RoomBinding(AddressRequirement.Conference, (user, frame) =>
            new ConferenceCommand.Reschedule(user, frame.Conference!.Plan!.Starts)
        ),
        [CommandNames.State] = new UnorderedBinding<(ConferenceState State, MembershipStatus Status)>(
            AddressRequirement.Conference,
            (room, _) => new ConferenceStateRequest(room!),
            WriteState
        ),
        [CommandNames.GuestLink] = new UnorderedBinding<(string Token, DateTimeOffset Expires)>(
            AddressRequirement.Conference,
            BindGuestLink,
            WriteGuestLink
        ),
        [CommandNames.Publish] = MediaCall(),
        [CommandNames.Subscribe] = MediaCall(),
        [CommandNames.Answer] = MediaCall(),
        [CommandNames.Candidates] = MediaCall(),
        [CommandNames.Stop] = MediaCall(),
        [EntityFields.Send] = new(AddressRequirement.None),
        [EntityFields.State] = new(AddressRequirement.None),
        [EntityFields.Follow] = new(AddressRequirement.None),
        [EntityFields.Unfollow] = new(AddressRequirement.None),
    };

    public static Rejection UnknownCommand { get; } =
        new(
            Rejection.BadCommand,
            "Unknown cmd. The client protocol lists all commands, such as join, say and history."
        );

    public static Rejection BadRoomName { get; } =
        new(
            "BadRoomName",
            $"A room name must have 1 to {ChatNames.CharactersMax} characters, "
                + "at least one of them visible, and no control characters."
        );

    public static CommandBinding? Find(string name) => s_bindings.GetValueOrDefault(name);

    private static UnorderedBinding<MediaReply> MediaCall() =>
        new(
            AddressRequirement.Conference,
            (room, frame) => new MediaCallRequest(room!, frame.Media!),
            (json, reply, _) => MediaFields.Write(json, reply)
        );

    private static CreateCommand BindCreate(string user, ClientFrame.Command frame) =>
        new(user)
        {
            IsAttended = true,
            Title = frame.Fields.Title,
            SharesHistory = frame.Fields.SharesHistory,
            Topic = frame.Fields.Topic,
            Type = frame.Fields.Type,
            Data = frame.Fields.Data,
        };

    private static SayCommand BindSay(string user, ClientFrame.Command frame) =>
        new(user, frame.Text ?? "")
        {
            Reply = frame.Fields.Reply,
            Answers = frame.Fields.Answers,
            IsInRoom = frame.Fields.IsInRoom,
            Files = frame.Fields.Files,
            Thumbnails = frame.Fields.Thumbnails,
            Type = frame.Fields.Type,
            Data = frame.Fields.Data,
            IsStreamed = frame.Fields.IsStreamed,
        };

    private static RoomCommand BindAction(string user, ClientFrame.Command frame) =>
        frame.Conference is { } conference
            ? new ConferenceCommand.Do(user, conference.Act, conference.Whom, conference.Media)
            : new ManageCommand(user, frame.Fields.Act!.Value, frame.Fields.Whom, frame.Text ?? "");

    private static MessageQuery BindSearchQuery(ClientFrame.Command frame) =>
        new(frame.Text ?? "")
        {
            Author = frame.Fields.Author,
            ReplyTo = frame.Fields.Reply,
            Since = frame.Fields.Since,
            Until = frame.Fields.Until,
        };

    private static GuestLinkRequest BindGuestLink(string? room, ClientFrame.Command frame) =>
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
        QueryContext context
    )
    {
        json.WriteString("token", link.Token);
        json.WriteNumber("until", link.Expires.ToUnixTimeMilliseconds());
    }

    private static void WriteOwnRooms(Utf8JsonWriter json, OwnRoomsPage page, QueryContext context)
    {
        var user = context.Caller.User;
        var rooms = context.Frame.Fields.Known is { } known
            ? RoomListDelta.WriteSame(json, page.Rooms, known, user)
            : page.Rooms;
        RoomFrames.WriteOwnRooms(json, rooms, user);
        if (page.Next > 0)
            json.WriteNumber("after", page.Next);
    }

    private static void WriteDirectory(Utf8JsonWriter json, DirectoryPage page)
    {
        RoomFrames.WriteDirectoryEntries(json, page.Rooms);
        if (page.Next.Length > 0)
            json.WriteString("behind", page.Next);
    }

    private static string? RequireValidJoin(ClientFrame.Command frame) =>
        frame.Fields switch
        {
            { Newest: > GatewayLimits.ListMax } => $"a newest of {GatewayLimits.ListMax} at most",
            { IfMember: true } when ConferenceKey.Is(frame.Room!) => "a chat room for ifMember",
            _ => null,
        };

    private static string? RequireSeq(ClientFrame.Command frame) =>
        frame.Fields.Seq == 0 ? "the seq of a message" : null;

    private static string? RequireSeqAndText(ClientFrame.Command frame) =>
        frame.Fields.Seq == 0 || frame.Text is null ? "the seq of a message, and a text" : null;

    private static string? RequireHistoryRange(ClientFrame.Command frame)
    {
        if (frame.Limit is < 1 or > GatewayLimits.ListMax)
            return $"a limit of 1 to {GatewayLimits.ListMax}";
        var hasAfter = frame.After >= 0;
        var hasBefore = frame.Fields.Before != 0;
        return hasAfter == hasBefore ? "an after of 0 or more, or a before of 1 or more" : null;
    }

    private static string? RequireWatchableUsers(ClientFrame.Command frame) =>
        frame.Users.Length > GatewayLimits.WatchedMax || !frame.Users.All(ChatNames.IsUser)
            ? $"{GatewayLimits.WatchedMax} users at most, each with a valid name"
            : null;

    private static void WriteOnline(Utf8JsonWriter json, IReadOnlyList<PersonPresence> presences, QueryContext context)
    {
        json.WriteStartArray("online");
        foreach (var presence in presences.Where(presence => presence.IsOnline))
            json.WriteStringValue(presence.User);
        json.WriteEndArray();
        UserFrames.WriteUnknown(json, context.Frame.UnknownUsers);
    }

    private static void WriteState(
        Utf8JsonWriter json,
        (ConferenceState State, MembershipStatus Status) conference,
        QueryContext context
    )
    {
        ConferenceFrames.WriteState(json, conference.State, conference.Status, context.Caller.User);
        MediaFields.Write(json, context.Dispatcher.Media?.IceServersFor(context.Caller.User) ?? []);
    }
}
