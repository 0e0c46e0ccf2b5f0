using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Akka.Persistence.Journal;
using Akka.Persistence.Query;
using Akka.Streams;
using Akka.Streams.Dsl;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Persistence;

public sealed class QueryTests(ITestOutputHelper output)
{
    [Fact]
    public Task Queries_need_no_settings_and_return_the_applications_events_alone() => QueryAsync(onPostgres: false);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public Task Queries_need_no_settings_and_return_the_applications_events_alone_on_PostgreSQL() =>
        QueryAsync(onPostgres: true);

    private async Task QueryAsync(bool onPostgres)
    {
        using var server = onPostgres ? new PostgresServer() : null;
        await using var net = new TestNet(output);
        var ann = net.Start("ann", server?.ConnectionString);
        await ann.ServesWithAsync();
        await net.JoinRoomsAsync(ann);
        var scribe = ann.System.ActorOf(Scribe.Of("order"));
        await Scribe.DoAsync(scribe, order => order.Write(new Tagged("paid", ["red", "green"])));
        await net.SayInRoomsAsync(ann);
        await Scribe.DoAsync(scribe, order => order.Write(new Tagged("sent", ["green", "blue"])));

        var journal = JournalOf(ann);
        Assert.Equal(["order"], await ReadAsync(ann, journal.CurrentPersistenceIds()));
        Assert.Equal(
            ["paid", "sent"],
            await ReadAsync(ann, journal.CurrentEventsByTag("green", Offset.NoOffset()).Select(found => found.Event))
        );
        Assert.Equal(
            ["sent"],
            await ReadAsync(ann, journal.EventsByTag("blue", Offset.NoOffset()).Take(1).Select(found => found.Event))
        );
        Assert.Equal(
            ["paid", "sent"],
            await ReadAsync(ann, journal.CurrentAllEvents(Offset.NoOffset()).Select(found => found.Event))
        );
        Assert.Empty(await ReadAsync(ann, journal.CurrentEventsByPersistenceId("room/room0", 0, long.MaxValue)));
    }

    [Fact]
    public async Task Tags_that_54aa57a_pointed_at_other_rows_are_repaired()
    {
        await using var net = new TestNet(output);
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await net.JoinRoomsAsync(ann);
        await Scribe.DoAsync(ann.System.ActorOf(Scribe.Of("order")), order =>
            order.Write(new Tagged("paid", ["red", "green"]))
        );
        await ann.StopAsync();
        var store = new TestStore(ann.Node.Store);
        store.Execute(
            """
            DELETE FROM ac_migration WHERE feature = 'journal' AND number = 2;
            UPDATE ac_tags SET ordering_id = (SELECT ordering FROM ac_journal WHERE persistence_id = 'room/room0') WHERE tag = 'green'
            """
        );

        await (ann = net.Start("ann")).ServesWithAsync();

        foreach (var tag in (string[])["red", "green"])
            Assert.Equal(
                ["paid"],
                await ReadAsync(
                    ann,
                    JournalOf(ann).CurrentEventsByTag(tag, Offset.NoOffset()).Select(found => found.Event)
                )
            );
    }

    [Fact]
    public Task A_starting_node_takes_no_position_that_a_live_query_could_pass() => StartBesideAsync(onPostgres: false);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public Task A_starting_node_leaves_no_gap_at_which_a_live_query_would_wait() => StartBesideAsync(onPostgres: true);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task Live_queries_wait_for_a_slow_database()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output);
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        await Scribe.DoAsync(ann.System.ActorOf(Scribe.Of("order")), order => order.Write("paid"));
        var query = JournalOf(ann).EventsByPersistenceId("order", 0, long.MaxValue).Take(1);
        await ReadAsync(ann, query);
        await using var db = await ann.Node.Store.OpenAsync(SessionKind.Writer);
        await db.RunAsync("BEGIN; LOCK TABLE ac_journal");

        var reads = Enumerable.Range(0, 10).Select(_ => ReadAsync(ann, query)).ToList();
        await db.RunAsync("SELECT pg_sleep(5); COMMIT");

        Assert.All(await Task.WhenAll(reads), events => Assert.Equal("paid", Assert.Single(events).Event));
    }

    private async Task StartBesideAsync(bool onPostgres)
    {
        using var server = onPostgres ? new PostgresServer() : null;
        await using var net = new TestNet(output);
        var ann = net.Start("ann", server?.ConnectionString);
        await ann.ServesWithAsync();
        var store = new TestStore(ann.Node.Store);
        if (!onPostgres)
            store.Execute(
                "CREATE TABLE used(at); CREATE TRIGGER note AFTER INSERT ON ac_journal WHEN NEW.ordering > 0 BEGIN INSERT INTO used VALUES(NEW.ordering); END"
            );
        var scribe = ann.System.ActorOf(Scribe.Of("order"));
        await Scribe.DoAsync(scribe, order => order.Write("paid"));
        var live = ReadAsync(ann, JournalOf(ann).AllEvents(Offset.NoOffset()).Take(2));

        await net.Start("bob", server?.ConnectionString).ServesWithAsync(ann);
        await Scribe.DoAsync(scribe, order => order.Write("sent"));

        Assert.Equal([Offset.Sequence(1), Offset.Sequence(2)], (await live).Select(found => found.Offset));
        if (!onPostgres)
            Assert.Equal(2L, store.Execute("SELECT count(*) FROM used"));
    }

    private static ClusterReadJournal JournalOf(TestNode node) =>
        PersistenceQuery.Get(node.System).ReadJournalFor<ClusterReadJournal>(ClusterReadJournal.Identifier);

    private static async Task<IEnumerable<T>> ReadAsync<T>(TestNode node, Source<T, Akka.NotUsed> query) =>
        await query.RunWith(Sink.Seq<T>(), node.System.Materializer()).WaitAsync(TestCluster.DefaultTimeout);
}
