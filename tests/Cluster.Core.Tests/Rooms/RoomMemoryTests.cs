using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Rooms;

public class RoomMemoryTests
{
    private static readonly ClientId Client = new(7);
    private readonly RoomMemory _room = new(new ChatRoom());

    [Fact]
    public void A_repeat_gets_the_first_answer_and_takes_no_effect()
    {
        var first = Take(1, 0, new JoinCommand("ann"));
        Take(2, 1, new JoinCommand("bob"));
        var again = Take(1, 0, new JoinCommand("ann"));
        Assert.Equal(first.Reply, again.Reply);
        Assert.Null(again.Stored);
        Assert.Equal(2, _room.Head);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(3)]
    public void The_id_of_a_deleted_message_answers_only_its_possible_retry_after_any_recovery(int snapshotAt)
    {
        var say = new SayCommand("ann", "secret");
        var copy = new RoomMemory(new ChatRoom());
        foreach (
            var command in (RoomCommand[])
                [new JoinCommand("ann"), say, new DeleteCommand("ann", 2) { Original = say.ToEvent() }]
        )
        {
            var stored = Take(_room.Head + 1, 0, command).Stored!;
            if (_room.Head == snapshotAt)
                copy.Restore(_room.Save(0), _room.Head);
            else if (_room.Head > snapshotAt)
                copy.Replay(stored.Event is SaidEvent ? stored with { Fingerprint = 0 } : stored, _room.Head);
        }

        foreach (var room in (RoomMemory[])[_room, copy])
        {
            Assert.Equal(2, room.Handle(say, new CommandId(Client, 2), 0, 0).Reply?.Seq);
            Assert.All(
                [
                    say with
                    {
                        HasIdempotencyKey = true,
                    },
                    new LeaveCommand("ann"),
                    new DeleteCommand("ann", 2),
                    new ManageCommand("ann", RoomAct.Ban, "bob"),
                ],
                (RoomCommand other) =>
                    Assert.Equal(CallFailure.IdUsed, room.Handle(other, new CommandId(Client, 2), 0, 0).Failure?.Kind)
            );
            Assert.Equal(
                [true, false, true],
                room.Save(0).Clients.Single().Commands.Select(executed => executed.Fingerprint != 0)
            );
        }
    }

    [Fact]
    public void A_ban_changes_no_list_of_a_user_who_is_neither_a_member_nor_invited()
    {
        Take(1, 0, new JoinCommand("ann"));
        Take(2, 1, new ManageCommand("ann", RoomAct.Invite, "bob"));

        Assert.Equal(
            [MemberChange.Gone("bob")],
            Take(3, 2, new ManageCommand("ann", RoomAct.Ban, "bob")).Stored!.Changes
        );
        Assert.Empty(Take(4, 3, new ManageCommand("ann", RoomAct.Ban, "eve")).Stored!.Changes);
    }

    [Fact]
    public void A_command_waits_for_the_one_before_it()
    {
        Assert.Equal(CallFailure.OutOfOrder, Take(2, 1, new JoinCommand("ann")).Failure?.Kind);
        Take(1, 0, new JoinCommand("ann"));
        Assert.NotNull(Take(2, 1, new SayCommand("ann", "hi")).Stored);
    }

    [Fact]
    public void A_refusal_counts_as_handled()
    {
        Assert.Equal(RoomRefusal.NotInRoom, Take(1, 0, new SayCommand("ann", "hi")).Reply?.Refusal);
        Assert.NotNull(Take(2, 1, new JoinCommand("ann")).Stored);
    }

    [Fact]
    public void A_command_that_was_overtaken_is_not_executed_any_more_unless_it_has_no_order()
    {
        Take(1, 0, new SayCommand("ann", "refused"));
        Take(2, 1, new JoinCommand("ann"));
        Assert.Equal(CallFailure.TooOld, Take(1, 0, new SayCommand("ann", "late")).Failure?.Kind);
        Assert.NotNull(Take(1, IRoomHost.Unordered, new SayCommand("ann", "late")).Stored);
    }

