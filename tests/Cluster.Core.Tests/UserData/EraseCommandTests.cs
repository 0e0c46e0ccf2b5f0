using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Tests.UserData;

/// <summary>
/// What rooms do when eve is erased. <c>complete N GAINS</c> is the late completion of an erasure after event N.
/// </summary>
public sealed class EraseCommandTests
{
    private const string Private = "\u0003x8Fq";
    private const string Direct = "\u0004bob\u0001eve";
    private const string Board = "\u0002board";

    [Theory]
    [InlineData("", "create bob; join eve; leave eve; erase", "")]
    [InlineData("", "create eve; join bob; erase", "left eve, member bob, erased eve")]
    [InlineData("", "create eve; join bob; moderator eve bob; erase", "left eve, owner bob, erased eve")]
    [InlineData("", "create bob; join eve; guest bob eve; leave eve; erase; join eve", "joined eve")]
    [InlineData("", "create bob; ban bob eve; erase; join eve", "Removed")]
    [InlineData("", "create eve; close eve; leave eve; erase; join eve", "Closed")]
    [InlineData(Private, "create bob; invite bob eve; erase; join eve", "NotInvited")]
    [InlineData(Private, "create eve; invite eve bob; join bob; guest eve bob; erase; join eve", "NotInvited")]
    [InlineData(
        Private,
        "create eve; invite eve bob; join bob; guest eve bob; leave eve; complete 6 None; join eve",
        "NotInvited"
    )]
    [InlineData(Private, "create bob; invite bob eve; complete 1 Invitation; join eve", "joined eve")]
    [InlineData("", "create bob; join eve; complete 1 Membership; say eve", "message eve")]
    [InlineData("", "create bob; join eve; complete 1 None; say eve", "message eve")]
    [InlineData(Board, "join bob; join eve; complete 1 None; say eve", "message eve")]
    [InlineData(Direct, "join bob; block eve; erase", "blocked eve, erased eve")]
    [InlineData(Direct, "join bob; block eve; erase; say bob", "message bob")]
    [InlineData(Direct, "join bob; block bob; erase; say eve", "Blocked")]
    [InlineData(Direct, "join bob; block eve; complete 1 Block; say bob", "Blocked")]
    [InlineData(Direct, "join bob; erase; say eve", "joined eve, message eve")]
    [InlineData(Board, "lobby eve; join eve; erase; join eve", "Waiting")]
    [InlineData(Board, "lobby bob; invite bob eve; erase; join eve", "Waiting")]
    [InlineData(Board, "join bob; join eve; remove bob eve; erase; join eve", "Removed")]
    [InlineData(Board, "join eve; join kim; join bob; leave kim; erase", "left eve, host bob, unhost eve, erased eve")]
    [InlineData(Board, "join eve; join kim; join bob; host eve bob; erase", "left eve, unhost eve, erased eve")]
    [InlineData(Board, "join eve; visit kim; admit eve kim; visit kim; erase", "left eve, unhost eve, erased eve")]
    [InlineData(Board, "join eve; join bob; end eve; erase; lobby eve", "RoomExists")]
    [InlineData(Board, "join eve; join bob; end eve; erase; lobby bob", "scheduled bob")]
    [InlineData(Board, "join eve; join bob; leave eve; join eve; complete 3 Membership", "host bob, unhost eve")]
    [InlineData(Board, "join eve; leave eve; join eve; complete 2 Membership", "")]
    [InlineData(Board, "join bob; join eve; host bob eve; complete 1 Membership,Host", "")]
    public void The_next_owner_of_an_id_inherits_nothing_but_bans(string room, string commands, string outcome)
    {
        var last = After(room, commands).Last;

        var events = last.AllEvents ?? (last.Stored is { } one ? [one] : []);
        Assert.Equal(
            outcome,
            last.Reply!.Refusal == RoomRefusal.None
                ? string.Join(", ", events.Select(Describe))
                : $"{last.Reply.Refusal}"
        );
    }

