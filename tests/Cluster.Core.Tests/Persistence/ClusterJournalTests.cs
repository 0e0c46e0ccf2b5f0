using ActorCluster.Persistence;
using ActorCluster.Tests.Storage;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Event;
using Akka.Persistence;
using Akka.TestKit.Xunit2;
using Microsoft.Data.Sqlite;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Persistence;

/// <summary>What our plugins do while the database is slow or unavailable.</summary>
public sealed class ClusterJournalTests : TestKit
{
    private readonly Database _database;

    public ClusterJournalTests(ITestOutputHelper output)
        : this(new Database(), output) { }

    private ClusterJournalTests(Database database, ITestOutputHelper output)
        : base(SetupOf(database), "test", output) => _database = database;

    [Fact]
    public async Task The_next_incarnation_recovers_the_write_that_was_in_flight()
    {
        var commit = await HoldWriteAsync("paid");
        var next = Sys.ActorOf(Scribe.Of("order"));
        var recovered = Scribe.RecoveredAsync(next);
        // An actor that started later has been through all its queries.
        await Scribe.RecoveredAsync(Sys.ActorOf(Scribe.Of("other")));

        commit.SetResult();

        Assert.Equal(["paid"], await recovered);
    }

    [Fact]
    public async Task A_write_that_is_abandoned_before_its_commit_is_not_stored()
    {
        using var stopped = new CancellationTokenSource();
        var commit = await HoldWriteAsync(new Abandonable(stopped.Token));

        await stopped.CancelAsync();
        commit.SetResult();

        await ExpectMsgAsync<OperationCanceledException>(TestCluster.DefaultTimeout);
        Assert.Empty(await Scribe.RecoveredAsync(Sys.ActorOf(Scribe.Of("order"))));
    }

    [Fact]
    public async Task The_drivers_error_reaches_the_actor_and_the_plugins_log_nothing()
    {
        var persistence = Akka.Persistence.Persistence.Instance.Apply(Sys);
        var error = new SqliteException("The disk is away.", 10);
        _database.Reach = () => Task.FromException(error);
        var errors = CreateTestProbe();
        Sys.EventStream.Subscribe(errors, typeof(Error));

        persistence.SnapshotStoreFor("").Tell(new SaveSnapshot(new("order", 1, DateTime.UtcNow), "state"), TestActor);
        Assert.Same(error, (await ExpectMsgAsync<SaveSnapshotFailure>(TestCluster.DefaultTimeout)).Cause);
        persistence
            .SnapshotStoreFor("")
            .Tell(new LoadSnapshot("order", SnapshotSelectionCriteria.Latest, 9), TestActor);
        Assert.Same(error, (await ExpectMsgAsync<LoadSnapshotFailed>(TestCluster.DefaultTimeout)).Cause);
        persistence.JournalFor("").Tell(new ReplayMessages(1, 9, 9, "order", TestActor));
        Assert.Same(error, (await ExpectMsgAsync<ReplayMessagesFailure>(TestCluster.DefaultTimeout)).Cause);

        Assert.False(errors.HasMessages);
    }

    [Fact]
    public async Task More_actors_recover_at_once_than_Akka_admits_by_default()
    {
        var open = new TaskCompletionSource();
        _database.Reach = () => open.Task;

        // A second query starts only when a full batch waits.
        var scribes = Enumerable.Range(0, 600).Select(i => Sys.ActorOf(Scribe.Of($"order-{i}"))).ToList();
        await TestCluster.UntilAsync("two queries run", () => _database.Uses, found => found == 2);
        open.SetResult();

        Assert.All(await Task.WhenAll(scribes.Select(Scribe.RecoveredAsync)), Assert.Empty);
    }

    protected override void AfterAll()
    {
        base.AfterAll();
        _database.Store.Dispose();
    }

    private static ActorSystemSetup SetupOf(Database database)
    {
        var address = database.Store.Address with { BeforeAccess = database.ReachAsync };
        return JournalSetup
            .Setup(address)
            .And(BootstrapSetup.Create().WithConfig(JournalSetup.Config(address).WithFallback(DefaultConfig)));
    }

    /// <summary>
    /// The actor "order" writes an event, whose commit waits for the result. Its answer goes to the test actor.
    /// </summary>
    private async Task<TaskCompletionSource> HoldWriteAsync(object stored)
    {
        var scribe = Sys.ActorOf(Scribe.Of("order"));
        await Scribe.RecoveredAsync(scribe);
        var held = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var commit = new TaskCompletionSource();
        _database.Reach = () => held.TrySetResult() ? commit.Task : Task.CompletedTask;
        scribe.Tell((Action<Scribe>)(order => order.Write(stored)), TestActor);
        await held.Task.WaitAsync(TestCluster.DefaultTimeout);
        return commit;
    }

    private sealed class Abandonable(CancellationToken abandoned) : IMayBeAbandoned
    {
        CancellationToken IMayBeAbandoned.Abandoned => abandoned;
    }

    private sealed class Database
    {
        private int _uses;

        public TestStore Store { get; } = new();

        /// <summary>Awaited before each query and write.</summary>
        public Func<Task> Reach { get; set; } = () => Task.CompletedTask;

        public int Uses => Volatile.Read(ref _uses);

        public Task ReachAsync()
        {
            Interlocked.Increment(ref _uses);
            return Reach();
        }
    }
}
