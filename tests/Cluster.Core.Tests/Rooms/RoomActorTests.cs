using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Storage;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.TestKit.Xunit2;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Rooms;

/// <summary>What only the actor does: what it writes, when it answers, and how it ends.</summary>
public sealed class RoomActorTests : TestKit
{
    /// <summary>The test kit's three seconds are too few for a commit on a busy machine.</summary>
    internal const string Patient = "akka.test.single-expect-default = 20s";

    private readonly TestStore _store;
    private readonly RoomJournal _journal;
    private readonly WriteTurnstile _turnstile;
    private long _number;

    public RoomActorTests(ITestOutputHelper output)
        : this(new TestStore(), output) { }

    private RoomActorTests(TestStore store, ITestOutputHelper output)
        : base(SetupOf(store), "test", output)
    {
        _store = store;
        _journal = new RoomJournal(store.Address);
        _turnstile = new WriteTurnstile(store.Turnstile);
    }

    [Fact]
    public async Task A_late_copy_of_a_rejected_piece_is_rejected_too()
    {
        static AppendCommand PieceOf(int number) =>
            new("ann", 2, new Piece(number, Piece.KeepAll, "a")) { WaitsUntilStored = true };
        _store.Execute(string.Join(';', DraftTable.Statements(_store.Address)));
        var room = Start();
        await AskAsync(room, 1, new JoinCommand("ann"));
        await AskAsync(room, 2, new SayCommand("ann", "") { IsStreamed = true });

        List<RoomRefusal> replies = [];
        foreach (var (id, piece) in new[] { (3, 2), (4, 1), (3, 2), (5, 2) })
            replies.Add((await AskAsync(room, id, PieceOf(piece))).Reply!.Refusal);

        Assert.Equal([RoomRefusal.WrongPiece, RoomRefusal.None, RoomRefusal.WrongPiece, RoomRefusal.None], replies);
    }

    [Theory]
    [InlineData("rejected pin")]
    [InlineData("rejected message")]
    [InlineData("join of a member")]
    [InlineData("removal of no reaction")]
    public async Task A_late_copy_of_a_call_without_an_effect_has_none_either(string call)
    {
        (RoomCommand Before, RoomCommand First, RoomCommand Then) steps = call switch
        {
            "rejected pin" => (Manage(RoomAct.Close), new PinCommand("ann", 3), Manage(RoomAct.Open)),
            "rejected message" => (Manage(RoomAct.Close), new SayCommand("bob", "late"), Manage(RoomAct.Open)),
            "join of a member" => (Manage(RoomAct.Open), new JoinCommand("bob"), new LeaveCommand("bob")),
            _ => (Manage(RoomAct.Open), React(isOff: true), React(isOff: false)),
        };
        var room = Start();
        await AskAsync(room, 1, new JoinCommand("ann"));
        await AskAsync(room, 2, new JoinCommand("bob"));
        await AskAsync(room, 3, new SayCommand("ann", "hi"));
        await AskAsync(room, 4, steps.Before);
        var first = new RoomCall("raku", ++_number, steps.First, new(new ClientId(8), 1), IRoomHost.Unordered);
        room.Tell(first, TestActor);
        var reply = (await AnswersAsync(1))[0].Reply!;
        var head = (await AskAsync(room, 5, steps.Then)).Reply!.Seq;

        room.Tell(first, TestActor);

        Assert.Equal(reply.Refusal, (await AnswersAsync(1))[0].Reply!.Refusal);
        Assert.Equal(head, (await QuestionAsync(room, "ann")).Head);

        // The application's own retry with the same key is a new call.
        room.Tell(first with { Number = ++_number }, TestActor);
        Assert.Equal(head + 1, (await AnswersAsync(1))[0].Reply!.Seq);

        static ManageCommand Manage(RoomAct act) => new("ann", act);
        static ReactCommand React(bool isOff) => new("bob", 3, "👍", isOff);
    }

