using System.Diagnostics;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using Npgsql;

namespace ActorCluster.Tests.Membership;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresMembershipTableTests(PostgresServer server)
    : MembershipTableTests,
        IClassFixture<PostgresServer>
{
    private static readonly NodeTimes s_times = NodeTimes.Default with
    {
        LocksRetakenWithin = TimeSpan.FromSeconds(0.5),
    };

    private readonly string _schema = PostgresServer.NewSchema();

    private protected override StoreAddress Store => new(true, server.ConnectionString, _schema);

    [Fact]
    public async Task After_a_restart_of_the_server_everybody_gets_his_lock_back_before_deaths_are_proved()
    {
        var (ann, bob, carl) = await ThreeAsync();
        await LocksCountAsync();
        var row = await SeenAsync(ann, bob);
        server.Stop();
        await KillAsync(carl.Table);
        await Assert.ThrowsAsync<StoreUnavailableException>(ann.Table.HeartbeatAsync);
        server.Start();

        var back = Stopwatch.StartNew();
        Assert.False(await UntilAnsweredAsync(() => ann.Table.DownAsync(row, DownReason.Crashed))); // Bob's lock is free: he has not been there yet.
        await UntilAnsweredAsync(bob.Table.HeartbeatAsync);
        while (!await ann.Table.DownAsync(await SeenAsync(ann, carl), DownReason.Crashed))
            Assert.True(back.Elapsed < TimeSpan.FromSeconds(5), "Carl's death is not proved.");

        Assert.True(back.Elapsed >= s_times.LocksRetakenWithin);
        Assert.False(await ann.Table.DownAsync(await SeenAsync(ann, bob), DownReason.Crashed));
    }

    [Fact]
    public async Task A_node_that_pauses_while_it_downs_another_blocks_the_others_for_two_seconds()
    {
        var (ann, bob, carl) = await ThreeAsync();
        await using var frozen = await Store.OpenAsync(SessionKind.ShortStatements);
        await using var transaction = await frozen.BeginAsync();
        await frozen.RunAsync(
            $"SELECT 1 FROM {Store.Table("ac_cluster")} FOR UPDATE; UPDATE {Store.Table("ac_life")} SET state = 'Out' WHERE id = {ann.Incarnation.Id}"
        );
        var since = Stopwatch.StartNew();

        var row = await SeenAsync(bob, carl); // Heartbeats continue.
        Assert.True(since.Elapsed < TimeSpan.FromSeconds(1));
        Assert.True(await UntilAnsweredAsync(() => bob.Table.DownAsync(row, DownReason.Partitioned)));

        Assert.True(since.Elapsed < TimeSpan.FromSeconds(3), $"It took {since.Elapsed}.");
        await Assert.ThrowsAnyAsync<NpgsqlException>(() => transaction.CommitAsync());
        Assert.Equal(IncarnationState.Up, (await SeenAsync(bob, ann)).State);
    }

    private protected override MembershipTable NewPlace() => new PostgresMembershipTable(Store, s_times);

    private protected override Task LocksCountAsync() => Task.Delay(s_times.LocksRetakenWithin);
}