    [Fact]
    public void Whatever_rests_on_who_is_in_the_room_is_not_sure()
    {
        Assert.False(Take(1, 0, new SayCommand("ann", "hi")).NeedsNoConfirmation);
        Assert.False(Take(2, 0, new LeaveCommand("ann")).NeedsNoConfirmation);
        Take(3, 0, new JoinCommand("ann"));
        Assert.False(Take(4, 0, new CreateCommand("ann")).NeedsNoConfirmation);
        Assert.False(Take(3, 0, new JoinCommand("ann")).NeedsNoConfirmation); // It opens the stream to her.
        Take(5, 0, new SayCommand("ann", "hi"));
        Assert.True(Take(5, 0, new SayCommand("ann", "hi")).NeedsNoConfirmation);
        Assert.True(
            Take(6, 0, new SayCommand("ann", new string('x', ChatRoom.TextCharactersMax + 1))).NeedsNoConfirmation
        );
    }

    [Fact]
    public void A_missing_event_is_told()
    {
        _room.Replay(new StoredEvent(new CreatedEvent("ann"), 0, default, 1), 1);
        Assert.Throws<InvalidDataException>(() =>
            _room.Replay(new StoredEvent(new SaidEvent("ann", "hi"), 0, default, 1), 3)
        );
    }

    /// <summary>
    /// Random commands of few clients, some sent again; each time the room is saved or only replayed at another place.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void A_room_that_was_read_again_answers_like_the_one_that_wrote(int seed)
    {
        var random = new Random(seed);
        string[] users = ["ann", "bob", "cid"];
        var (events, snapshot, calls) = (
            new List<StoredEvent>(),
            (Seq: 0L, Content: (RoomSnapshot?)null),
            new List<(CommandId Id, RoomCommand Command)>()
        );
        for (var i = 0; i < 3_000; i++)
        {
            var user = users[random.Next(users.Length)];
            var call =
                calls.Count > 0 && random.Next(5) == 0
                    ? calls[random.Next(Math.Max(0, calls.Count - 300), calls.Count)]
                    : (
                        Id: new CommandId(new ClientId((UInt128)random.Next(1, 4)), i + 1),
                        Command: (RoomCommand)(
                            random.Next(6) switch
                            {
                                0 => new JoinCommand(user),
                                1 => new LeaveCommand(user),
                                _ => new SayCommand(user, "hi"),
                            }
                        )
                    );
            calls.Add(call);
            if (_room.Handle(call.Command, call.Id, IRoomHost.Unordered, i) is { Stored: { } stored } turn)
                events.AddRange(turn.AllEvents ?? [stored]);
            if (random.Next(1_000) == 0)
                snapshot = (_room.Head, _room.Save(i));
        }

        var copy = new RoomMemory(new ChatRoom());
        if (snapshot.Content is not null)
            copy.Restore(snapshot.Content, snapshot.Seq);
        for (var seq = snapshot.Seq + 1; seq <= events.Count; seq++)
            copy.Replay(events[(int)seq - 1], seq);

        Assert.Equal(_room.Head, copy.Head);
        foreach (var user in users)
            Assert.Equal(_room.StatusOf(user), copy.StatusOf(user));
        foreach (var (id, _) in calls.Where(c => events.Exists(e => e.Command == c.Id)).TakeLast(200))
            Assert.Equal(
                _room.Handle(new SayCommand("ann", "again"), id, IRoomHost.Unordered, 3_000),
                copy.Handle(new SayCommand("ann", "again"), id, IRoomHost.Unordered, 3_000)
            );
    }

    private RoomTurn Take(long sequence, long after, RoomCommand command) =>
        _room.Handle(command, new CommandId(Client, sequence), after, 0);
}
