using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Controller;
using ActorCluster.Entities;
using ActorCluster.Hooks;
using ActorCluster.Media;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Tests.Persistence;

/// <summary>
/// A value of every wire type with every field set, and every member of each enumeration that is sent as a number.
/// </summary>
/// <remarks>
/// <c>tests/releases/record.sh</c> compiles this file against a release, so it uses nothing else of the tests.
/// </remarks>
internal static class WireSamples
{
    public static readonly WireType[] Types =
    [
        .. RoomWire.Types,
        .. PresenceWire.Types,
        .. MediaCallWire.Types,
        .. JsonWire.Types,
        .. NodeControllerWire.Types,
    ];

    private static readonly CommandId s_id = new(new ClientId(new UInt128(101, 102)), 103);

    private static readonly ConferencePlan s_plan = new()
    {
        Starts = DateTimeOffset.FromUnixTimeMilliseconds(104),
        Expected = 5,
        Media = MediaKinds.Audio | MediaKinds.Screen,
        HasLobby = true,
        PeopleMax = 6,
    };

    private static readonly MediaPlace s_place = new("node7", 107, "least load");

    private static readonly ConferenceState s_state = new(
        "ann",
        s_plan,
        true,
        true,
        true,
        [
            .. Each<ParticipantStatus>("None Here Waiting Welcome Removed")
                .Select(standing => new Participant("bob", standing, 8, true, true, true, MediaKinds.Camera, true)),
        ],
        s_place
    )
    {
        IsPinned = true,
    };

    private static readonly PersonPresence[] s_people =
    [
        .. Each<Availability>("Available Away Busy DoNotDisturb Invisible")
            .Select(show => new PersonPresence("ann", true)
            {
                Show = show,
                Text = "text",
                LastSeen = DateTimeOffset.FromUnixTimeMilliseconds(109),
            }),
    ];

    private static readonly RoomAct[] s_roomActs = Each<RoomAct>(
        "Invite Remove Ban Forgive Owner Moderator Member Guest Title Topic Close Open"
    );

    private static readonly ConferenceAct[] s_conferenceActs = Each<ConferenceAct>(
        "Start End Lock Unlock Pin Unpin Admit Remove Host Unhost Mute Unmute Hand Unhand Send"
    );

    private static readonly RoomEvent[] s_events =
    [
        new CreatedEvent("ann")
        {
            IsAttended = true,
            IsOwned = true,
            Title = "title",
            Topic = "topic",
        },
        new JoinedEvent("bob") { IsAttended = true },
        new LeftEvent("eve"),
        new SaidEvent("ann", "こんにちは")
        {
            Reply = 11,
            EditedBy = 12,
            IsDeleted = true,
            Reactions = [new Reaction("👍", ["bob", "eve"])],
            Files = [new RoomFile("id", "plan.png", "image/png", 13)],
        },
        .. s_roomActs.Select(act => new ManagedEvent("ann", act, "bob", "text")),
        new EditedEvent("ann", 14, "new text"),
        new DeletedEvent("ann", 15),
        new ReactedEvent("bob", 16, "👍", true),
        new ConferenceEvent.Scheduled("ann", s_plan),
        new ConferenceEvent.Waits("bob"),
        .. s_conferenceActs.Select(act => new ConferenceEvent.Did("ann", act, "bob", MediaKinds.Screen)),
        new ConferenceEvent.Placed(s_place),
    ];

    private static readonly RoomCommand[] s_commands =
    [
        new CreateCommand("ann")
        {
            IsAttended = true,
            Title = "title",
            Topic = "topic",
            IsAdmin = true,
        },
        new JoinCommand("bob") { IsAttended = true },
        new LeaveCommand("eve"),
        new SayCommand("ann", "text") { Reply = 17, Files = ["one", "two"] },
        new ManageCommand("ann", RoomAct.Ban, "bob", "text"),
        new EditCommand("ann", 18, "new text"),
        new DeleteCommand("ann", 19),
        new ReactCommand("bob", 20, "👍", true),
        new ConferenceCommand.Schedule("ann", s_plan),
        new ConferenceCommand.Do("ann", ConferenceAct.Send, "bob", MediaKinds.Camera),
    ];

