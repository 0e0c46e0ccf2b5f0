using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Chat;

/// <summary>
/// Each command is decided by a room that was restored from its snapshot, so the snapshot must hold what the rules
/// need.
/// </summary>
public sealed class SuccessionTests
{
    private const string Private = "\u0003x8Fq";
    private const string Direct = "\u0004ann\u0001bob";

    [Theory]
    [InlineData("", "create ann; join bob; guest ann bob; leave bob", "join bob", "joined bob, guest bob")]
    [InlineData("", "create ann; join bob; guest ann bob; remove ann bob", "join bob", "joined bob, guest bob")]
    [InlineData(
        "",
        "create ann; join bob; guest ann bob; leave bob; join bob; member ann bob; leave bob",
        "join bob",
        "joined bob"
    )]
    [InlineData("", "create ann; join bob; guest ann bob; leave bob; leave ann; join bob", "close bob", "NotAllowed")]
    [InlineData("", "create ann; join bob; join eve; moderator ann eve", "leave ann", "left ann, owner eve")]
    [InlineData("", "create ann; join bob; join eve; guest ann bob", "leave ann", "left ann, member eve")]
    [InlineData("", "create ann; join bob; leave ann", "deleteRoom bob", "NotAllowed")]
    [InlineData("", "create ann; join bob; leave ann; join ann", "deleteRoom ann", "roomDeleted ann")]
    [InlineData("", "create ann; leave ann", "join bob", "joined bob, member bob")]
    [InlineData("", "create ann; leave ann; join bob", "deleteRoom bob", "NotAllowed")]
    [InlineData("", "create ann; leave ann", "join ann", "joined ann")]
    [InlineData(Private, "create ann; invite ann bob; join bob; leave ann", "deleteRoom bob", "NotAllowed")]
    [InlineData(Private, "create ann; invite ann bob; join bob; leave ann", "join ann", "NotInvited")]
    [InlineData(
        Private,
        "create ann; invite ann bob; join bob; leave ann; invite bob ann",
        "join ann",
        "joined ann, owner ann"
    )]
    [InlineData("", "create ann; join bob; owner ann bob", "leave ann", "left ann")]
    [InlineData(
        Private,
        "create ann; invite ann bob; join bob; guest ann bob; leave ann",
        "join ann",
        "joined ann, owner ann"
    )]
    [InlineData("", "create ann; join bob; guest ann bob; leave ann", "close bob", "NotAllowed")]
    [InlineData("", "create ann; join bob; guest ann bob; leave ann", "join eve", "joined eve")]
    [InlineData("", "create ann; join bob; guest ann bob; leave ann", "join ann", "joined ann, owner ann")]
    [InlineData("", "create ann; close ann; leave ann", "join bob", "Closed")]
    [InlineData("", "create ann; close ann; leave ann; join ann", "open ann", "open")]
    [InlineData("", "create ann; join bob; moderator ann bob; close ann; leave ann", "join ann", "Closed")]
    [InlineData(Private, "create ann; close ann; leave ann; join ann", "open ann", "open")]
    [InlineData(Private, "create ann; leave ann", "join ann", "NotInvited")]
    [InlineData(
        Private,
        "create ann; invite ann bob; join bob; invite bob eve; invite ann kim",
        "ban ann bob",
        "ban bob, remove eve"
    )]
    [InlineData(Private, "create ann; invite ann bob; join bob; invite bob eve; ban ann bob", "join eve", "NotInvited")]
    [InlineData(Direct, "block ann", "join bob", "Blocked")]
    [InlineData(Direct, "block ann", "join ann", "created ann")]
    [InlineData(Direct, "join bob; block ann", "say bob", "Blocked")]
    [InlineData(Direct, "join bob; block ann", "join bob", "")]
    [InlineData(Direct, "join bob; block ann; unblock bob", "say bob", "Blocked")]
    [InlineData(Direct, "join bob; block ann; unblock ann", "say bob", "message bob")]
    [InlineData(Direct, "join bob", "block eve", "NotAllowed")]
    public void Roles_and_blocks_outlast_a_leave(string room, string before, string command, string outcome)
    {
        var (memory, turn, id) = (new RoomMemory(new ChatRoom(room)), default(RoomTurn), 0);
        foreach (var each in before.Split("; ").Append(command))
        {
            var (head, saved) = (memory.Head, RoomWire.Serialize(memory.Save(0)));
            memory = new RoomMemory(new ChatRoom(room));
            memory.Restore(RoomWire.ReadSnapshot(saved.Manifest, saved.Bytes), head);
            turn = memory.Handle(Parse(each), new CommandId(new ClientId(7), ++id), IRoomHost.Unordered, 0);
        }

        var events = turn.AllEvents ?? (turn.Stored is { } one ? [one] : []);
        Assert.Equal(
            outcome,
            turn.Reply!.Refusal == RoomRefusal.None
                ? string.Join(", ", events.Select(Describe))
                : $"{turn.Reply.Refusal}"
        );
    }

    [Fact]
    public void Stored_events_replay_as_before_although_a_guest_inherits_by_them()
    {
        var room = new ChatRoom();
        RoomEvent[] stored =
        [
            new CreatedEvent("ann") { IsOwned = true },
            new JoinedEvent("bob"),
            new ManagedEvent("ann", RoomAct.Guest, "bob", ""),
            new LeftEvent("ann"),
        ];

        foreach (var (index, happened) in stored.Index())
            room.Apply(happened, index + 1);

        Assert.Equal([new RoomMember("bob", 2, RoomRole.Owner)], room.Save([]).Members);
    }

    private static string Describe(StoredEvent stored) =>
        stored.Event is ManagedEvent managed
            ? $"{managed.Act} {managed.Whom}".Trim().ToLowerInvariant()
            : $"{stored.Event.Kind} {stored.Event.User}";

    private static RoomCommand Parse(string command) =>
        command.Split(' ') switch
        {
            ["create", var user] => new CreateCommand(user),
            ["join", var user] => new JoinCommand(user),
            ["leave", var user] => new LeaveCommand(user),
            ["deleteRoom", var user] => new DeleteRoomCommand(user),
            ["say", var user] => new SayCommand(user, "hello"),
            ["block", var user] => new BlockCommand(user),
            ["unblock", var user] => new BlockCommand(user, IsOff: true),
            var words => new ManageCommand(
                words[1],
                Enum.Parse<RoomAct>(words[0], ignoreCase: true),
                words.ElementAtOrDefault(2) ?? ""
            ),
        };
}
