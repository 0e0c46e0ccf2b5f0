using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Gateway;

[assembly: CommandSet(typeof(RoomCommands))]

namespace ActorCluster.Gateway;

/// <summary>The commands for describing and managing a room.</summary>
internal static class RoomCommands
{
    /// <summary>Query for members and admins: describes a room.</summary>
    /// <value>A chat room.</value>
    /// <returns>
    /// <c>title</c>, <c>topic</c>, <c>type</c>, <c>members</c> (their number) and <c>head</c>; <c>data</c> if there is
    /// any. It has <c>"admin":true</c> if the user is an admin of the room; a client should then offer an owner's
    /// actions, whatever the user's role is.
    /// </returns>
    public static readonly CommandBinding Info = new UnorderedBinding<RoomInfo?>(
        "info",
        AddressRequirement.ChatRoom,
        (room, _) => new RoomInfoRequest(room!),
        (json, room, _) => RoomFrames.WriteInfo(json, room ?? new RoomInfo(""))
    )
    {
        Fields = [],
        Routes =
        [
            new OwnRoute("GET /{kind}/{name}", "describe", "Describes a room or a conference", ApiQueries.RoomAsync),
        ],
    };

    /// <summary>
    /// Performs an action: it invites, removes or bans a user, or changes a role or the room. Chat rooms and
    /// conferences have different actions, and a direct conversation has none.
    /// </summary>
    /// <value>
    /// A room, and <c>act</c> (the action); depending on the action, <c>whom</c> (the user that it concerns),
    /// <c>text</c> or <c>media</c>. In a conference, <c>whom</c> is the caller by default.
    /// </value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public static readonly CommandBinding Do = new RoomBinding(
        CommandNames.Do,
        AddressRequirement.Room,
        BindAction,
        frame => frame.Conference is null && frame.Fields.Act is null ? $"an act: {RoomFields.Acts}" : null
    )
    {
        Fields = [Field.Parsed("act"), Field.Parsed("whom"), Field.Text, Field.Parsed("media")],
        ForGuests = GuestAccess.InTheirConference,
        Essential = EssentialOfAction,
        Routes =
        [
            new("POST /{kind}/{name}/actions", "act", "Performs an action, such as an invitation") { Body = "Action" },
        ],
    };

    /// <summary>
    /// Replaces a room's type and data; an absent field is cleared. Allowed for moderators, owners and both users of a
    /// direct conversation.
    /// </summary>
    /// <value>A chat room; optional <c>type</c> and <c>data</c>.</value>
    /// <returns><c>seq</c>.</returns>
    public static readonly CommandBinding SetData = new RoomBinding(
        "setData",
        AddressRequirement.ChatRoom,
        (user, frame) => new SetDataCommand(user, frame.Fields.Type, frame.Fields.Data)
    )
    {
        Fields = [Field.Type, Field.Data],
        Essential = _ => "data",
        Routes = [new("PUT /{kind}/{name}/data", "setData", "Replaces a room's type and data") { Body = "RoomData" }],
    };

    /// <summary>
    /// Deletes a public or private room. Allowed for owners and admins, if <c>Cluster:Inbox:ClientsDeleteRooms</c> is
    /// true.
    /// </summary>
    /// <value>A chat room.</value>
    /// <returns><c>seq</c>.</returns>
    public static readonly CommandBinding DeleteRoom = new RoomBinding(
        "deleteRoom",
        AddressRequirement.ChatRoom,
        (user, _) => new DeleteRoomCommand(user)
    )
    {
        Fields = [],
        DescribeIgnored = (_, name, _) =>
            name == "seq" ? "seq would be ignored, and the whole room deleted; use delete for a message." : null,
        Routes =
        [ // This is no DELETE on the room's own path, to which clients shorten a path such as "pins/..".
            new("POST /{kind}/{name}/deletion", "deleteRoom", "Deletes a room with all that it holds"),
        ],
    };

    public static readonly Route AllRooms = new OwnRoute(
        "GET /all-rooms",
        "listAllRooms",
        "Lists the chat rooms of which the user is an admin",
        ApiQueries.AllRoomsAsync
    )
    {
        Description = "The policy's IsAdminAsync decides. By default, users with the role admin get all rooms.",
        Parameters = ["cursor", "limit"],
        Reply = "AllRooms",
    };

    private static RoomCommand BindAction(string user, ClientFrame.Command frame) =>
        frame.Conference is { } conference
            ? new ConferenceCommand.Do(user, conference.Act, conference.Whom, conference.Media)
            : new ManageCommand(user, frame.Fields.Act!.Value, frame.Fields.Whom, frame.Text ?? "");

    private static string? EssentialOfAction(ClientFrame.Command frame) =>
        frame switch
        {
            { Conference: null, Fields.Act: RoomAct.Title or RoomAct.Topic } => "text",
            { Conference.Act: ConferenceAct.Send } => "media",
            { Conference.Act: var act } when ConcernsOthers(act) => "whom",
            _ => null,
        };

    private static bool ConcernsOthers(ConferenceAct act) =>
        act
            is ConferenceAct.Admit
                or ConferenceAct.Remove
                or ConferenceAct.Invite
                or ConferenceAct.Host
                or ConferenceAct.Unhost
                or ConferenceAct.Mute
                or ConferenceAct.Unhand;
}