    private static readonly MediaRequest[] s_requests =
    [
        new MediaRequest.Publish("offer", [MediaKind.Audio, MediaKind.Camera, MediaKind.Screen]),
        new MediaRequest.Subscribe([new MediaStream("bob", MediaKind.Screen)]),
        new MediaRequest.Answer("answer"),
        new MediaRequest.Candidates(MediaWay.Receiving, ["candidate"]),
        new MediaRequest.Stop(),
    ];

    /// <summary>Never changed: <c>tests/releases/recorded/54aa57a/wire.txt</c> has a line for each.</summary>
    public static readonly object[] Of54aa57a =
    [
        .. s_events.Select(happened => new StoredEvent(happened, 21, s_id, 22) { Messages = 23, Fingerprint = 24 }),
        new RoomSnapshot(
            "ann",
            [.. Each<RoomRole>("Guest Member Moderator Owner").Select(role => new RoomMember("bob", 25, role))],
            [
                new ClientCommands(
                    s_id.Client,
                    26,
                    27,
                    [.. s_commands.Select(command => new ExecutedCommand(28, 29, 30, command.ContentFingerprint))]
                ),
            ],
            s_state
        )
        {
            Metadata = new ChatRoomMetadata(true, true, ["eve"], ["kim"]),
            Messages = 31,
        },
        .. s_commands.Select(command => new RoomCall("raku", 32, command, s_id, -1) { Trace = "trace" }),
        new EntityCallBundle([.. s_commands.Take(2).Select(command => new RoomCall("raku", 33, command, s_id, 34))]),
        .. ((string[])[RoomKey.Private("id"), RoomKey.Direct("bob", "ann"), ConferenceKey.Of("board")]).Select(
            room => new RoomQuery(room, 35, "ann", true)
        ),
        new EntitySubscribe("raku", true) { UsersRemovedOnDisconnect = ["ann"] },
        new RoomTyping("raku", "ann"),
        new EntitySubscribed("raku", 36, 37),
        new CallReplies([
            .. Each<RoomRefusal>(
                    "None NotInRoom RoomExists TextTooLong RoomFull Waiting Locked Ended Removed NotHost NobodyThere LastHost MediaNotAllowed "
                        + "NotInvited NotAllowed Closed LastOwner NoSuchMessage TooManyReactions NoSuchFile"
                )
                .Select(refusal => new CallReply(38, new RoomReply(refusal, 39, 40) { Head = 41, Since = 42 })),
            new CallReply(43, new MembershipStatus(44, 45, 46, s_state) { ReadsFrom = 47, IsClosed = true }),
            .. Each<CallFailure>("Busy Unavailable StoreUnavailable Timeout OutOfOrder TooOld Faulted NotHosted IdUsed")
                .Select(kind => new CallReply(48, null, new EntityFailure(kind, "why"))),
        ]),
        new EntityEvents(
            "raku",
            [.. s_events.Select((happened, i) => new RoomItem(49 + i, happened, 50) { MembersAfter = 51 })]
        ),
        new PresenceAnnouncement(
            "b1",
            new UniqueAddress(Address.Parse("akka.tcp://collab@127.0.0.1:4100"), 52),
            53,
            ["ann"]
        ),
        new PresenceLookup("b2", 54, ["ann"]),
        new SetStatus("b3", 55, "ann", Availability.Busy, "text"),
        new PresenceReply(56, s_people),
        new PresenceWatch("b4", 57, ["bob"]),
        new PresenceUpdate("b5", 58, s_people),
        new RoomsChangedNotice("b6", "eve"),
        new AnnouncementRequest("b7"),
        .. s_requests.Select(request => new MediaCall("board", "ann", 59, request)),
        .. Each<MediaFailure>("Refused NotThere Full Unavailable")
            .Select(failure => new MediaReply("sdp")
            {
                IsNew = true,
                Sections = [new MediaSection("1", new MediaStream("bob", MediaKind.Camera))],
                Failure = failure,
                Text = "why",
            }),
        new MediaRoomEvicted("board", 60, true) { To = "node2" },
    ];