    [Theory]
    [InlineData(Direct, "join bob; say bob; erase", 0)]
    [InlineData(Direct, "join bob; say bob; erase; join eve", 4)]
    [InlineData(Direct, "join bob; say bob; erase; say bob", 4)]
    [InlineData(Direct, "join bob; say bob; erase; say bob; erase; say bob", 6)]
    [InlineData(Direct, "block eve; erase; join bob", 4)]
    [InlineData(Direct, "join bob; say bob; say bob; complete 2 Membership", 3)]
    [InlineData(Board, "lobby eve; join eve; say eve; leave eve; join eve; complete 4 Membership", 5)]
    public void The_next_owner_reads_only_what_follows_the_erasure(string room, string commands, long from)
    {
        var memory = After(room, $"{commands}; leave kim").Memory;

        Assert.Equal(from, RoomAccess.Of(memory.StatusOf("eve")) is { IsMember: true } access ? access.From : 0);
        if (room == Direct)
            Assert.Equal(1, memory.StatusOf("bob").ReadsFrom);
    }

    [Fact]
    public void A_message_that_overtakes_a_late_completion_stays_readable()
    {
        var memory = After(Direct, "join bob; say bob").Memory;

        memory.Handle(new SayCommand("bob", "new"), new CommandId(new ClientId(8), 1), IRoomHost.Unordered, 0);
        memory.Handle(new EraseCommand("eve") { UpTo = 2 }, new CommandId(new ClientId(8), 2), IRoomHost.Unordered, 0);

        Assert.True(RoomAccess.Of(memory.StatusOf("eve")) is { IsMember: true, From: 3 });
    }

    /// <summary>Each command crosses the wire, and meets a room that was restored from its snapshot.</summary>
    private static (RoomMemory Memory, RoomTurn Last) After(string room, string commands)
    {
        var (memory, turn, id) = (New(), default(RoomTurn), 0);
        var calls = RoomWire.Types.Single(type => type.Type == typeof(RoomCall));
        foreach (var each in commands.Split("; "))
        {
            var (head, saved) = (memory.Head, RoomWire.Serialize(memory.Save(0)));
            memory = New();
            memory.Restore(RoomWire.ReadSnapshot(saved.Manifest, saved.Bytes), head);
            var sent = RoomWire.Serialize(
                new RoomCall(room, 1, Parse(room, each), new CommandId(new ClientId(7), ++id), IRoomHost.Unordered)
            );
            var call = (RoomCall)calls.Read(sent.Manifest, sent.Bytes);
            turn = memory.Handle(call.Command, call.Id, call.After, 0);
        }

        return (memory, turn);

        RoomMemory New() => new(room == Board ? new Conference() : new ChatRoom(room));
    }

    private static string Describe(StoredEvent stored) =>
        (
            stored.Event switch
            {
                ManagedEvent managed => $"{managed.Act} {managed.Whom}",
                ConferenceEvent.Did did => $"{did.Act} {did.Whom}",
                var other => $"{other.Kind} {other.User}",
            }
        ).ToLowerInvariant();

    private static RoomCommand Parse(string room, string command) =>
        command.Split(' ') switch
        {
            ["erase"] => new EraseCommand("eve"),
            ["complete", [var upTo], var kept] => new EraseCommand("eve")
            {
                UpTo = upTo - '0',
                Kept = Enum.Parse<GainedRights>(kept),
            },
            ["create", var user] => new CreateCommand(user),
            ["lobby", var user] => new ConferenceCommand.Schedule(user, new() { HasLobby = true }) { MayReopen = true },
            ["join", var user] => new JoinCommand(user),
            ["visit", var user] => new JoinCommand(user) { GuestLinkGeneration = 0 },
            ["leave", var user] => new LeaveCommand(user),
            ["say", var user] => new SayCommand(user, "hi"),
            ["block", var user] => new BlockCommand(user),
            var words when room == Board => new ConferenceCommand.Do(
                words[1],
                Enum.Parse<ConferenceAct>(words[0], ignoreCase: true),
                words.ElementAtOrDefault(2) ?? ""
            ),
            var words => new ManageCommand(
                words[1],
                Enum.Parse<RoomAct>(words[0], ignoreCase: true),
                words.ElementAtOrDefault(2) ?? ""
            ),
        };
}
