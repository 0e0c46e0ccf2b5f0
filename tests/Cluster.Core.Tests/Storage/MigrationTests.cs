using ActorCluster.Hosting;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Npgsql;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Storage;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class MigrationTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_start_on_a_current_schema_runs_no_DDL_and_needs_neither_table_locks_nor_ownership()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output) { With = akka => akka.WithConferences() };
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        server.Execute(
            """
            CREATE ROLE guest LOGIN PASSWORD 'guest';
            GRANT USAGE ON SCHEMA actorcluster TO guest;
            GRANT ALL ON ALL TABLES IN SCHEMA actorcluster TO guest;
            GRANT ALL ON ALL SEQUENCES IN SCHEMA actorcluster TO guest;
            CREATE FUNCTION refuse() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'DDL'; END $$;
            CREATE EVENT TRIGGER no_ddl ON ddl_command_start EXECUTE FUNCTION refuse()
            """
        );
        await using var maintenance = await HoldAsync(server, "ANALYZE");

        var bob = net.Start("bob", $"{server.ConnectionString};Username=guest;Password=guest");

        await TestNet.ServeAsync(ann, bob);
        await net.JoinRoomsAsync(bob);
        await net.SayInRoomsAsync(ann);
    }

    [Fact]
    public async Task A_role_that_may_not_migrate_a_table_is_told_which_role_may()
    {
        using var server = new PostgresServer();
        await StorePreparation.RunAsync(server.Store("actorcluster"), ClusterSchema.All, Assert.Fail);
        server.Execute(
            """
            CREATE ROLE guest LOGIN PASSWORD 'guest';
            GRANT ALL ON DATABASE postgres TO guest;
            GRANT ALL ON SCHEMA actorcluster TO guest;
            GRANT ALL ON ALL TABLES IN SCHEMA actorcluster TO guest;
            DELETE FROM actorcluster.ac_migration WHERE feature = 'findings' AND number = 2
            """
        );

        var rejected = await Assert.ThrowsAsync<ClusterStartException>(() =>
            StorePreparation.RunAsync(
                server.Store("actorcluster", "Username=guest;Password=guest"),
                ClusterSchema.All,
                Assert.Fail
            )
        );

        Assert.EndsWith(
            "start its first node with the role that owns them.",
            rejected.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_migration_that_waits_for_a_table_holds_up_no_writer_and_is_recorded_when_it_has_run()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output);
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        await net.JoinRoomsAsync(ann);
        var index = server.Execute(
            "SELECT min(indexname) FROM pg_indexes WHERE tablename = 'ac_member' AND indexname NOT LIKE '%pkey'"
        );
        server.Execute(
            $"DROP INDEX actorcluster.{index}; DELETE FROM actorcluster.ac_migration WHERE feature = 'rooms'"
        );
        server.Execute("INSERT INTO actorcluster.ac_migration VALUES('of a later release', 7, 0)");

        TestNode bob;
        await using (await HoldAsync(server, "ANALYZE"))
        {
            bob = net.Start("bob", server.ConnectionString);
            await net.NotedAsync("a migration is waiting for a table that another session has locked");
            for (var user = 0; user < 20; user++)
                await ann.Rooms.JoinAsync("room0", $"user{user}");
        }

        await TestNet.ServeAsync(ann, bob);
        Assert.Equal(
            1L,
            server.Execute(
                $"SELECT count(*) FROM actorcluster.ac_migration, pg_indexes WHERE feature = 'rooms' AND number = 1 AND indexname = '{index}'"
            )
        );
        Assert.Equal("1", $"{server.Execute("SELECT schema_version FROM actorcluster.ac_cluster")}"); // Nodes of 54aa57a refuse a higher one.
    }

    private static async Task<NpgsqlConnection> HoldAsync(PostgresServer server, string statement)
    {
        var connection = new NpgsqlConnection($"{server.ConnectionString};Pooling=false");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand($"BEGIN; {statement}", connection);
        await command.ExecuteNonQueryAsync();
        return connection;
    }
}
