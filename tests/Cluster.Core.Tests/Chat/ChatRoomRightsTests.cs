using ActorCluster.ChatRooms;

namespace ActorCluster.Tests.Chat;

/// <summary>Who may do what in which kind of room.</summary>
public class ChatRoomRightsTests
{
    private const string Private = "\u0003x8Fq";
    private static readonly string s_direct = RoomName.Direct("bob", "ann");

    [Theory] // Commands that went before, ann has made the room | the command | what comes of it
    [InlineData("", "invite ann bob", "invite ann bob")]
    [InlineData("", "invite bob eve", "NotInRoom")]
    [InlineData("join bob", "invite bob eve", "invite bob eve")] // Members invite.
    [InlineData("join bob; guest ann bob", "invite bob eve", "NotAllowed")]
    [InlineData("join bob; guest ann bob", "say bob hi", "said hi")]
    [InlineData("join bob", "remove bob ann", "NotAllowed")]
    [InlineData("join bob; moderator ann bob", "remove bob ann", "NotAllowed")] // Of a higher role.
    [InlineData("join bob; join eve; moderator ann bob", "remove bob eve", "remove bob eve")]
    [InlineData("join bob", "remove ann bob", "remove ann bob")]
    [InlineData("join bob; remove ann bob", "join bob", "joined bob")]
    [InlineData("join bob; ban ann bob", "join bob", "Removed")]
    [InlineData("join bob; ban ann bob", "invite ann bob", "Removed")] // Forgiven first.
    [InlineData("join bob; ban ann bob; forgive ann bob", "join bob", "joined bob")]
    [InlineData("", "forgive ann bob", "NobodyThere")]
    [InlineData("", "remove ann bob", "NobodyThere")]
    [InlineData("", "moderator ann bob", "NobodyThere")]
    [InlineData("join bob", "member ann bob", "nothing")] // So already.
    [InlineData("", "member ann ann", "LastOwner")]
    [InlineData("join bob; owner ann bob", "member ann ann", "member ann ann")] // Handed over.
    [InlineData("join bob; join eve; moderator ann eve; leave ann", "close eve", "close eve ")] // The highest role follows the last owner.
    [InlineData("join bob; join eve; leave ann", "close bob", "close bob ")] // Else who is there longest.
    [InlineData("join bob", "title bob", "NotAllowed")]
    [InlineData("", "title ann", "title ann ")]
    [InlineData("join bob; close ann", "say bob hi", "Closed")]
    [InlineData("close ann", "join bob", "Closed")]
    [InlineData("join bob; close ann; open ann", "say bob hi", "said hi")]
    public void A_public_room_is_led_by_its_owner(string before, string command, string outcome) =>
        Assert.Equal(outcome, Tell(After("", $"create ann; {before}"), command));

    [Theory]
    [InlineData("", "join ann", "NotInvited")] // Nobody has made it.
    [InlineData("create ann", "join bob", "NotInvited")] // The same answer.
    [InlineData("create ann; invite ann bob", "join bob", "joined bob")]
    [InlineData("create ann; invite ann bob; remove ann bob", "join bob", "NotInvited")]
    [InlineData("create ann; invite ann bob; leave bob", "join bob", "NotInvited")] // He declined.
    [InlineData("create ann; invite ann bob; join bob; leave bob", "join bob", "NotInvited")]
    [InlineData("create ann; invite ann bob; ban ann bob", "join bob", "NotInvited")]
    public void Into_a_private_room_one_comes_by_invitation(string before, string command, string outcome) =>
        Assert.Equal(outcome, Tell(After(Private, before), command));

    [Theory]
    [InlineData("", "join eve", "NotInvited")]
    [InlineData("", "join ann", "created ann")]
    [InlineData("join ann", "join bob", "known 1")] // In it from the start.
    [InlineData("join ann", "say bob hi", "said hi")]
    [InlineData("join ann", "join eve", "NotInvited")]
    [InlineData("join ann", "leave ann", "nothing")]
    [InlineData("join ann", "invite ann eve", "NotAllowed")]
    public void A_conversation_is_for_two(string before, string command, string outcome) =>
        Assert.Equal(outcome, Tell(After(s_direct, before), command));

    [Fact]
    public void A_room_of_before_there_were_owners_is_open_to_all_until_an_admin_makes_one()
    {
        var room = new ChatRoom();
        room.Restore(new RoomSnapshot("ann", [new RoomMember("ann", 1), new RoomMember("bob", 2)], []));
        Assert.Equal("NotAllowed", Tell(room, "ban ann bob"));
        Assert.Equal("joined eve", Tell(room, "join eve"));
        Assert.Equal(
            RoomRefusal.NobodyThere,
            room.Decide(new ManageCommand("root", RoomAct.Owner, "eve") { IsAdmin = true }).Refusal
        );
        room.Apply(room.Decide(new ManageCommand("root", RoomAct.Owner, "bob") { IsAdmin = true }).Event!, 3);
        Assert.Equal("ban bob ann", Tell(room, "ban bob ann"));
    }

