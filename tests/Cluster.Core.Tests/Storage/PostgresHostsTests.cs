using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using Npgsql;

namespace ActorCluster.Tests.Storage;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresHostsTests
{
    [Fact]
    public async Task A_standby_that_is_promoted_is_found_while_the_former_primary_is_still_silent()
    {
        using var server = new PostgresServer();
        var silent = new TaskCompletionSource<NpgsqlConnection>();
        var probes = 0;
        var hosts = new PostgresHosts("Host=silent,standby", async host =>
        {
            if (host == "silent")
                return await silent.Task;
            var isStandby = Interlocked.Increment(ref probes) == 1;
            var connection = new NpgsqlConnection(
                $"{server.ConnectionString};Options=-c default_transaction_read_only={isStandby}"
            );
            await connection.OpenAsync();
            return connection;
        });

        Assert.Equal("standby", (await hosts.FindAsync().WaitAsync(TestCluster.DefaultTimeout)).Host);
    }
}