    [Fact]
    public void A_snapshot_keeps_the_earliest_time_of_a_room_whose_nodes_have_different_clocks()
    {
        var (first, next) = (new RoomMemory(new ChatRoom("r")), new RoomMemory(new ChatRoom("r")));
        first.HandleOwn(new JoinCommand("ann"), nowUnixMs: 500);
        first.HandleOwn(new SayCommand("ann", "hi"), nowUnixMs: 400);
        var (_, manifest, bytes) = RoomWire.Serialize(first.Save(600));
        next.Restore(RoomWire.ReadSnapshot(manifest, bytes), first.Head);

        RoomRefusal Say(long seenAt) =>
            next.Handle(
                new SayCommand("ann", "") { SeenAt = seenAt },
                new CommandIds().Next(),
                EntityCall.Unordered,
                700
            ).Reply!.Refusal;
        Assert.Equal((RoomRefusal.NotInRoom, RoomRefusal.None), (Say(399), Say(400)));
    }

    [Fact]
    public async Task What_is_answered_is_there_after_a_restart_and_a_repeat_gets_the_first_answer()
    {
        var room = Start();
        Assert.Equal(new RoomReply(RoomRefusal.None, 1, 1), (await AskAsync(room, 1, new JoinCommand("ann"))).Reply);
        Assert.Equal(new RoomReply(RoomRefusal.None, 2, 2), (await AskAsync(room, 2, new JoinCommand("bob"))).Reply);
        await StopAsync(room);

        var next = Start();
        Assert.Equal(new RoomReply(RoomRefusal.None, 1, 1), (await AskAsync(next, 1, new JoinCommand("ann"))).Reply);
        Assert.Equal(
            new RoomReply(RoomRefusal.None, 3, 2),
            (await AskAsync(next, 3, new SayCommand("bob", "hi"))).Reply
        );
    }

    [Fact]
    public async Task A_write_that_fails_answers_nobody_with_success_neither_a_repeat_nor_a_question()
    {
        var room = Start();
        await AskAsync(room, 1, new JoinCommand("ann"));
        _turnstile.Enter();
        Tell(room, 2, new SayCommand("ann", "hi"));
        Tell(room, 2, new SayCommand("ann", "hi"));
        room.Tell(new RoomQuery("raku", ++_number, "ann"), TestActor);
        Tell(room, 3, new SayCommand("bob", "hi"));
        _store.Execute("CREATE TRIGGER full BEFORE INSERT ON ac_journal BEGIN SELECT RAISE(ABORT, 'disk full'); END");
        await WatchAsync(room);
        _turnstile.Leave();

        var answers = await AnswersAsync(4);
        Assert.All(answers, a => Assert.Equal(CallFailure.StoreUnavailable, a.Failure?.Kind));
        await ExpectTerminatedAsync(room);
        _store.Execute("DROP TRIGGER full");
        Assert.Equal(2, (await AskAsync(Start(), 2, new SayCommand("ann", "hi"))).Reply?.Seq);
    }

    [Fact]
    public async Task A_command_that_came_early_is_not_told_so_once_the_one_before_it_is_handled()
    {
        var room = Start();
        await AskAsync(room, 1, new JoinCommand("ann"));
        RoomCall Say(long sequence) =>
            new("raku", sequence, new SayCommand("ann", "hi"), new CommandId(new ClientId(7), sequence), sequence - 1);
        room.Tell(new EntityCallBundle([Say(3), Say(2), Say(5)]), TestActor);

        var failures = (await AnswersAsync(3)).OrderBy(answer => answer.Number).Select(answer => answer.Failure?.Kind);
        Assert.Equal([null, CallFailure.Unavailable, CallFailure.OutOfOrder], failures);
    }

    [Fact]
    public async Task While_the_store_is_away_a_room_refuses_and_stays()
    {
        var room = Start();
        await AskAsync(room, 1, new JoinCommand("ann"));
        _journal.Entities.IsUnavailable = () => true;
        _store.Execute("CREATE TRIGGER full BEFORE INSERT ON ac_journal BEGIN SELECT RAISE(ABORT, 'disk full'); END"); // A write would end it.
        Assert.Equal(
            CallFailure.StoreUnavailable,
            (await AskAsync(room, 2, new SayCommand("ann", "hi"))).Failure?.Kind
        );

        _store.Execute("DROP TRIGGER full");
        _journal.Entities.IsUnavailable = () => false;
        Assert.Equal(2, (await AskAsync(room, 2, new SayCommand("ann", "hi"))).Reply?.Seq);
    }

