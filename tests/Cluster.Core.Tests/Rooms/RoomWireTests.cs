using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Media;
using ActorCluster.Persistence;

namespace ActorCluster.Tests.Rooms;

/// <summary>
/// Journals hold these bytes for years, and links carry them between releases: a line that must be changed here is a
/// broken promise.
/// </summary>
public class RoomWireTests
{
    private static readonly IReadOnlyList<WireType> s_types = [.. RoomWire.Types, .. MediaCallWire.Types];

    private const long At = 1_765_000_000_123;
    private static readonly CommandId Id = new(new ClientId(new UInt128(0x0102030405060708, 0x1112131415161718)), 5);

    private static readonly ConferencePlan s_plan = new()
    {
        Starts = DateTimeOffset.FromUnixTimeMilliseconds(At),
        Expected = 12,
        Media = MediaKinds.Audio,
        HasLobby = true,
        PeopleMax = 20,
    };

    private static readonly Dictionary<string, (string Bytes, object Value)> s_held = new()
    {
        ["room.created.v1"] = (
            "0A03616E6E18FBE4CA91AF3321080706050403020129181716151413121130053801",
            new StoredEvent(new CreatedEvent("ann"), At, Id, 1)
        ),
        ["room.joined.v1"] = (
            "0A03626F6218FBE4CA91AF3321080706050403020129181716151413121130053802",
            new StoredEvent(new JoinedEvent("bob"), At, Id, 2)
        ),
        ["room.data.v1"] = (
            "0A01611805CA010174D2010137",
            new StoredEvent(new DataSetEvent("a", "t", "7"), 5, default, null)
        ),
        ["room.pinned.v1"] = (
            "0A03616E6E1805880107900101",
            new StoredEvent(new PinnedEvent("ann", 7, IsOff: true), 5, default, null)
        ),
        ["conference.assigned.v1"] = (
            "0A03616E6E180338045A0A0A016E10021A037768797A04726F6D65900101E80101",
            new StoredEvent(
                new ConferenceEvent.Assigned("ann", "rome", new("n", 2, "why")) { IsMove = true, IsOfAudience = true },
                3,
                default,
                4
            )
        ),
        ["room.erased.v1"] = (
            "0A03616E6E1805880107",
            new StoredEvent(new ErasedEvent("ann", UpTo: 7), 5, default, null)
        ),
        ["room.blocked.v1"] = (
            "0A03616E6E1805900101",
            new StoredEvent(new BlockedEvent("ann", IsOff: true), 5, default, null)
        ),
        ["room.left.v1"] = ("0A03626F6218FBE4CA91AF333800", new StoredEvent(new LeftEvent("bob"), At, default, 0)),
        ["room.message.v1"] = (
            "0A03616E6E120368C3A918FBE4CA91AF332108070605040302012918171615141312113005",
            new StoredEvent(new SaidEvent("ann", "hé"), At, Id, null)
        ),
        ["conference.scheduled.v1"] = (
            "0A03616E6E18FBE4CA91AF3338004A0F08FBE4CA91AF33100C180120012814",
            new StoredEvent(new ConferenceEvent.Scheduled("ann", s_plan), At, default, 0)
        ),
        ["conference.waits.v1"] = (
            "0A03626F6218FBE4CA91AF333801",
            new StoredEvent(new ConferenceEvent.Waits("bob"), At, default, 1)
        ),
        ["conference.did.v1"] = (
            "0A03616E6E18FBE4CA91AF3338015209080C1203616E6E1805",
            new StoredEvent(
                new ConferenceEvent.Did("ann", ConferenceAct.Send, "ann", MediaKinds.Audio | MediaKinds.Screen),
                At,
                default,
                1
            )
        ),
        ["conference.placed.v1"] = (
            "18FBE4CA91AF3338005A160A056E6F64653110071A0B69742068617320726F6F6D",
            new StoredEvent(new ConferenceEvent.Placed(new MediaPlace("node1", 7, "it has room")), At, default, 0)
        ),
        ["room.managed.v1"] = (
            "0A03616E6E18FBE4CA91AF333801B00102BA0103626F62",
            new StoredEvent(new ManagedEvent("ann", RoomAct.Ban, "bob", ""), At, default, 1)
        ),
        ["room.edited.v1"] = (
            "0A03616E6E18FBE4CA91AF333801880103",
            new StoredEvent(new EditedEvent("ann", 3, null), At, default, 1)
        ),
        ["room.deleted.v1"] = (
            "0A03616E6E18FBE4CA91AF333801880103",
            new StoredEvent(new DeletedEvent("ann", 3), At, default, 1)
        ),
        ["room.reacted.v1"] = (
            "0A03616E6E12017818FBE4CA91AF333801880103900101",
            new StoredEvent(new ReactedEvent("ann", 3, "x", IsOff: true), At, default, 1)
        ),
        ["room.draft.v1"] = (
            "0A0172100218032004280132026869",
            new DraftChanged("r", 2, 3, new Piece(4, Piece.KeepAll, "hi"))
        ),
        ["room.draft-wanted.v1"] = ("0A01721002", new DraftWanted("r", 2)),
        ["room.receipt.v1"] = ("0A0472616B751203616E6E1807", new RoomReceipt("raku", "ann", 7)),
        ["room.tombstone.v1"] = (
            "0A03626F6218FBE4CA91AF333800",
            new StoredEvent(new RoomDeletedEvent("bob"), At, default, 0)
        ),
        ["room.typing.v1"] = ("0A0472616B751203616E6E", new RoomTyping("raku", "ann")),
        ["room.snapshot.v1"] = (
            "0A070A03616E6E10010A070A03626F6210021203616E6E1A27090807060504030201111817161514131211180420FBE4CA91AF332A020506320201023A020102",
            new RoomSnapshot(
                "ann",
                [new RoomMember("ann", 1), new RoomMember("bob", 2)],
                [new ClientCommands(Id.Client, 4, At, [new ExecutedCommand(5, 1, 1), new ExecutedCommand(6, 2, 2)])]
            )
        ),
        ["room.call.v1"] = (
            "0A0472616B75100918032203616E6E2A02686931080706050403020139181716151413121140054801",
            new RoomCall("raku", 9, new SayCommand("ann", "hi"), Id, IRoomHost.Unordered)
        ),
        ["room.calls.v1"] = (
            "0A290A0472616B75100918032203616E6E2A02686931080706050403020139181716151413121140054801",
            new EntityCallBundle([new RoomCall("raku", 9, new SayCommand("ann", "hi"), Id, IRoomHost.Unordered)])
        ),
        ["room.question.v1"] = ("0A0472616B7510091A03616E6E", new RoomQuery("raku", 9, "ann")),
        ["room.listen.v1"] = ("0A0472616B751001", new EntitySubscribe("raku", Stop: true)),
        ["room.listening.v1"] = ("0A0472616B75100C1803", new EntitySubscribed("raku", 12, 3)),
        ["room.answers.v1"] = (
            "0A060801100120030A0A0802180120032801300C0A0A08033801420466756C6C",
            new CallReplies([
                new CallReply(1, new RoomReply(RoomRefusal.NotInRoom, 0, 3)),
                new CallReply(2, new MembershipStatus(1, 12, 3)),
                new CallReply(3, null, new EntityFailure(CallFailure.Busy, "full")),
            ])
        ),
        ["room.news.v1"] = (
            "0A0472616B75100C1A250A0F726F6F6D2E6D6573736167652E763112120A03616E6E1202686918FBE4CA91AF3338031A1E0A0C726F6F6D2E6C6566742E7631120E0A03616E6E18FBE4CA91AF333802",
            new EntityEvents(
                "raku",
                [
                    new RoomItem(12, new SaidEvent("ann", "hi"), At) { MembersAfter = 3 },
                    new RoomItem(13, new LeftEvent("ann"), At) { MembersAfter = 2 },
                ]
            )
        ),
        ["room.mail.v1"] = ("080712064A0472616B75", new EntityBatch(7, [new SubscriptionEnded("raku")])),
        ["room.locate.v1"] = ("0A0472616B75", new LocateEntity("raku")),
        ["room.here.v1"] = ("0A0472616B75", new EntityLocated("raku")),
        ["media.call.v1"] = (
            "0A077374616E6475701203616E6E2203763D302A0200014803",
            new MediaCall("standup", "ann", 3, new MediaRequest.Publish("v=0", [MediaKind.Audio, MediaKind.Camera]))
        ),
        ["media.reply.v1"] = (
            "0A03763D3010011A0C0A013012070A03626F62100220012A026E6F",
            new MediaReply("v=0")
            {
                IsNew = true,
                Sections = [new MediaSection("0", new MediaStream("bob", MediaKind.Screen))],
                Failure = MediaFailure.Refused,
                Text = "no",
            }
        ),
        ["media.relay-call.v1"] = (
            "0A016310051A070A03616E6E100122100A017312033A3A3118062007280830012A016B",
            new RelayCall(
                "c",
                5,
                [new("ann", MediaKind.Camera)],
                [new RelayTarget("s", "::1", 6, 7, 8) { IsSmall = true }],
                ["k"]
            )
        ),
        ["media.relay-reply.v1"] = (
            "0A120A070A03616E6E100112017318012009280A10031A0174",
            new RelayReply(
                [new RelaySource(new("ann", MediaKind.Camera), "s", new RtpFormat(true, 9, 10))],
                MediaFailure.Full,
                "t"
            )
        ),
        ["media.server-wanted.v1"] = ("0A01631203616E6E1A04726F6D65", new ServerWanted("c", "ann", "rome")),
        ["media.relay-failed.v1"] = ("0A0163100B180C", new RelayFailed("c", 11, 12)),
        ["media.leaves.v1"] = ("0A077374616E64757010071801", new MediaRoomEvicted("standup", 7, IsLost: true)),
    };

