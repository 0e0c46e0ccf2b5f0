using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Feed;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Persistence;

/// <summary>Publications carry rows but no sequences, and need a replica identity of every table.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class LogicalReplicationTests(PostgresServer server, ITestOutputHelper output)
    : IClassFixture<PostgresServer>
{
    private readonly string _schema = PostgresServer.NewSchema();

    [Fact]
    public async Task After_a_move_by_a_subscription_messages_are_stored_and_reach_the_feed()
    {
        using var source = new PostgresServer();
        source.Restart("wal_level=logical");
        source.Execute("CREATE PUBLICATION everything FOR ALL TABLES");
        var feed = new FeedLog();
        await using var net = new TestNet(output)
        {
            Services = (_, services) => services.AddSingleton(feed),
            With = akka => akka.WithFeedHandler<FeedLog.Handler>("audit"),
        };
        var ann = net.Start("ann", $"{source.ConnectionString};Search Path={_schema}");
        await ann.ServesWithAsync();
        await ann.Rooms.JoinAsync("raku", "eve");
        for (var i = 0; i < 20; i++)
            await ann.Rooms.SayAsync("raku", "eve", $"before {i}");
        await feed.HasAsync("before 19");
        await ann.StopAsync();

        await StorePreparation.RunAsync(server.Store(_schema), ClusterSchema.All, Assert.Fail);
        server.Execute(
            $"TRUNCATE {server.Execute($"SELECT string_agg('{_schema}.' || tablename, ',') FROM pg_tables WHERE schemaname = '{_schema}'")}"
        );
        server.Execute("ALTER SYSTEM SET wal_retrieve_retry_interval = 50");
        server.Execute("SELECT pg_reload_conf()");
        var password = new NpgsqlConnectionStringBuilder(source.ConnectionString).Password;
        server.Execute(
            $"CREATE SUBSCRIPTION move CONNECTION 'postgres://chat:{password}@{source.Host}/postgres' PUBLICATION everything"
        );
        await TestCluster.UntilAsync(
            "all tables are copied",
            () => server.Execute("SELECT count(*) FROM pg_subscription_rel WHERE srsubstate NOT IN ('s', 'r')"),
            left => left is 0L
        );
        server.Execute("ALTER SUBSCRIPTION move DISABLE");
        var moved = $"{server.ConnectionString};Search Path={_schema}";
        var warned = await ToolTests.JsonAsync("check", "--store", $"postgres:{moved}");

        ann = net.Start("ann", moved);
        await ann.ServesWithAsync();
        Assert.Equal(22, (await ann.Rooms.SayAsync("raku", "eve", "after")).Seq);
        await feed.HasAsync("after");
        Assert.Contains("sequence is behind", $"{warned["warnings"]}", StringComparison.Ordinal);
        await net.NotedAsync("sequence was behind its rows");
    }

    [Fact]
    public async Task Every_table_has_a_key_or_a_replica_identity()
    {
        await StorePreparation.RunAsync(
            server.Store(_schema),
            [.. ClusterSchema.All, ActorCluster.Leases.LeaseTable.Schema],
            Assert.Fail
        );

        Assert.Equal(
            "",
            server.Execute(
                $"""
                SELECT coalesce(string_agg(relname, ' '), '') FROM pg_class t
                WHERE relnamespace = CAST('{_schema}' AS regnamespace) AND relkind = 'r' AND relreplident <> 'f'
                    AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = t.oid AND indisprimary)
                """
            )
        );
    }

    [Fact]
    public async Task Findings_that_a_publication_keeps_from_being_stored_are_logged_and_a_replica_identity_lets_them_in()
    {
        await StorePreparation.RunAsync(server.Store(_schema), ClusterSchema.All, Assert.Fail);
        server.Execute(
            $"ALTER TABLE {_schema}.ac_finding REPLICA IDENTITY DEFAULT; CREATE PUBLICATION findings FOR TABLE {_schema}.ac_finding"
        );
        await using var net = new TestNet(output)
        {
            Settings = (_, options) => options.Downing.Role = "nobody",
            Times = times => times with { DiagnosticsInterval = TimeSpan.FromMilliseconds(100) },
        };
        net.Start("ann", $"{server.ConnectionString};Search Path={_schema}");
        await net.NotedAsync("does not have a replica identity");

        server.Execute($"DELETE FROM {_schema}.ac_migration WHERE feature = 'findings' AND number = 2");
        await StorePreparation.RunAsync(server.Store(_schema), ClusterSchema.All, onWait: _ => { });

        await TestCluster.UntilAsync(
            "the warning is stored",
            () => server.Execute($"SELECT count(*) FROM {_schema}.ac_finding WHERE said LIKE '%Downing:Role%'"),
            found => found is 1L
        );
    }

    [Theory]
    [InlineData(7, null)]
    [InlineData(499, null)]
    [InlineData(7, "red")]
    public async Task A_sequence_that_falls_behind_under_an_open_session_gives_no_low_position(int fallsTo, string? tag)
    {
        using var store = new TestStore(server.Store(_schema));
        using var writer = new PostgresWriter(store.Address, lanes: 1);
        SetSequence(499);
        await writer.WriteAsync(Event(1));

        SetSequence(fallsTo);
        await writer.WriteAsync(Event(2, tag));

        Assert.Equal(501L, store.Execute($"SELECT ordering FROM {_schema}.ac_journal WHERE sequence_number = 2"));
    }

    [Fact]
    public async Task A_node_that_may_not_raise_the_sequence_says_how_and_goes_on_once_that_is_done()
    {
        await using var net = new TestNet(output);
        await StorePreparation.RunAsync(server.Store(_schema), ClusterSchema.All, Assert.Fail);
        server.Execute(
            $"""
            INSERT INTO {_schema}.ac_journal(ordering, persistence_id, sequence_number, deleted, created, message) VALUES(500, 'basket', 1, FALSE, 0, '');
            CREATE ROLE guest LOGIN PASSWORD 'guest';
            GRANT USAGE ON SCHEMA {_schema} TO guest;
            GRANT ALL ON ALL TABLES IN SCHEMA {_schema} TO guest
            """
        );

        var ann = net.Start("ann", $"{server.ConnectionString};Username=guest;Password=guest;Search Path={_schema}");
        await net.NotedAsync("this role may not raise it");
        var line = net.Notes.First(note => note.Contains("SELECT setval", StringComparison.Ordinal));
        server.Execute(
            line[
                line.IndexOf("SELECT setval", StringComparison.Ordinal)..(
                    line.LastIndexOf("ac_journal", StringComparison.Ordinal) + 10
                )
            ]
        );

        await ann.ServesWithAsync();
        await TestNet.AnswerAsync(() => ann.Rooms.JoinAsync("raku", "eve"));
        Assert.Equal(500L, server.Execute($"SELECT min(ordering) FROM {_schema}.ac_journal"));
    }

    [Fact]
    public async Task Only_the_key_on_id_and_sequence_number_means_another_owner_whatever_it_is_called()
    {
        using var store = new TestStore(server.Store(_schema));
        store.Execute(
            $"""
            ALTER TABLE {_schema}.ac_journal RENAME CONSTRAINT ac_journal_persistence_id_sequence_number_key TO "Rebuilt";
            CREATE TABLE {_schema}.other AS SELECT 1 AS id;
            CREATE UNIQUE INDEX ON {_schema}.other(id)
            """
        );
        using var writer = new PostgresWriter(store.Address);
        await writer.WriteAsync(Event(1));

        await Assert.ThrowsAsync<JournalConflictException>(() => writer.WriteAsync(Event(1)));
        var failure = await Assert.ThrowsAsync<PostgresException>(() =>
            writer.WriteAsync(Event(2, beside: [new("INSERT INTO other VALUES(1)")]))
        );
        Assert.Equal("other", failure.TableName);
    }

    private static EventsWork Event(long seq, string? tag = null, StoreStatement[]? beside = null) =>
        new(
            "basket",
            [new JournalEntry(seq, 1, "m", [], tag is null ? null : [tag])],
            requiresPredecessor: true,
            default,
            beside
        );

    private void SetSequence(long position) =>
        server.Execute($"SELECT setval(pg_get_serial_sequence('{_schema}.ac_journal', 'ordering'), {position})");
}