    private static readonly ConferenceState s_laterState = s_state with
    {
        MeetingFrom = 61,
        LinkGeneration = 62,
        Participants =
        [
            new Participant("bob")
            {
                ReadsFrom = 63,
                Device = 64,
                IsAdmin = true,
            },
            new Participant("eve") { RejoinsMuted = true },
            new Participant("kim") { ReadsAfterEnd = true },
            new Participant("lee") { IsGuest = true },
            new Participant("max") { IsInvited = true },
        ],
    };

    private static readonly RoomEvent[] s_laterEvents =
    [
        new CreatedEvent("ann")
        {
            Type = "ticket",
            Data = "[65]",
            Device = 66,
            IsAdmin = true,
        },
        new JoinedEvent("bob") { Device = 67, IsAdmin = true },
        new LeftEvent("eve") { IsReplaced = true },
        new SaidEvent("", "text") { Type = "order", Data = "[68]" },
        new EditedEvent("ann", 69, "new text") { Data = "[70]" },
        new DataSetEvent("ann", "ticket", "[71]"),
        new PinnedEvent("ann", 72, true),
        new BlockedEvent("ann", true),
        new ConferenceEvent.Waits("bob") { IsGuest = true },
        .. Each<ConferenceAct>("Invite RevokeLinks")
            .Select(act => new ConferenceEvent.Did("ann", act, "bob", MediaKinds.None)),
    ];

    private static readonly RoomCommand[] s_laterCommands =
    [
        new CreateCommand("ann")
        {
            Type = "ticket",
            Data = "[73]",
            Device = 74,
        },
        new JoinCommand("bob") { Device = 75, GuestLinkGeneration = 76 },
        new SayCommand("ann", "text")
        {
            Type = "order",
            Data = "[77]",
            FingerprintAsSent = 78,
        },
        new EditCommand("ann", 79, "new text") { Data = "[80]" },
        new SetDataCommand("ann", "ticket", "[81]"),
        new PinCommand("ann", 82, true),
        new BlockCommand("ann", true),
        new FilteredCommand("ann"),
        new ConferenceCommand.Schedule("ann", s_plan) { MayReopen = true },
        new ConferenceCommand.Reschedule("ann", DateTimeOffset.FromUnixTimeMilliseconds(83)),
    ];

    /// <summary>Never changed: <c>tests/releases/recorded/e811d33/wire.txt</c> has a line for each.</summary>
    public static readonly object[] OfE811d33 =
    [
        .. Of54aa57a,
        .. s_laterEvents.Select(happened => new StoredEvent(happened, 84, s_id, 85)),
        new EntityEvents("raku", [.. s_laterEvents.Select((happened, i) => new RoomItem(86 + i, happened, 87))]),
        .. s_laterCommands.Select(command => new RoomCall("raku", 88, command, s_id, 89)),
        new RoomSnapshot("ann", [], [], s_laterState),
        new RoomSnapshot(
            "ann",
            [],
            [
                new ClientCommands(
                    s_id.Client,
                    90,
                    91,
                    [.. s_laterCommands.Select(command => new ExecutedCommand(92, 93, 94, command.ContentFingerprint))]
                ),
            ],
            new PinnedMessages([95, 300])
        )
        {
            Metadata = new ChatRoomMetadata(true, false, [], ["kim"])
            {
                InvitedBy = ["ann"],
                FormerGuests = ["lee"],
                LastOwner = "max",
                Blockers = ["bob"],
            },
        },
        new CallReplies([
            .. Each<RoomRefusal>("Filtered Blocked LinkRevoked")
                .Select(refusal => new CallReply(96, new RoomReply(refusal, 97, 98))),
            .. Each<ReplyRemark>("AlreadyIn HostAway")
                .Select(remark => new CallReply(
                    99,
                    new RoomReply(RoomRefusal.None, 110, 111) { ReadsFrom = 112, Remark = remark }
                )),
            new CallReply(
                113,
                new MembershipStatus(114, 115, 116, new PinnedMessages([117])) { HeadAt = 118, ReadsAfterEnd = true }
            ),
        ]),
        new EntityBatch(
            119,
            [
                new RoomCall("raku", 120, s_laterCommands[0], s_id, 121),
                new EntityCallBundle([new RoomCall("raku", 122, s_laterCommands[1], s_id, 123)]),
                new RoomQuery("raku", 124, "ann", true),
                new EntitySubscribe("raku", true),
                new CallReplies([new CallReply(125, new RoomReply(RoomRefusal.None, 126, 127))]),
                new EntityEvents("raku", [new RoomItem(128, s_laterEvents[0], 129)]),
                new EntitySubscribed("raku", 130, 131),
                new RoomTyping("raku", "ann"),
                new SubscriptionEnded("gone"),
                new LocateEntity("sought"),
            ]
        ),
        new LocateEntity("raku"),
        new EntityLocated("raku"),
        new MediaCall(
            "board",
            "ann",
            132,
            new MediaRequest.Subscribe([new MediaStream("bob", MediaKind.Camera)]) { Small = ["bob"] }
        ),
    ];

