using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Gateway;

[assembly: CommandSet(typeof(MembershipCommands))]

namespace ActorCluster.Gateway;

/// <summary>The commands for joining, leaving and listing rooms.</summary>
internal static class MembershipCommands
{
    /// <summary>
    /// Makes the user a member, and starts the room's stream. It creates a public room, a direct conversation or a
    /// conference that does not exist, and joining again also succeeds. The stream starts after the user's join, even
    /// if the command is a retry. With <c>newest</c>, it starts with that many of the newest items that the user may
    /// read. A room that is already streaming on the connection continues where it is. With <c>ifMember</c>, the
    /// command only starts a chat room's stream: it fails with <c>NotInRoom</c> for a user who is not a member, and
    /// leaves a hidden conversation hidden. Use that for the rooms of a list, which may be older than a leave. With
    /// <c>unowned</c>, a chat room that the join creates has no owner.
    /// </summary>
    /// <value>A room; optional <c>newest</c> (0 to 500), <c>"ifMember":true</c> and <c>"unowned":true</c>.</value>
    /// <returns>
    /// <c>seq</c> is the item with which the user's current membership began, <c>head</c> is the room's newest item,
    /// and <c>members</c> is the number of members at that item. <c>after</c> is the <c>seq</c> after which the stream
    /// starts; it is present if the command had <c>newest</c>, unless the room was already streaming. <c>at</c> is the
    /// time of that item, for the next hello; it is present only if <c>after</c> equals <c>head</c> and the server
    /// knows the time. <c>stored</c> is the name that lists and read positions use, if the command spelled it
    /// differently.
    /// </returns>
    public static readonly CommandBinding Join = new RoomBinding(
        CommandNames.Join,
        AddressRequirement.Room,
        (user, frame) => new JoinCommand(user) { IsAttended = true, CreatesUnowned = frame.Flag("unowned") },
        RequireValidJoin
    )
    {
        Fields = [Field.Parsed("newest"), Field.Parsed("ifMember", FieldKind.Flag), Field.Flag("unowned")],
        ForGuests = GuestAccess.InTheirConference,
        Routes =
        [
            new("PUT /{kind}/{name}/members/me", "join", "Joins the room")
            {
                Description =
                    "A public room that does not exist is created. A direct conversation also begins with "
                    + "its first message.",
            },
        ],
    };

    /// <summary>
    /// Creates a room that the user owns, and starts its stream as <c>join</c> does. Fails with <c>RoomExists</c> if
    /// the name is taken.
    /// </summary>
    /// <value>
    /// A room; optional <c>title</c> (up to 100 characters), <c>topic</c> (up to 1,000), <c>type</c>, <c>data</c> and
    /// <c>"sharedHistory":true</c>, which lets the members of a private room read what precedes their join.
    /// </value>
    /// <returns><c>seq</c>, <c>members</c> and <c>head</c>, as for <c>join</c>.</returns>
    public static readonly CommandBinding Create = new RoomBinding(
        CommandNames.Create,
        AddressRequirement.Room,
        BindCreate
    )
    {
        Fields = [Field.String("title"), Field.String("topic"), Field.Type, Field.Data, Field.Flag("sharedHistory")],
        DescribeIgnored = IgnoredByCreate,
        Routes =
        [
            new("POST /{kind}/{name}", "create", "Creates a room, or schedules a conference")
            {
                Description =
                    "In all routes, kind is rooms, private, direct or conferences. For direct, name is the "
                    + "other user's id.",
                Body = "NewRoom",
            },
        ],
    };

    /// <summary>
    /// Ends the membership or declines an invitation, and also succeeds for a non-member. The <c>ok</c> ends the
    /// stream, after all items up to the <c>seq</c> of the leave; the user's own <c>left</c> item may or may not
    /// precede it. A <c>leave</c> that is resent after a reconnect still delivers those items if the hello names the
    /// room. But if its first transmission had taken effect, it delivers them only for a public room that is not
    /// closed. A direct conversation is only hidden from the user's list, until the next message or the user's own
    /// <c>join</c>. Other items do not show it again, and neither does resuming its stream.
    /// </summary>
    /// <value>
    /// A room; optional <c>upTo</c>, the newest <c>seq</c> that the user has seen in a conversation, so that a delayed
    /// command cannot hide a newer message.
    /// </value>
    /// <returns>
    /// <c>seq</c>; <c>"cut":true</c> if items are missing, because the stream stalled for 4 s or the user could no
    /// longer read them.
    /// </returns>
    public static readonly CommandBinding Leave = new RoomBinding("leave", AddressRequirement.Room, (user, frame) =>
        new LeaveCommand(user) { HidesUpTo = frame.Number("upTo") ?? long.MaxValue }
    )
    {
        Fields = [Field.Number("upTo")],
        ForGuests = GuestAccess.InTheirConference,
        Routes = [new("DELETE /{kind}/{name}/members/me", "leave", "Leaves the room")],
    };

