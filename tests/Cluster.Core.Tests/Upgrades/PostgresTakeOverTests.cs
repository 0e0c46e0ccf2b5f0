using ActorCluster.Hosting;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Tests.Upgrades;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresTakeOverTests(PostgresServer server) : TakeOverTests(server), IClassFixture<PostgresServer>
{
    [Fact]
    public async Task A_live_session_of_the_former_engine_refuses_the_start()
    {
        using var store = Copy();
        Revive(store, LongAgo);
        using (var session = store.Open())
        {
            using var hold = session.CreateCommand();
            hold.CommandText = "SELECT pg_advisory_lock_shared(hashtextextended(uuid::text || '#3', 0)) FROM cluster";
            hold.ExecuteNonQuery();
            var refused = await Assert.ThrowsAsync<ClusterStartException>(() => store.StartAsync());
            Assert.StartsWith(
                "node1 of the classic engine still runs on this database: its session holds its lock.",
                refused.Message,
                StringComparison.Ordinal
            );
            hold.CommandText = "SELECT pg_advisory_unlock_all()";
            hold.ExecuteNonQuery();
        }
        await store.StartAsync();
    }

    [Fact]
    public Task A_schema_of_another_release_is_refused() =>
        RequireRefusedAsync(
            "UPDATE schema_version SET version=8",
            "has schema version 8; this build knows up to 7. Start the newer release that wrote it."
        );
}