    private static readonly MediaPlace s_relayedPlace = s_place with { HasRelays = true };

    private static readonly MediaStream s_camera = new("bob", MediaKind.Camera);

    private static readonly NamedJson s_json = new("bid", """{"amount":133}"""u8.ToArray());

    private static readonly JsonCall s_entityCall = new("/auction/lot", 134, s_id, s_json, "ann") { Trace = "trace" };

    private static readonly DraftChanged s_draft = new("raku", 135, 136, new Piece(137, 138, "text"))
    {
        IsReminder = true,
    };

    private static readonly RoomEvent[] s_eventsOf030 =
    [
        new ErasedEvent("ann", 139),
        .. Each<StreamState>("Open Complete Stopped Interrupted")
            .Select(state => new SaidEvent("ann", "text") { Stream = state, EndedBy = 140 }),
        new EditedEvent("ann", 141, "new text") { Stream = StreamState.Stopped },
        new ConferenceEvent.Scheduled("ann", s_plan with { IsWebinar = true }),
        new ConferenceEvent.Waits("bob") { IsOfAudience = true },
        .. Each<ConferenceAct>("Stage Unstage")
            .Select(act => new ConferenceEvent.Did("ann", act, "bob", MediaKinds.None) { IsListed = true }),
        new ConferenceEvent.Placed(s_relayedPlace),
        new ConferenceEvent.Assigned("bob", "branch", s_relayedPlace) { IsMove = true, IsOfAudience = true },
    ];

    private static readonly RoomCommand[] s_commandsOf030 =
    [
        new EraseCommand("ann") { UpTo = 142, Kept = GainedRights.Membership },
        new SayCommand("ann", "")
        {
            IsStreamed = true,
            FingerprintAsSent = 143,
            HasIdempotencyKey = true,
        },
        new AppendCommand("ann", 144, new Piece(145, 146, "text")) { WaitsUntilStored = true },
        new EndStreamCommand("ann", 147, StreamState.Complete) { Version = 148 },
        new ManageCommand("ann", RoomAct.Invite, "bob") { ReplacesInvitation = true },
    ];

