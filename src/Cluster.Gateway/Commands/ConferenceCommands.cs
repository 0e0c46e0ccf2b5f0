using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Gateway;

[assembly: CommandSet(typeof(ConferenceCommands))]

namespace ActorCluster.Gateway;

/// <summary>The commands for conferences and their media.</summary>
internal static class ConferenceCommands
{
    /// <summary>
    /// Creates a conference with the user as host, without joining it. If the conference exists, the command fails with
    /// <c>RoomExists</c>. But if it has ended and the user is a host, the command begins a new meeting.
    /// </summary>
    /// <value>
    /// A conference; optional <c>starts</c> (Unix time in ms), <c>expected</c> (the expected number of participants),
    /// <c>peopleMax</c> (1 to 1,000), <c>lobby</c> (true by default), <c>webinar</c> and <c>media</c> (the kinds
    /// allowed).
    /// </value>
    /// <returns><c>seq</c>.</returns>
    public static readonly CommandBinding Schedule = new RoomBinding(
        CommandNames.Schedule,
        AddressRequirement.Conference,
        (user, frame) => new ConferenceCommand.Schedule(user, frame.Conference!.Plan!)
    )
    {
        Fields =
        [
            Field.Parsed("starts", FieldKind.Time),
            Field.Parsed("expected"),
            Field.Parsed("peopleMax"),
            Field.Parsed("lobby"),
            Field.Parsed("webinar"),
            Field.Parsed("media"),
        ],
    };

    /// <summary>
    /// Moves the start, which adds a <c>scheduled</c> item. Allowed for hosts. Without <c>starts</c>, the conference
    /// opens at once.
    /// </summary>
    /// <value>A conference; optional <c>starts</c>.</value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public static readonly CommandBinding Reschedule = new RoomBinding(
        CommandNames.Reschedule,
        AddressRequirement.Conference,
        (user, frame) => new ConferenceCommand.Reschedule(user, frame.Conference!.Plan!.Starts)
    )
    {
        Fields =
        [
            Field.Parsed("starts", FieldKind.Time) with
            {
                Description = "Milliseconds since 1970. Without it, the conference opens at once.",
            },
        ],
        Essential = _ => "starts",
        Routes =
        [
            new("PUT /{kind}/{name}/start", "reschedule", "Moves the start of a conference")
            {
                Description = "The kind must be conferences.",
                Body = "Start",
            },
        ],
    };

    /// <summary>Query for participants and hosts: a conference's settings and participants.</summary>
    /// <value>A conference.</value>
    /// <returns><c>head</c>, <c>state</c>, and <c>iceServers</c> in the format of <c>RTCConfiguration</c>.</returns>
    public static readonly CommandBinding State = new UnorderedBinding<(
        ConferenceState State,
        MembershipStatus Status
    )>("state", AddressRequirement.Conference, (room, _) => new ConferenceStateRequest(room!), WriteState)
    {
        ForGuests = GuestAccess.InTheirConference,
    };

    /// <summary>
    /// Query for hosts: makes a guest link. Fails with <c>NoGuests</c> unless the server allows guests.
    /// </summary>
    /// <value>A conference; optional <c>until</c> (Unix time in ms).</value>
    /// <returns><c>token</c> and <c>until</c>.</returns>
    public static readonly CommandBinding GuestLink = new UnorderedBinding<(string Token, DateTimeOffset Expires)>(
        "guestLink",
        AddressRequirement.Conference,
        BindGuestLink,
        WriteGuestLink
    )
    {
        Fields = [Field.Until with { Description = "Milliseconds since 1970, within 90 days. By default in one day." }],
        Routes =
        [
            new("POST /{kind}/{name}/guest-links", "guestLink", "Makes a link for guests of a conference")
            {
                Description = "The kind must be conferences.",
                Body = "Expiry",
                Reply = "GuestLink",
            },
        ],
    };

    /// <summary>
    /// Unordered. Starts sending media. A camera may have two simulcast encodings, the large one first. An offer from a
    /// new <c>RTCPeerConnection</c> replaces the previous connection.
    /// </summary>
    /// <value>
    /// A conference, <c>sdp</c> (an offer), and <c>kinds</c> (a list with <c>audio</c>, <c>camera</c> or <c>screen</c>
    /// for each media section of the offer).
    /// </value>
    /// <returns><c>sdp</c>, the answer.</returns>
    public static readonly CommandBinding Publish = MediaCall(CommandNames.Publish);

    /// <summary>Unordered. Starts receiving those of the wanted media streams that are being sent.</summary>
    /// <value>
    /// A conference, and <c>streams</c>: the full list of wanted streams, each like
    /// <c>{"user":"bob","kind":"camera"}</c>, with up to 9 video streams. In an entry, <c>"small":true</c> asks for the
    /// small picture of a camera.
    /// </value>
    /// <returns>
    /// <c>sdp</c> is an offer, and is absent if nothing changes. <c>new</c> says that the offer is for a new
    /// connection. <c>sections</c> has the <c>mid</c>, <c>user</c> and <c>kind</c> of each media section.
    /// </returns>
    public static readonly CommandBinding Subscribe = MediaCall(CommandNames.Subscribe);

    /// <summary>Unordered. Answers the offer that <c>subscribe</c> returned.</summary>
    /// <value>A conference, and <c>sdp</c>.</value>
    public static readonly CommandBinding Answer = MediaCall(CommandNames.Answer);

    /// <summary>Unordered. Adds ICE candidates to the sending or receiving connection.</summary>
    /// <value>
    /// A conference, <c>way</c> (<c>send</c> or <c>receive</c>), and <c>candidates</c> (up to 20 strings, each the
    /// <c>candidate</c> property of an <c>RTCIceCandidate</c>).
    /// </value>
    public static readonly CommandBinding Candidates = MediaCall(CommandNames.Candidates);

    /// <summary>Unordered. Stops sending media.</summary>
    /// <value>A conference.</value>
    public static readonly CommandBinding Stop = MediaCall(CommandNames.Stop);

    private static UnorderedBinding<MediaReply> MediaCall(string name) =>
        new(
            name,
            AddressRequirement.Conference,
            (room, frame) => new MediaCallRequest(room!, frame.Media!),
            (json, reply, _) => MediaFields.Write(json, reply)
        )
        {
            ForGuests = GuestAccess.InTheirConference,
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