    public static TheoryData<string> Names => [.. s_types.SelectMany(t => t.Manifests)];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_value_has_these_bytes_under_this_name(string manifest)
    {
        Assert.True(s_held.ContainsKey(manifest), $"Add a value of {manifest} and its bytes to {nameof(s_held)}.");
        var (bytes, value) = s_held[manifest];
        var type = s_types.Single(t => t.Type == value.GetType());
        Assert.Equal(manifest, type.ManifestOf(value));
        Assert.Equal(bytes, Convert.ToHexString(type.Write(value)));
        Assert.Equivalent(value, type.Read(manifest, Convert.FromHexString(bytes)), strict: true);
    }

    [Fact]
    public void What_is_asked_of_a_conference_and_what_it_knows_survive_the_way()
    {
        RoomCommand[] commands =
        [
            new JoinCommand("ann") { IsAttended = true },
            new ConferenceCommand.Schedule("ann", s_plan),
            new ConferenceCommand.Do("ann", ConferenceAct.Mute, "bob"),
        ];
        foreach (var command in commands)
            Same(new RoomCall(ConferenceKey.Of("standup"), 1, command, Id, 0));
        var state = new ConferenceState(
            "ann",
            s_plan,
            IsStarted: true,
            IsLocked: true,
            HasEnded: true,
            [
                new Participant("ann", ParticipantStatus.Here, 3, true, true, true, MediaKinds.Camera, true),
                new Participant("bob", ParticipantStatus.Waiting, 4),
            ],
            new MediaPlace("node1", 7, "it has room")
        )
        {
            IsPinned = true,
        };
        Same(new RoomSnapshot("ann", [], [], state));
        Same(
            new StoredEvent(
                new ConferenceEvent.Did("ann", ConferenceAct.Unstage, "bob", MediaKinds.None) { IsListed = false },
                3,
                default,
                4
            )
        );
        Same(new StoredEvent(new ConferenceEvent.Placed(new("n", 2, "why") { HasRelays = true }), 3, default, 4));
        Same(new RoomQuery("x", 1, "ann", WithState: true));
        Same(new EntitySubscribe("x") { UsersRemovedOnDisconnect = ["ann", "bob"] });
        Same(new CallReplies([new CallReply(1, new MembershipStatus(1, 2, 3, state))]));
        Same(new StoredEvent(new JoinedEvent("ann") { IsAttended = true }, At, Id, 1));
    }