    /// <summary>
    /// Unordered. Ends a room's stream on this connection, and keeps the membership. Send it after the reply to the
    /// room's <c>join</c>.
    /// </summary>
    /// <value>A chat room.</value>
    public static readonly CommandBinding Unsubscribe = new(CommandNames.Unsubscribe, AddressRequirement.ChatRoom)
    {
        Fields = [],
    };

    /// <summary>
    /// Query: the user's memberships and then their invitations, up to 1,000 in a reply. Repeated queries are delayed,
    /// so query only after a change or a reconnect. To refresh a list, send a fingerprint of each entry in
    /// <c>known</c>. The reply then has only the new and changed entries. Together with <c>same</c> they are the
    /// complete page, so drop all other entries, and sort by <c>at</c>. To compute a fingerprint, join these values
    /// with line feeds: the name of the field that addresses the room, its value, <c>title</c>, <c>type</c>,
    /// <c>role</c>, <c>since</c>, <c>head</c>, <c>read</c>, <c>unread</c>, <c>mentions</c> and <c>at</c>. An absent
    /// text is empty, and an absent number is <c>0</c>. Those that are present follow: <c>notify</c>,
    /// <c>mutedUntil</c>, and the <c>seq</c>, <c>text</c> and number of files of <c>last</c>. Hash the UTF-8 bytes with
    /// 64-bit FNV-1a, and write the result in hexadecimal. For example,
    /// <c>{"room":"raku","role":"member","since":12,"head":530,"read":500,"unread":21,"at":1641305640000}</c> gives
    /// <c>befa0984c183988a</c>.
    /// </summary>
    /// <value>
    /// Optional <c>after</c>, <c>"withLast":true</c> and <c>known</c>. The server compares the first 1,000
    /// fingerprints, and ignores those that match no entry.
    /// </value>
    /// <returns>
    /// <c>rooms</c>; <c>after</c>, to send back for the next page, if there are more; with <c>known</c> also
    /// <c>same</c>, the indexes (from 0) of the known entries that are still current. An entry names its room, and has
    /// <c>role</c>, <c>since</c> (the <c>seq</c> of the user's join), <c>head</c>, <c>read</c> (the read position),
    /// <c>at</c> (the time of the last activity) and <c>unread</c> (the number of messages after <c>read</c>, without
    /// the user's own and deleted ones). Where they apply, it has <c>title</c>, <c>type</c>, <c>"invited":true</c>,
    /// <c>mentions</c> (the number of unread messages that mention the user), <c>notify</c> and <c>mutedUntil</c> (see
    /// <c>notify</c>), and with <c>withLast</c> the last message's item as <c>last</c>. Both counts are as of the item
    /// <c>head</c>, and exact however long the user was away, unless a background task is more than 50,000 events
    /// behind. The query then examines the unprocessed events for at most 2 s for each count, so <c>unread</c> can be
    /// too high, and <c>mentions</c> too low.
    /// </returns>
    public static readonly CommandBinding Rooms = new UnorderedBinding<OwnRoomsPage>(
        "rooms",
        AddressRequirement.None,
        (_, frame) => new OwnRoomsRequest(Math.Max(0, frame.After)) { WithLast = frame.Flag("withLast") },
        WriteOwnRooms
    )
    {
        HasLargeReply = true,
        Fields = [Field.Parsed("after"), Field.Flag("withLast")],
        Routes =
        [
            new OwnRoute(
                "GET /rooms",
                "listOwnRooms",
                "Lists the user's rooms, conferences and invitations",
                ApiQueries.OwnRoomsAsync
            )
            {
                Parameters = ["cursor", "limit", "withLast"],
                Reply = "OwnRooms",
            },
        ],
    };