    [Fact]
    public async Task A_busy_room_writes_what_waits_in_one_commit_and_in_order()
    {
        var room = Start();
        await AskAsync(room, 1, new JoinCommand("ann"));
        _turnstile.Enter();
        for (var i = 2; i <= 200; i++)
            Tell(room, i, new SayCommand("ann", $"{i}"));
        _turnstile.Leave();

        Assert.Equal(
            Enumerable.Range(2, 199).Select(i => (long)i),
            (await AnswersAsync(199)).Select(a => a.Reply!.Seq)
        );
        Assert.Equal(
            Enumerable.Range(2, 199).Select(i => $"{i}"),
            (await _journal.ReadAsync("raku", 1, 1_000)).Select(i => ((SaidEvent)i.Event).Text)
        );
        Assert.InRange(Convert.ToInt32(_store.Execute("SELECT count(DISTINCT created) FROM ac_journal")), 2, 4);
    }

    [Fact]
    public async Task Events_that_are_decided_while_a_write_waits_join_its_commit_and_are_stored_once()
    {
        var room = await StartWithJoinedEventsAsync();
        _turnstile.Leave();

        Assert.Equal([2, 3, 4], (await ExpectMsgAsync<CallReplies>()).Items.Select(reply => reply.Reply!.Seq));
        Assert.Equal(1L, _store.Execute("SELECT count(DISTINCT created) FROM ac_journal WHERE sequence_number > 1"));
        Assert.Equal(3L, _store.Execute("SELECT since FROM ac_member WHERE user_name = 'bob'"));
        Assert.Equal(5, (await AskAsync(room, 5, new SayCommand("bob", "next"))).Reply?.Seq);
        await StopAsync(room);
        Assert.Equal(5, (await QuestionAsync(Start(), "bob")).Head);
    }

    [Theory]
    [InlineData(
        "CREATE TRIGGER full BEFORE INSERT ON ac_journal WHEN new.sequence_number = 4 BEGIN SELECT RAISE(ABORT, 'disk full'); END"
    )]
    [InlineData("INSERT INTO ac_journal VALUES(NULL, 'room/raku', 2, 0, 0, 0, 'of another owner', x'')")]
    [InlineData("DELETE FROM ac_journal")]
    public async Task A_commit_that_fails_with_joined_events_stores_and_acknowledges_none_of_them(string fault)
    {
        var room = await StartWithJoinedEventsAsync();
        var listener = CreateTestProbe();
        room.Tell(new EntitySubscribe("raku"), listener);
        Assert.Equal(1, (await listener.ExpectMsgAsync<EntitySubscribed>()).Head);
        await listener.WatchAsync(room);
        _store.Execute(fault);
        _turnstile.Leave();

        Assert.All(await AnswersAsync(3), reply => Assert.NotNull(reply.Failure));
        await listener.ExpectTerminatedAsync(room);
        Assert.Equal(0L, _store.Execute("SELECT count(*) FROM ac_journal WHERE sequence_number > 1 AND created > 0"));
        Assert.Equal(1L, _store.Execute("SELECT count(*) FROM ac_member"));
    }

    [Fact]
    public async Task A_snapshot_that_is_taken_while_events_are_written_holds_what_the_journal_holds()
    {
        var room = Start();
        await AskAsync(room, 1, new JoinCommand("ann"));
        for (var i = 2; i <= 2 * SnapshotRule.TailMax; i++)
            Tell(room, i, i % 10 == 0 ? new JoinCommand($"u{i}") : new SayCommand("ann", "hi"));
        await AnswersAsync((2 * SnapshotRule.TailMax) - 1);
        var standing = await QuestionAsync(room, "u10");
        await StopAsync(room);
        await AwaitAssertAsync(() =>
            Assert.NotNull(_store.Execute("SELECT 1 FROM ac_snapshot WHERE sequence_number >= 1000"))
        );

        // With nothing but the snapshot and what follows on it.
        _store.Execute(
            "DELETE FROM ac_journal WHERE sequence_number <= (SELECT max(sequence_number) FROM ac_snapshot)-1"
        );
        var next = Start();
        Assert.Equal(standing with { HeadAt = 0 }, await QuestionAsync(next, "u10") with { HeadAt = 0 }); // Snapshots do not keep it.
        Assert.Equal(1990, (await AskAsync(next, 1990, new JoinCommand("u1990"))).Reply?.Seq);
    }