    /// <summary>Never changed: <c>tests/releases/recorded/5bcfbd38/wire.txt</c> has a line for each.</summary>
    public static readonly object[] Of5bcfbd38 =
    [
        .. OfE811d33,
        .. s_eventsOf030.Select(happened => new StoredEvent(happened, 149, s_id, 150)),
        .. s_commandsOf030.Select(command => new RoomCall("raku", 151, command, s_id, 152)),
        new RoomSnapshot(
            "ann",
            [],
            [],
            s_state with
            {
                Next = "next",
                Participants =
                [
                    new Participant("bob")
                    {
                        IsOnStage = true,
                        Zone = "branch",
                        Server = s_relayedPlace,
                    },
                ],
            }
        ),
        new RoomSnapshot("ann", [], [], null)
        {
            Metadata = new ChatRoomMetadata(true, false, [], [])
            {
                FirstReadable = [("bob", 153)],
                OpenMessages = [(154, "ann")],
            },
        },
        new RoomQuery("raku", 155, "ann", true) { Part = new StatePart(true, "after") },
        new EntitySubscribe("raku", false) { UsersKeptPresent = ["ann"] },
        s_draft,
        new DraftWanted("raku", 156),
        new CallReplies([
            .. Each<RoomRefusal>("NotOnStage NoRaisedHand NotOpen StillOpen WrongPiece TooManyOpen")
                .Select(refusal => new CallReply(
                    157,
                    new RoomReply(refusal, 158, 159) { Starts = DateTimeOffset.FromUnixTimeMilliseconds(160) }
                )),
            new CallReply(
                161,
                new JsonResult(162)
                {
                    Rejection = "TooLow",
                    Error = "why",
                    State = s_json.Json,
                    HeadAt = 163,
                    TimerDue = 164,
                }
            ),
        ]),
        new JsonEvent(s_json, 165, "ann")
        {
            Command = s_id,
            Fingerprint = 166,
            TimerFired = 167,
        },
        new JsonSnapshot(
            "version",
            s_json.Json,
            168,
            [new ClientCommands(s_id.Client, 169, 170, [new ExecutedCommand(171, 172, 173, 174)])]
        ),
        s_entityCall,
        new JsonQuery("/auction/lot", 175, true),
        new EntityBatch(
            176,
            [
                s_entityCall,
                s_draft,
                new JsonQuery("/auction/lot", 177, true),
                new EntityEvents("/auction/lot", [new JsonItem(178, 179, s_json, "ann")]),
            ]
        ),
        new SetStatus("b8", 180, "ann", Availability.Available, "") { Erases = true },
        new ReadPositionsUpdate([new ReadPositionUpdate("ann", "raku", 181)]),
        new MediaCall("board", "ann", 182, new MediaRequest.Stop()) { Head = 183 },
        new RelayCall(
            "board",
            184,
            [s_camera],
            [new RelayTarget("source", "127.0.0.1", 185, 186, 187) { IsSmall = true }],
            ["source"]
        ),
        new RelayReply([new RelaySource(s_camera, "source", new RtpFormat(true, 3, 4))], MediaFailure.Full, "why"),
        new ServerWanted("board", "ann", "branch"),
        new RelayFailed("board", 188, 189),
    ];

    private static readonly EffectClaim s_claim = new(
        "lane",
        190,
        new Guid("00000000-0000-0000-0000-000000000191"),
        true,
        new EffectChain(192, 193)
    );

    private static readonly NamedJson s_notedJson = s_json with
    {
        Notes = new Dictionary<string, string> { ["$.amount"] = "note" },
    };

    private static readonly RoomEvent[] s_eventsOf040 =
    [
        new CreatedEvent("ann") { SharesHistory = true },
        new SaidEvent("ann", "text") { Reply = 194, Answers = 195 },
        new RoomDeletedEvent("ann"),
    ];

    private static readonly RoomCommand[] s_commandsOf040 =
    [
        new CreateCommand("ann") { SharesHistory = true },
        new SayCommand("ann", "text")
        {
            Reply = 196,
            Answers = 197,
            Seen = 198,
            SeenAt = 199,
        },
        new SayCommand("", "text") { Claim = s_claim },
        new DeleteRoomCommand("ann"),
    ];

