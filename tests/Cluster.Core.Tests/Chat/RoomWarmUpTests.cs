using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Tests.Persistence;
using ActorCluster.Tests.Rooms;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Akka.TestKit.Xunit2;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Chat;

/// <summary>On PostgreSQL a snapshot may be under way in one commit while another deletes the room.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class RoomWarmUpTests : TestKit, IClassFixture<PostgresWriterTests.Server>
{
    private readonly TestStore _store;

    public RoomWarmUpTests(PostgresWriterTests.Server server, ITestOutputHelper output)
        : this(new TestStore(server.Postgres.Store(PostgresServer.NewSchema())), output) { }

    private RoomWarmUpTests(TestStore store, ITestOutputHelper output)
        : base(RoomActorTests.SetupOf(store), "test", output) => _store = store;

    [Fact]
    public async Task A_snapshot_that_comes_late_leaves_no_trace()
    {
        var (journal, snapshots) = (
            _store.Address.Table(JournalSchema.Journal),
            _store.Address.Table(JournalSchema.Snapshots)
        );
        _store.Execute(
            $"CREATE FUNCTION {snapshots}_late() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.3); RETURN NEW; END'; CREATE TRIGGER late BEFORE INSERT ON {snapshots} FOR EACH ROW EXECUTE FUNCTION {snapshots}_late()"
        );
        using var reader = new RoomJournal(_store.Address);

        await RoomWarmUp.RunAsync(Sys, "rehearsal", reader);

        await Task.Delay(TimeSpan.FromSeconds(1)); // For what is still under way.
        Assert.Equal(
            "0 0",
            _store.Execute($"SELECT (SELECT count(*) FROM {journal}) || ' ' || (SELECT count(*) FROM {snapshots})")
        );
    }
}