    [Fact]
    public async Task A_rehearsal_lives_through_snapshots_and_leaves_no_trace()
    {
        await AskAsync(Start(), 1, new JoinCommand("ann"));
        _store.Execute(
            "CREATE TABLE seen AS SELECT 0 AS snapshots; CREATE TRIGGER saved AFTER INSERT ON ac_snapshot BEGIN UPDATE seen SET snapshots = snapshots + 1; END"
        );
        await RoomWarmUp.RunAsync(Sys, "rehearsal", _journal);

        Assert.NotEqual(0L, _store.Execute("SELECT snapshots FROM seen"));
        Assert.Equal(1L, _store.Execute("SELECT count(*) FROM ac_journal"));
        Assert.Equal(0L, _store.Execute("SELECT count(*) FROM ac_snapshot"));
    }

    [Fact]
    public async Task A_former_owner_refuses_nobody_by_what_he_remembers()
    {
        var former = Start();
        await AskAsync(former, 1, new JoinCommand("ann"));
        await AskAsync(Start(), 2, new JoinCommand("bob"));

        await WatchAsync(former);
        Assert.Equal(CallFailure.Unavailable, (await AskAsync(former, 3, new SayCommand("bob", "hi"))).Failure?.Kind);
        await ExpectTerminatedAsync(former);
    }

    [Fact]
    public async Task Two_owners_never_write_two_histories()
    {
        var former = Start();
        await AskAsync(former, 1, new JoinCommand("ann"));
        Assert.Equal(2, (await AskAsync(Start(), 2, new JoinCommand("bob"))).Reply?.Seq);

        await WatchAsync(former);
        _turnstile.Enter();
        Tell(former, 3, new SayCommand("ann", "one"));
        Tell(former, 4, new SayCommand("ann", "two"));
        _turnstile.Leave();
        Assert.All(await AnswersAsync(2), a => Assert.Equal(CallFailure.Unavailable, a.Failure?.Kind));
        await ExpectTerminatedAsync(former);
        Assert.Equal(
            [new CreatedEvent("ann") { IsOwned = true }, new JoinedEvent("bob")],
            (await _journal.ReadAsync("raku", 0, 10)).Select(i => i.Event)
        );
    }

    [Fact]
    public async Task A_room_that_knows_more_than_the_store_writes_nothing_behind_the_gap()
    {
        var room = Start();
        for (var i = 1; i <= 3; i++)
            await AskAsync(room, i, new JoinCommand($"u{i}"));
        _store.Execute("DELETE FROM ac_journal WHERE sequence_number > 1");

        await WatchAsync(room);
        Assert.Equal(CallFailure.Unavailable, (await AskAsync(room, 4, new SayCommand("u1", "hi"))).Failure?.Kind);
        await ExpectTerminatedAsync(room);
        Assert.Equal(2, (await AskAsync(Start(), 4, new SayCommand("u1", "hi"))).Reply?.Seq);
    }

    [Fact]
    public async Task A_snapshot_that_overtakes_a_look_at_the_journal_is_no_loss()
    {
        using var asItWas = new TestStore();
        var late = new TaskCompletionSource();
        using var slow = new RoomJournal(asItWas.Address with { BeforeAccess = () => late.Task });
        var room = Sys.ActorOf(ChatRoomActor.PropsOf("raku", new RoomActorSetup(slow)));
        room.Tell(new RoomQuery("raku", 0, "u1"), TestActor);
        for (var i = 1; i <= SnapshotRule.TailMax; i++)
            Tell(room, i, new JoinCommand($"u{i}"));
        await AnswersAsync(SnapshotRule.TailMax);

        late.SetResult();
        Assert.Null((await AnswersAsync(1))[0].Failure);
    }