    [Fact]
    public void What_rooms_know_of_rights_and_changes_survives_the_way()
    {
        var said = new SaidEvent("ann", "hi")
        {
            Reply = 3,
            EditedBy = 9,
            Reactions = [new Reaction("👍", ["bob", "eve"])],
            Files = [new RoomFile("1f", "é.png", "image/png", 7)],
        };
        RoomEvent[] events =
        [
            new CreatedEvent("ann")
            {
                IsOwned = true,
                Title = "Budget",
                Topic = "2027",
            },
            said,
            said with
            {
                Text = "",
                IsDeleted = true,
                Reactions = [],
            },
        ];
        foreach (var happened in events)
            Same(new StoredEvent(happened, At, Id, 1) { Messages = 7, Fingerprint = 5 });
        Same(new EntityEvents("raku", [new RoomItem(12, new EditedEvent("ann", 3, ""), At) { MembersAfter = 3 }]));
        RoomCommand[] commands =
        [
            new CreateCommand("ann")
            {
                IsAdmin = true,
                Title = "Budget",
                Topic = "2027",
            },
            new SayCommand("ann", "hi") { Reply = 3, Files = ["1f"] },
            new ManageCommand("ann", RoomAct.Topic, "", "2027"),
            new EditCommand("ann", 3, "ho"),
            new DeleteCommand("ann", 3),
            new ReactCommand("ann", 3, "👍", IsOff: true),
        ];
        foreach (var command in commands)
            Same(new RoomCall("raku", 1, command, Id, 0));
        Same(
            new RoomSnapshot(
                "ann",
                [new RoomMember("ann", 1, RoomRole.Owner), new RoomMember("bob", 2, RoomRole.Guest)],
                [new ClientCommands(Id.Client, 4, At, [new ExecutedCommand(5, 1, 1, 77)])]
            )
            {
                Messages = 7,
                Metadata = new ChatRoomMetadata(IsOwned: true, IsClosed: true, ["eve"], ["joe"]),
            }
        );
        Same(
            new CallReplies([
                new CallReply(1, new RoomReply(RoomRefusal.None, 2, 3) { Head = 9 }),
                new CallReply(2, new MembershipStatus(5, 9, 3) { ReadsFrom = 5, IsClosed = true }),
            ])
        );
    }

