using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Gateway;
using ActorCluster.Presence;
using ActorCluster.Users;

[assembly: CommandSet(typeof(UserCommands))]

namespace ActorCluster.Gateway;

/// <summary>The commands for users, their presence and their blocks.</summary>
internal static class UserCommands
{
    /// <summary>
    /// Query: describes these users, or searches the application's user directory. It leaves out users of whom nothing
    /// is known. The server tracks at least the last 1,000 users that a connection has asked about by id, and sends
    /// <c>{"op":"profiles","users":["u17"]}</c> when their profiles change. It sends that at most once a second, and
    /// names a user only once until the client asks about that user again. Guests of conferences do not get that frame.
    /// </summary>
    /// <value><c>users</c> (1 to 500), or <c>text</c> and <c>limit</c> (1 to 50).</value>
    /// <returns>
    /// <c>profiles</c>; possibly <c>unknown</c>, the names that the user directory does not know. A profile has
    /// <c>user</c>, <c>displayName</c> and an optional <c>avatarUrl</c>. <c>"locked":true</c> means that the user
    /// cannot sign in, though messages to them are accepted. <c>"bot":true</c> means that the user is a program.
    /// <c>"ambiguous":true</c> means that another user's name looks the same, so show the id beside the name, and
    /// mention the user by id. <c>"noAccount":true</c> means that the directory does not know the id, and
    /// <c>successor</c> is the id that a later import has given to that person.
    /// </returns>
    public static readonly CommandBinding Users = new UnorderedBinding<IReadOnlyList<UserProfile>>(
        CommandNames.Users,
        AddressRequirement.None,
        (_, frame) =>
            new UsersRequest(frame.Users, frame.Text, frame.Limit) { UnknownCount = frame.UnknownUsers.Length },
        (json, profiles, context) =>
        {
            UserFrames.WriteProfiles(json, profiles, context.Frame.WithoutAccount);
            UserFrames.WriteUnknown(json, context.Frame.UnknownUsers);
        }
    )
    {
        Fields = [Field.Parsed("users"), Field.Text, Field.Limit],
        ForGuests = GuestAccess.Always,
        Routes =
        [
            new OwnRoute(
                "GET /users",
                "findUsers",
                "Returns users' display names, or searches for users",
                ApiQueries.UsersAsync
            )
            {
                Description = "Repeat the parameter users for each id, or give text to search.",
                Parameters = ["users", "userText", "limit"],
                Reply = "Profiles",
            },
        ],
    };

    /// <summary>Query: which of these users are connected to any node.</summary>
    /// <value><c>users</c> (1 to 500).</value>
    /// <returns><c>online</c>; possibly <c>unknown</c>, as for <c>users</c>.</returns>
    public static readonly CommandBinding Presence = new UnorderedBinding<IReadOnlyList<PersonPresence>>(
        CommandNames.Presence,
        AddressRequirement.None,
        (_, frame) => new PresenceQuery(frame.Users) { UnknownCount = frame.UnknownUsers.Length },
        WriteOnline
    )
    {
        Routes =
        [
            new OwnRoute(
                "GET /presence",
                "getPresence",
                "Says which of the given users are online",
                ApiQueries.PresenceAsync
            )
            {
                Description = "Repeat the parameter users for each user.",
                Parameters = ["users"],
                Reply = "Presence",
            },
        ],
    };

    /// <summary>
    /// Unordered. Replaces this connection's presence subscription. The server then sends the frame <c>presence</c>
    /// with all watched users, and from then on with those whose presence changes. Its list <c>people</c> has entries
    /// such as <c>{"user":"bob","online":true,"show":"busy","text":"writing"}</c> and
    /// <c>{"user":"eve","online":false,"seen":1641305640000}</c>. <c>seen</c> is when the user's last connection
    /// closed, or when they became invisible. A user who switches nodes or reconnects within 3 s stays online. If a
    /// node with more than 6,000 connections fails, reconnecting takes longer than that, and some users briefly appear
    /// offline. Some users of a failed node who do not return keep their previous <c>seen</c>, or have none, because
    /// only that node knew of their connections.
    /// </summary>
    /// <value><c>users</c> (up to 1,000).</value>
    /// <returns>Possibly <c>unknown</c>, as for <c>users</c>.</returns>
    public static readonly CommandBinding Watch = new(
        CommandNames.Watch,
        AddressRequirement.None,
        RequireWatchableUsers
    );