    [Fact]
    public async Task A_room_whose_snapshot_is_ahead_of_its_journal_says_so_at_once()
    {
        var room = Start();
        for (var i = 1; i <= SnapshotRule.TailMin; i++)
            Tell(room, i, new JoinCommand($"u{i}"));
        await AnswersAsync(SnapshotRule.TailMin);
        await StopAsync(room);
        await AwaitAssertAsync(() => Assert.Equal(1L, _store.Execute("SELECT count(*) FROM ac_snapshot")));
        _store.Execute("DELETE FROM ac_journal WHERE sequence_number > 10");

        var next = Start();
        await WatchAsync(next);
        next.Tell(new RoomQuery("raku", 1, "u1"), TestActor);
        Assert.Equal(
            "Room raku has a snapshot of event 16, but its journal ends at 10: the database has lost events.",
            (await AnswersAsync(1))[0].Failure?.Text
        );
        await ExpectTerminatedAsync(next);
    }

    [Fact]
    public async Task A_room_with_an_event_of_a_newer_release_says_so_and_writes_nothing()
    {
        var room = Start();
        await AskAsync(room, 1, new JoinCommand("ann"));
        await StopAsync(room);
        _store.Execute(
            "INSERT INTO ac_journal(persistence_id, sequence_number, deleted, created, identifier, manifest, message) SELECT persistence_id, 2, 0, created, identifier, 'room.future.v1', message FROM ac_journal"
        );

        var answer = await AskAsync(Start(), 2, new SayCommand("ann", "hi"));
        Assert.Equal(CallFailure.Faulted, answer.Failure?.Kind);
        Assert.Contains("room.future.v1", answer.Failure!.Text, StringComparison.Ordinal);
        Assert.Equal(2L, _store.Execute("SELECT count(*) FROM ac_journal"));
    }

    [Fact]
    public async Task Listeners_are_told_what_committed_without_a_gap_and_with_its_members()
    {
        var room = Start();
        room.Tell(new EntitySubscribe("raku"), TestActor);
        Assert.Equal(new EntitySubscribed("raku", 0, 0), await ExpectMsgAsync<EntitySubscribed>());
        Tell(room, 1, new JoinCommand("ann"));
        Tell(room, 2, new JoinCommand("bob"));
        Tell(room, 3, new LeaveCommand("ann"));
        var items = new List<RoomItem>();
        while (items.Count < 4)
            items.AddRange(
                (await FishForMessageAsync(m => m is EntityEvents)) is EntityEvents news
                    ? news.Items.Cast<RoomItem>()
                    : []
            );
        Assert.Equal([(1, 1), (2, 2), (3, 1), (4, 1)], items.Select(i => (i.Seq, i.MembersAfter))); // The last makes bob the owner.
    }

    [Fact]
    public async Task A_message_to_a_room_with_as_many_members_as_it_can_have_goes_once_to_each_node()
    {
        var room = Start();
        for (var i = 1; i <= ChatRoom.MembersMax; i++)
            Tell(room, i, new JoinCommand($"u{i}"));
        await AnswersAsync(ChatRoom.MembersMax);
        var nodes = Enumerable.Range(0, 3).Select(_ => CreateTestProbe()).ToList();
        foreach (var node in nodes)
        {
            room.Tell(new EntitySubscribe("raku"), node);
            Assert.Equal(ChatRoom.MembersMax, (await node.ExpectMsgAsync<EntitySubscribed>()).Count);
        }
        await AskAsync(room, ChatRoom.MembersMax + 1, new SayCommand("u7", "hi"));
        foreach (var node in nodes)
            Assert.Single((await node.ExpectMsgAsync<EntityEvents>()).Items);
        foreach (var node in nodes)
            await node.ExpectNoMsgAsync(TimeSpan.FromMilliseconds(100));
    }

    [Fact]
    public async Task A_room_without_a_snapshot_replays_all_its_events()
    {
        const int Events = 2_001;
        var room = Start();
        for (var i = 1; i <= Events; i++)
            Tell(room, i, new JoinCommand($"u{i}"));
        await AnswersAsync(Events);
        await StopAsync(room);
        await JournalStore
            .Of(Sys)
            .WriteAsync(new StatementWork(new StoreStatement("DELETE FROM ac_snapshot"), default));

        Assert.Equal(Events, (await QuestionAsync(Start(), "u1")).Members);
    }