    /// <summary>Query: the public rooms. Fails with <c>NotAllowed</c> unless the server lists them.</summary>
    /// <value><c>limit</c> (1 to 100); optional <c>text</c>, and <c>behind</c> (where to continue).</value>
    /// <returns>
    /// <c>listed</c>, with <c>room</c> and the fields of <c>info</c> for each; <c>behind</c>, to send back for the next
    /// page, if there are more.
    /// </returns>
    public static readonly CommandBinding Directory = new UnorderedBinding<DirectoryPage>(
        CommandNames.Directory,
        AddressRequirement.None,
        (_, frame) => new DirectoryRequest(frame.Text ?? "", frame.String("behind"), frame.Limit),
        (json, page, _) => WriteDirectory(json, page)
    )
    {
        HasLargeReply = true,
        Fields = [Field.String("behind"), Field.Limit, Field.Text],
        Routes =
        [
            new OwnRoute(
                "GET /directory",
                "listPublicRooms",
                "Lists the public rooms that the user may join",
                ApiQueries.DirectoryAsync
            )
            {
                Description = "The application must have turned the directory on.",
                Parameters = ["text", "cursor", "limit"],
                Reply = "Directory",
            },
        ],
    };

    /// <summary>Query for members and admins: the members, sorted by user id.</summary>
    /// <value>
    /// A room, and <c>limit</c> (1 to 500); optional <c>behind</c> (the last user id of the previous page), and
    /// <c>"invited":true</c> to list invited users instead. A moderator lists the banned ones with
    /// <c>"banned":true</c>.
    /// </value>
    /// <returns><c>members</c>, each with <c>user</c> and <c>role</c>.</returns>
    public static readonly CommandBinding Members = new UnorderedBinding<IReadOnlyList<RoomMember>>(
        "members",
        AddressRequirement.Room,
        (room, frame) =>
            frame.Flag("banned")
                ? new BansRequest(room!, frame.String("behind"), frame.Limit)
                : new MembersRequest(room!, frame.String("behind"), frame.Limit) { Invited = frame.Flag("invited") },
        (json, members, _) => RoomFrames.WriteMembers(json, members)
    )
    {
        Fields = [Field.String("behind"), Field.Limit, Field.Flag("invited"), Field.Flag("banned")],
        Routes =
        [
            new OwnRoute("GET /{kind}/{name}/members", "listMembers", "Lists the members, sorted by id", call =>
                ApiQueries.MembersAsync(call, invited: false)
            )
            {
                Parameters = ["cursor", "limit"],
                Reply = "Members",
            },
            new OwnRoute(
                "GET /{kind}/{name}/invitations",
                "listInvited",
                "Lists the invited users, sorted by id",
                call => ApiQueries.MembersAsync(call, invited: true)
            )
            {
                Parameters = ["cursor", "limit"],
                Reply = "Members",
            },
        ],
    };

    /// <summary>Query: who has sent the user's open invitation to a room.</summary>
    /// <value>A chat room.</value>
    /// <returns><c>inviter</c>, which is empty if there is no invitation, or if its item has expired.</returns>
    public static readonly CommandBinding Inviter = new UnorderedBinding<string>(
        "inviter",
        AddressRequirement.ChatRoom,
        (room, _) => new InviterRequest(room!),
        (json, inviter, _) => json.WriteString("inviter", inviter)
    );

    private static CreateCommand BindCreate(string user, ClientFrame.Command frame) =>
        new(user)
        {
            IsAttended = true,
            Title = frame.String("title"),
            SharesHistory = frame.Flag("sharedHistory"),
            Topic = frame.String("topic"),
            Type = frame.Fields.Type,
            Data = frame.Fields.Data,
        };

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

    private static string? IgnoredByCreate(ClientFrame.Command frame, string name, bool isSet) =>
        (name, RoomKey.KindOf(frame.Room ?? "")) switch
        {
            // A client that posts a message to the room "." requests "rooms/./messages". HTTP clients shorten that to
            // "rooms/messages", which is the route that creates a room called "messages".
            ("text", _) when frame.Room == "messages" => "text would be ignored; a new room takes a title and a topic.",
            (_, RoomKind.Conference) when ConferenceCommands.Schedule.FieldNames.Contains(name) =>
                $"{name} would be ignored; use schedule.",
            ("isPrivate", RoomKind.Public) when isSet => "isPrivate would be ignored; address the room as private.",
            _ => null,
        };
}
