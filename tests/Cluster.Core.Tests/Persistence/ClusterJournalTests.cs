using ActorCluster.Persistence;
using ActorCluster.Tests.Storage;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Akka.TestKit.Xunit2;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Persistence;

/// <summary>Persistent actors of a program's own, which are written for Akka's journals and know nothing of ours.</summary>
public sealed class ClusterJournalTests : TestKit
{
    private readonly TestStore _store;

    public ClusterJournalTests(ITestOutputHelper output)
        : this(new TestStore(), output)
    {
    }

    private ClusterJournalTests(TestStore store, ITestOutputHelper output)
        : base(SetupOf(store), "test", output) => _store = store;

    [Fact]
    public async Task They_find_their_events_and_snapshots_again()
    {
        var counter = Start();
        for (var i = 1; i <= 5; i++) await TellAsync(counter, new Add(i, Tag: i % 2 == 0 ? "even" : null), i * (i + 1) / 2);
        await TellAsync(counter, "save", "saved");
        await TellAsync(counter, new Add(6, null), 21);
        await RestartAsync();
        Assert.Equal(2L, _store.Execute("SELECT count(*) FROM ac_tags WHERE tag = 'even'"));

        async Task RestartAsync()
        {
            await WatchAsync(counter);
            Sys.Stop(counter);
            await ExpectTerminatedAsync(counter);
            await TellAsync(Start(), "sum", 21);
        }
    }

    [Fact]
    public async Task What_they_delete_is_gone_and_its_numbers_are_never_given_again()
    {
        var counter = Start();
        for (var i = 1; i <= 3; i++) await TellAsync(counter, new Add(1, "all"), i);
        await TellAsync(counter, "forget", "forgotten");
        Assert.Equal(1L, _store.Execute("SELECT count(*) FROM ac_journal"));
        Assert.Equal(0L, _store.Execute("SELECT count(*) FROM ac_tags"));
        await WatchAsync(counter);
        Sys.Stop(counter);
        await ExpectTerminatedAsync(counter);

        await TellAsync(Start(), new Add(7, null), 7);
        Assert.Equal(4L, _store.Execute("SELECT max(sequence_number) FROM ac_journal"));
    }

    [Fact]
    public async Task An_event_that_cannot_be_written_is_refused_alone()
    {
        var counter = Start();
        await TellAsync(counter, new Add(1, null), 1);
        await TellAsync(counter, new Broken(), "rejected");
        await TellAsync(counter, new Add(2, null), 3);
    }

    protected override void AfterAll()
    {
        base.AfterAll();
        _store.Dispose();
    }

    private static ActorSystemSetup SetupOf(TestStore store) =>
        JournalSetup.Setup(store.Address).And(BootstrapSetup.Create()
            .WithConfig(JournalSetup.Config(store.Address).WithFallback(Rooms.RoomActorTests.Patient).WithFallback(DefaultConfig)));

    private IActorRef Start() => Sys.ActorOf(Props.Create(() => new Counter()));

    private async Task TellAsync(IActorRef counter, object message, object answer)
    {
        counter.Tell(message, TestActor);
        Assert.Equal(answer, await ExpectMsgAsync<object>(TimeSpan.FromSeconds(10)));
    }

    internal sealed record Add(int By, string? Tag);

    internal sealed class Broken
    {
        public int By => throw new NotSupportedException("Nobody can read this.");
    }

    private sealed class Counter : ReceivePersistentActor
    {
        private int _sum;
        private IActorRef _asker = ActorRefs.Nobody;

        public Counter()
        {
            Recover<Add>(e => _sum += e.By);
            Recover<SnapshotOffer>(o => _sum = Convert.ToInt32(o.Snapshot, System.Globalization.CultureInfo.InvariantCulture));
            Command<Add>(add => Persist((object)(add.Tag is null ? add : new Tagged(add, [add.Tag])), _ => Sender.Tell(_sum += add.By)));
            Command<Broken>(b =>
            {
                _asker = Sender;
                Persist(b, _ => { });
            });
            Command<string>(m =>
            {
                _asker = Sender;
                if (m == "sum") Sender.Tell(_sum);
                else if (m == "save") SaveSnapshot(_sum);
                else DeleteMessages(long.MaxValue);
            });
            Command<SaveSnapshotSuccess>(_ => _asker.Tell("saved"));
            Command<DeleteMessagesSuccess>(_ => _asker.Tell("forgotten"));
        }

        public override string PersistenceId => "counter";

        protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr) => _asker.Tell("rejected");
    }
}