    [Fact]
    public async Task A_small_room_that_crashes_has_few_events_to_replay()
    {
        var room = Start();
        await AskAsync(room, 1, new JoinCommand("ann"));
        for (var i = 2; i <= 300; i++)
            await AskAsync(room, i, new SayCommand("ann", "hi"));
        await AwaitAssertAsync(() =>
            Assert.InRange((long)_store.Execute("SELECT sequence_number FROM ac_snapshot")!, 300 - 64, 300)
        );
    }

    [Fact]
    public async Task A_room_whose_recovery_fails_tells_those_who_wait_for_it()
    {
        _store.Execute("ALTER TABLE ac_snapshot RENAME TO elsewhere");
        var room = Start();
        await WatchAsync(room);

        var answer = await AskAsync(room, 1, new JoinCommand("ann"));

        Assert.Contains("ac_snapshot", answer.Failure?.Text, StringComparison.Ordinal);
        await ExpectTerminatedAsync(room);
    }

    [Fact]
    public async Task A_room_with_a_damaged_event_says_so()
    {
        var room = Start();
        await AskAsync(room, 1, new JoinCommand("ann"));
        await StopAsync(room);
        _store.Execute("UPDATE ac_journal SET message = x'ffffff'");

        var answer = await AskAsync(Start(), 2, new SayCommand("ann", "hi"));

        Assert.Equal(CallFailure.Faulted, answer.Failure?.Kind);
        Assert.StartsWith("Room raku cannot be read", answer.Failure!.Text, StringComparison.Ordinal);
    }

    protected override void AfterAll()
    {
        base.AfterAll();
        _turnstile.Dispose();
        _journal.Dispose();
        _store.Dispose();
    }

    internal static ActorSystemSetup SetupOf(TestStore store) =>
        JournalSetup
            .Setup(store.Address)
            .And(
                BootstrapSetup
                    .Create()
                    .WithConfig(JournalSetup.Config(store.Address).WithFallback(Patient).WithFallback(DefaultConfig))
            )
            .And(WireSerializer.Setup(RoomWire.Types));

    private IActorRef Start(string? name = null) =>
        Sys.ActorOf(
            ChatRoomActor.PropsOf("raku", new RoomActorSetup(_journal)),
            name is null ? null : $"{name}-{++_number}"
        );

    /// <summary>
    /// Holds the turnstile, as another process would, with event 2 waiting for it, and events 3 and 4 decided.
    /// </summary>
    private async Task<IActorRef> StartWithJoinedEventsAsync()
    {
        var room = Start();
        await AskAsync(room, 1, new JoinCommand("ann"));
        _turnstile.Enter();
        Tell(room, 2, new SayCommand("ann", "first"));
        await Task.Delay(200); // The writer reaches the turnstile.
        Tell(room, 3, new JoinCommand("bob"));
        Tell(room, 4, new SayCommand("bob", "joined"));
        await room.Ask<ActorIdentity>(new Identify(0));
        return room;
    }

    private async Task StopAsync(IActorRef room)
    {
        await WatchAsync(room);
        room.Tell(StopEntity.Instance);
        await ExpectTerminatedAsync(room);
    }

    private void Tell(IActorRef room, long sequence, RoomCommand command) =>
        room.Tell(
            new RoomCall("raku", ++_number, command, new CommandId(new ClientId(7), sequence), IRoomHost.Unordered),
            TestActor
        );

    private async Task<CallReply> AskAsync(IActorRef room, long sequence, RoomCommand command)
    {
        Tell(room, sequence, command);
        return (await AnswersAsync(1))[0];
    }

    private async Task<MembershipStatus> QuestionAsync(IActorRef room, string user)
    {
        room.Tell(new RoomQuery("raku", ++_number, user), TestActor);
        return (await AnswersAsync(1))[0].Standing!;
    }

    private async Task<List<CallReply>> AnswersAsync(int count)
    {
        var answers = new List<CallReply>();
        while (answers.Count < count)
            answers.AddRange((await ExpectMsgAsync<CallReplies>(TimeSpan.FromSeconds(20))).Items);
        return answers;
    }
}