    [Fact]
    public void In_a_private_room_one_reads_what_was_said_since_one_joined()
    {
        var room = After(Private, "create ann; say ann before; invite ann bob; join bob");
        Assert.Equal((1, 4), (room.ReadsFrom("ann"), room.ReadsFrom("bob")));
        Assert.Equal(1, After("", "create ann; say ann before; join bob").ReadsFrom("bob"));
        Assert.Equal(
            RoomRefusal.NoSuchMessage,
            room.Decide(new ReactCommand("bob", 2, "👍") { Original = new SaidEvent("ann", "before") }).Refusal
        );
    }

    [Theory] // Who, what he does to ann's message | what comes of it
    [InlineData("ann", "edit ho", "Edited")]
    [InlineData("ann", "edit hi", "nothing")]
    [InlineData("ann", "delete", "Deleted")]
    [InlineData("bob", "edit ho", "NotAllowed")]
    [InlineData("bob", "delete", "NotAllowed")]
    [InlineData("mod", "delete", "Deleted")]
    [InlineData("mod", "edit ho", "NotAllowed")] // Nobody puts words into another's mouth.
    [InlineData("bob", "react 👍", "Reacted")]
    [InlineData("eve", "react 👍", "nothing")] // She has.
    [InlineData("eve", "unreact 👍", "Reacted")]
    [InlineData("bob", "unreact 👍", "nothing")]
    [InlineData("joe", "react 👍", "NotInRoom")]
    public void A_message_is_changed_by_who_said_it(string user, string change, string outcome)
    {
        var room = After("", "create own; join ann; join bob; join eve; join mod; moderator own mod");
        var said = new SaidEvent("ann", "hi") { Reactions = [new Reaction("👍", ["eve"])] };
        var words = change.Split(' ');
        ChangeCommand command = words[0] switch
        {
            "edit" => new EditCommand(user, 7, words[1]),
            "delete" => new DeleteCommand(user, 7),
            _ => new ReactCommand(user, 7, words[1], IsOff: words[0] == "unreact"),
        };
        var decision = room.Decide(command with { Original = said });
        Assert.Equal(
            outcome,
            decision.Event?.GetType().Name.Replace("Event", "")
                ?? (decision.Refusal == RoomRefusal.None ? "nothing" : $"{decision.Refusal}")
        );
        Assert.Equal(
            user == "joe" ? RoomRefusal.NotInRoom : RoomRefusal.NoSuchMessage,
            room.Decide(command with { Original = said with { IsDeleted = true } }).Refusal
        );
    }

    [Fact]
    public void A_change_that_is_taken_in_twice_or_late_changes_nothing_more()
    {
        var said = new SaidEvent("ann", "hi");
        var edited = new EditedEvent("ann", 1, "ho").Apply(said, 5);
        Assert.Equal(edited, new EditedEvent("ann", 1, "ho").Apply(edited, 5));
        Assert.Equal(edited, new EditedEvent("ann", 1, "he").Apply(edited, 4));
        var reacted = new ReactedEvent("bob", 1, "👍", IsOff: false).Apply(said, 6);
        Assert.Same(reacted, new ReactedEvent("bob", 1, "👍", IsOff: false).Apply(reacted, 6));
        Assert.Empty(new ReactedEvent("bob", 1, "👍", IsOff: true).Apply(reacted, 7).Reactions);
        Assert.Equal(
            ("", true),
            (new DeletedEvent("ann", 1).Apply(edited, 8) is var gone ? gone.Text : "", gone.IsDeleted)
        );
    }

    private static ChatRoom After(string key, string commands)
    {
        var (room, seq) = (new ChatRoom(key), 0L);
        foreach (var command in commands.Split("; ", StringSplitOptions.RemoveEmptyEntries))
            if (room.Decide(Parse(command)).Event is { } happened)
                room.Apply(happened, ++seq);
        return room;
    }

    private static RoomCommand Parse(string command) =>
        command.Split(' ', 3) switch
        {
            ["create", var user] => new CreateCommand(user),
            ["join", var user] => new JoinCommand(user),
            ["leave", var user] => new LeaveCommand(user),
            ["say", var user, var text] => new SayCommand(user, text),
            [var act, var user, .. var whom] => new ManageCommand(
                user,
                Enum.Parse<RoomAct>(act, ignoreCase: true),
                whom is [var name] ? name : ""
            ),
            _ => throw new ArgumentException(command),
        };

    private static string Tell(ChatRoom room, string command) =>
        room.Decide(Parse(command)) switch
        {
            { Event: SaidEvent said } => $"said {said.Text}",
            { Event: ManagedEvent managed } =>
                $"{managed.Act.ToString().ToLowerInvariant()} {managed.User} {managed.Whom}",
            { Event: { } happened } =>
                $"{happened.GetType().Name.Replace("Event", "").ToLowerInvariant()} {happened.User}",
            { Refusal: not RoomRefusal.None } refused => refused.Refusal.ToString(),
            { KnownSeq: > 0 } known => $"known {known.KnownSeq}",
            _ => "nothing",
        };
}