    [Fact]
    public void The_new_text_of_a_message_stands_in_no_second_row()
    {
        var type = s_types.Single(t => t.Type == typeof(StoredEvent));
        Assert.Null(
            (
                (EditedEvent)
                    (
                        (StoredEvent)
                            type.Read(
                                "room.edited.v1",
                                type.Write(new StoredEvent(new EditedEvent("ann", 3, "secret"), At, Id, 1))
                            )
                    ).Event
            ).Text
        );
    }

    [Fact]
    public void What_is_asked_of_a_media_server_survives_the_way()
    {
        MediaRequest[] requests =
        [
            new MediaRequest.Subscribe([new MediaStream("bob", MediaKind.Camera)]),
            new MediaRequest.Answer("v=0"),
            new MediaRequest.Candidates(MediaWay.Receiving, ["candidate:1"]),
            new MediaRequest.Stop(),
        ];
        foreach (var request in requests)
            Same(new MediaCall("standup", "ann", 3, request));
    }

    [Fact]
    public void A_row_of_the_former_engine_is_read_without_what_it_lacks()
    {
        var read = new EventRow("room.message.v1", Convert.FromHexString("0A03616E6E1202686918FB8CB996AF33")).Decode();
        Assert.Equal(new StoredEvent(new SaidEvent("ann", "hi"), 1_765_010_196_091, default, null), read);
    }

    private static void Same(object value)
    {
        var type = s_types.Single(t => t.Type == value.GetType());
        Assert.Equivalent(value, type.Read(type.ManifestOf(value), type.Write(value)), strict: true);
    }
}
