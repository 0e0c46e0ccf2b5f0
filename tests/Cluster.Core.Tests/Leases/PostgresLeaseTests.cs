using ActorCluster.Hosting;
using ActorCluster.Leases;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Akka.Coordination;
using Npgsql;

namespace ActorCluster.Tests.Leases;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresLeaseTests(PostgresServer server) : StoreLeaseTests, IClassFixture<PostgresServer>
{
    protected override string StoreSetting => $"store.postgres = \"{server.ConnectionString}\"";

    [Fact]
    public async Task Who_lives_and_loses_the_store_has_let_go_before_another_gets_it()
    {
        using var cable = new StoreCable(new NpgsqlConnectionStringBuilder(server.ConnectionString).Port);
        var (ann, bob) = (LeaseAt($"{server.ConnectionString};Port={cable.Port}"), LeaseOf("bob"));
        var lost = new TaskCompletionSource();
        Assert.True(await ann.Acquire(_ => lost.SetResult()));

        cable.Pull();

        await TestCluster.UntilAsync("bob gets it", () => bob.Acquire(), got => got);
        Assert.False(ann.CheckLease());
        await lost.Task.WaitAsync(TestCluster.DefaultTimeout);
    }

    [Fact]
    public async Task A_table_without_rights_gives_no_lease_and_the_rights_that_it_names_are_enough()
    {
        await LeaseOf("bob").Release();
        Execute("CREATE ROLE guest LOGIN PASSWORD 'guest'; GRANT USAGE ON SCHEMA actorcluster TO guest");
        var ann = LeaseAt($"{server.ConnectionString};Username=guest;Password=guest");

        Assert.Matches(
            "^.*permission denied for table ac_lease. GRANT.*$",
            (await Assert.ThrowsAsync<LeaseException>(ann.Acquire)).Message
        );
        Assert.False(ann.CheckLease());

        Execute("GRANT SELECT, INSERT, UPDATE ON ac_lease TO guest");
        Assert.True(await ann.Acquire());
    }

    [Fact]
    public async Task Rights_to_its_schema_are_enough_to_make_the_table()
    {
        Execute(
            "CREATE ROLE tenant LOGIN PASSWORD 'tenant'; CREATE SCHEMA rented; GRANT CREATE, USAGE ON SCHEMA rented TO tenant"
        );
        Assert.True(
            await LeaseAt($"{server.ConnectionString};Username=tenant;Password=tenant;Search Path=rented").Acquire()
        );
    }

    [Fact]
    public async Task A_lock_that_was_gone_while_its_holder_renewed_proves_no_death()
    {
        await using var ann = LeaseTable.Create(
            StoreLocation.Resolve(new StoreOptions { Postgres = server.ConnectionString })
        );
        var (held, lease) = (await ann.PrepareAsync(), LeaseAt(server.ConnectionString).Settings);
        Assert.Single(await ann.AcquireAsync([lease]));

        held.Dispose();
        Execute($"SELECT 1 FROM ac_lease, pg_advisory_xact_lock(life) WHERE name = '{LeaseName}'"); // Waits until the server has freed it.
        Assert.Single(await ann.RenewAsync([lease]));
        Execute($"UPDATE ac_lease SET doubted = 0 WHERE name = '{LeaseName}'");

        Assert.False(await LeaseOf("bob").Acquire());
    }

    [Fact]
    public async Task A_database_in_recovery_gives_no_lease()
    {
        using var standby = server.Standby();
        Assert.Matches(
            "^.*it is a standby or in recovery.*$",
            (await Assert.ThrowsAsync<LeaseException>(LeaseAt(standby.ConnectionString).Acquire)).Message
        );
    }

    protected override object? Execute(string sql) =>
        server.Execute(sql.Replace("ac_lease", "actorcluster.ac_lease", StringComparison.Ordinal));

    private Lease LeaseAt(string store) =>
        LeaseOf("ann", NewSystem($"{ForAnHour}\nactorcluster.store.postgres = \"{store}\""));
}