    /// <summary>
    /// Unordered. Sets the user's status on all devices until it is changed. With <c>keepShow</c>, only the text
    /// changes, and with <c>keepText</c> only the availability.
    /// </summary>
    /// <value>
    /// <c>show</c> (<c>available</c>, <c>away</c>, <c>busy</c>, <c>doNotDisturb</c> or <c>invisible</c>); optional
    /// <c>text</c> (up to 100 characters), <c>"keepShow":true</c> and <c>"keepText":true</c>.
    /// </value>
    public static readonly CommandBinding Status = new UnorderedBinding<Nothing>(
        "status",
        AddressRequirement.None,
        (_, frame) => new StatusRequest(ShowOf(frame)!.Value, frame.Text ?? "") { Keeps = KeptBy(frame) },
        describeMissing: frame =>
            ShowOf(frame) is null ? "a show: available, away, busy, doNotDisturb or invisible" : null
    )
    {
        Fields = [Field.String("show"), Field.Text, Field.Flag("keepShow"), Field.Flag("keepText")],
        Routes = [new("PUT /presence", "setStatus", "Sets the user's own status") { Body = "Status" }],
    };

    /// <summary>
    /// Blocks the other user of a conversation, and both see a <c>blocked</c> item. The blocked user's messages, edits,
    /// reactions, pins and data there are rejected with <c>Blocked</c>, and their <c>typing</c> is dropped. They may
    /// still delete a message, remove a reaction or block in return, which neither shows a hidden conversation again
    /// nor changes its <c>at</c>. They also get <c>Blocked</c> for inviting the blocker, or for making the blocker a
    /// host of a conference in which the blocker is not present. Their earlier invitations are left out of the
    /// blocker's <c>rooms</c> until the block ends or another user invites the blocker. If retention has deleted an
    /// invitation's item, the inviter is unknown, and it is left out while any blocked user is a member of that room.
    /// Messages and <c>typing</c> in other rooms are still delivered.
    /// </summary>
    /// <value>A <c>direct</c> conversation; <c>"off":true</c> to unblock.</value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public static readonly CommandBinding Block = new RoomBinding(
        CommandNames.Block,
        AddressRequirement.ChatRoom,
        (user, frame) => new BlockCommand(user, frame.Fields.IsOff)
    )
    {
        Fields = [Field.Off],
        Routes =
        [
            new("PUT /{kind}/{name}/block", "block", "Blocks the other user of a direct conversation")
            {
                Description = "The kind must be direct.",
                Off = false,
            },
            new("DELETE /{kind}/{name}/block", "unblock", "Unblocks the other user of a direct conversation")
            {
                Description = "The kind must be direct.",
                Off = true,
            },
        ],
    };

    /// <summary>Query: the users whom this user has blocked, up to 1,000.</summary>
    /// <returns><c>blocked</c>.</returns>
    public static readonly CommandBinding Blocked = new UnorderedBinding<IReadOnlyList<string>>(
        "blocked",
        AddressRequirement.None,
        (_, _) => new BlockedUsersRequest(),
        (json, users, _) => UserFrames.WriteBlocked(json, users)
    )
    {
        Routes =
        [
            new("GET /blocked", "listBlocked", "Lists the users whom this user has blocked") { Reply = "Blocked" },
        ],
    };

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

    private static Availability? ShowOf(ClientFrame.Command frame) =>
        EnumNames.Find<Availability>(frame.String("show"));

    private static StatusParts KeptBy(ClientFrame.Command frame) =>
        (frame.Flag("keepShow") ? StatusParts.Show : default) | (frame.Flag("keepText") ? StatusParts.Text : default);
}
