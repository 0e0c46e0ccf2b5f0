using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Persistence;

public sealed class SqliteJournalContractTests(ITestOutputHelper output) : JournalContractTests(output, null);

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresJournalContractTests(ITestOutputHelper output, PostgresServer server)
    : JournalContractTests(output, $"{server.ConnectionString};Search Path={PostgresServer.NewSchema()}"), IClassFixture<PostgresServer>
{
    [Fact]
    public async Task Snapshots_and_deletions_succeed_in_a_shared_commit()
    {
        var ann = await StartAsync();
        var scribes = Enumerable.Range(0, 60).Select(i => ann.System.ActorOf(Scribe.Of($"order{i}"))).ToList();
        await Task.WhenAll(scribes.Select(scribe => Scribe.DoAsync(scribe, order => order.Write("paid"))));
        // While the first commits sleep, all other writes gather for the next.
        new TestStore(ann.Node.Store).Execute("""
            CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_sleep(0.02); RETURN NULL; END $$;
            CREATE TRIGGER slow AFTER INSERT ON ac_snapshot EXECUTE FUNCTION slow();
            CREATE TRIGGER slow AFTER DELETE ON ac_journal EXECUTE FUNCTION slow()
            """);

        Assert.All(await Task.WhenAll(scribes.Select(scribe => Scribe.DoAsync(scribe, order => order.SaveSnapshot("state")))), saved =>
            Assert.IsType<SaveSnapshotSuccess>(saved));
        Assert.All(await Task.WhenAll(scribes.Select(scribe => Scribe.DoAsync(scribe, order => order.DeleteMessages(1)))), gone =>
            Assert.IsType<DeleteMessagesSuccess>(gone));
    }
}

/// <summary>What Akka.Persistence expects of a journal and a snapshot store, on both databases, beside rooms.</summary>
public abstract class JournalContractTests(ITestOutputHelper output, string? postgres) : IAsyncLifetime
{
    private readonly TestNet _net = new(output);

    [Fact]
    public async Task Each_tag_points_at_its_own_event()
    {
        var ann = await StartAsync();
        await _net.JoinRoomsAsync(ann);
        var scribe = ann.System.ActorOf(Scribe.Of("order"));
        for (var i = 0; i < 3; i++) await Scribe.DoAsync(scribe, order => order.Write(new Tagged("paid", ["red", "green", "blue"])));

        Assert.Equal(
            9L, Count(ann, "ac_tags t JOIN ac_journal j ON j.ordering = t.ordering_id AND j.persistence_id = 'order' AND j.sequence_number = t.sequence_nr"));
    }

    [Fact]
    public async Task Snapshots_are_deleted_by_their_metadata_and_by_criteria()
    {
        var ann = await StartAsync();
        var scribe = ann.System.ActorOf(Scribe.Of("order"));
        var saved = new List<SnapshotMetadata>();
        for (var i = 0; i < 5; i++)
        {
            await Scribe.DoAsync(scribe, order => order.Write("paid"));
            saved.Add(Assert.IsType<SaveSnapshotSuccess>(await Scribe.DoAsync(scribe, order => order.SaveSnapshot("state"))).Metadata);
        }

        await DeleteAsync(new DeleteSnapshot(new("order", 5, saved[4].Timestamp.AddSeconds(1))), left: 4);
        await DeleteAsync(new DeleteSnapshot(new("order", 4, saved[3].Timestamp.AddDays(-1))), left: 4); // That one is newer than what is meant.
        await DeleteAsync(new DeleteSnapshot(new("order", 4, DateTime.MinValue)), left: 3);
        await DeleteAsync(new DeleteSnapshots("order", new SnapshotSelectionCriteria(3, saved[0].Timestamp.AddDays(-1))), left: 3);
        await DeleteAsync(new DeleteSnapshots("other", SnapshotSelectionCriteria.Latest), left: 3);
        await DeleteAsync(new DeleteSnapshots("order", new SnapshotSelectionCriteria(2, DateTime.MaxValue, minSequenceNr: 2)), left: 2);
        await DeleteAsync(new DeleteSnapshots("order", SnapshotSelectionCriteria.Latest), left: 0);

        async Task DeleteAsync(object order, long left)
        {
            Assert.True(await Scribe.DoAsync(scribe, self => self.SnapshotStore.Tell(order, scribe)) is DeleteSnapshotSuccess or DeleteSnapshotsSuccess);
            Assert.Equal(left, Count(ann, "ac_snapshot WHERE persistence_id = 'order'"));
        }
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _net.DisposeAsync();

    private static object? Count(TestNode node, string rows) => new TestStore(node.Node.Store).Execute($"SELECT count(*) FROM {rows}");

    protected async Task<TestNode> StartAsync()
    {
        var node = _net.Start("ann", postgres);
        await node.ServesWithAsync();
        return node;
    }
}