    /// <summary>Never changed: <c>tests/releases/recorded/4d68e22b/wire.txt</c> has a line for each.</summary>
    public static readonly object[] Of4d68e22b =
    [
        .. Of5bcfbd38,
        .. s_eventsOf040.Select(happened => new StoredEvent(happened, 200, s_id, 201)),
        .. s_commandsOf040.Select(command => new RoomCall("raku", 202, command, s_id, 203)),
        new RoomSnapshot("ann", [], [], s_state with { Participants = [new Participant("bob") { HandSince = 204 }] }),
        new RoomSnapshot("ann", [], [], null)
        {
            CreatedAt = 205,
            Metadata = new ChatRoomMetadata(true, false, [], []) { DeletedSeq = 206, SharesHistory = true },
        },
        new RoomReceipt("raku", "ann", 207),
        new CallReplies([
            new CallReply(208, new MembershipStatus(209, 210, 211, null) { DeletedSeq = 212 }),
            new CallReply(213, new JsonResult(214) { IsDeleted = true }),
            new CallReply(215, new JsonResult(216) { IsSettled = true }),
            new CallReply(217, null, new EntityFailure(CallFailure.NotStarted, "why")),
        ]),
        new JsonEvent(s_notedJson, 218, "ann")
        {
            Command = s_id,
            Fingerprint = 219,
            Meaning = 220,
            CopiesState = true,
            TimerFired = 221,
            TimerRejected = 222,
        },
        new JsonSnapshot("version", s_json.Json, 223, []) { TimerRejected = 224 },
        new JsonCall("/auction/lot", 225, s_id, s_notedJson, null) { HasPrivateId = true, SentFingerprint = 226 },
        new EntityBatch(
            227,
            [
                s_entityCall with
                {
                    Effect = s_claim,
                },
                new RoomReceipt("raku", "ann", 228),
                new EntityEvents("/auction/lot", [new JsonItem(229, 230, s_notedJson, "ann")]),
            ]
        ),
        new SetStatus("b9", 231, "ann", Availability.Away, "text") { Keeps = StatusParts.Show, Id = s_id },
        new PresenceBatch([.. Of54aa57a.OfType<PresenceAnnouncement>(), .. Of54aa57a.OfType<PresenceWatch>()]),
    ];

    /// <summary>Never changed: <c>tests/releases/recorded/acea21bf/wire.txt</c> has a line for each.</summary>
    public static readonly object[] OfAcea21bf =
    [
        .. Of4d68e22b,
        new StoredEvent(
            new SaidEvent("ann", "text")
            {
                Reply = 232,
                IsInRoom = true,
                Files = [new RoomFile("id", "plan.png", "image/png", 233) { Thumbnail = new("small", 234, 235) }],
            },
            236,
            s_id,
            237
        )
        {
            Import = new(239, 240),
        },
        new RoomCall(
            "raku",
            241,
            new SayCommand("ann", "text")
            {
                Reply = 242,
                IsInRoom = true,
                Files = ["id"],
                Thumbnails = new Dictionary<string, Thumbnail> { ["id"] = new("small", 243, 244) },
            },
            s_id,
            245
        ),
        new NodeController.GetStatus(),
        new NodeController.Status("node7", 246, ["daily", "news"]),
    ];

    /// <summary>Values whose manifests no release has yet. They become part of the next release's list.</summary>
    public static IEnumerable<object> Unreleased => [];

    /// <summary>The lines of a release's <c>wire.txt</c>, as this build writes them.</summary>
    public static IEnumerable<string> LinesOf(string release) =>
        (
            release switch
            {
                "54aa57a" => Of54aa57a,
                "e811d33" => OfE811d33,
                "5bcfbd38" => Of5bcfbd38,
                "4d68e22b" => Of4d68e22b,
                "acea21bf" => OfAcea21bf,
                _ => throw new ArgumentException($"There are no samples for {release}.", nameof(release)),
            }
        ).Select(LineOf);

    /// <summary>The manifest and the bytes.</summary>
    public static string LineOf(object value)
    {
        var type = Types.Single(type => type.Type == value.GetType());
        return $"{type.ManifestOf(value)} {Convert.ToHexStringLower(type.Write(value))}";
    }

    /// <summary>By name, so that a member that gets another number changes the bytes.</summary>
    private static T[] Each<T>(string names)
        where T : struct, Enum => [.. names.Split(' ').Select(Enum.Parse<T>)];
}
