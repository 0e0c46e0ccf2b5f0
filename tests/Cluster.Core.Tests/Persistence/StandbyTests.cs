using System.Collections.Concurrent;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Persistence;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class StandbyTests(ITestOutputHelper output)
{
    [Fact]
    public async Task With_a_synchronous_standby_every_acknowledged_message_outlives_the_primary()
    {
        using var primary = new PostgresServer();
        using var standby = primary.Standby();
        primary.Execute("ALTER SYSTEM SET synchronous_standby_names = '*'");
        primary.Execute("SELECT pg_reload_conf()");
        await TestCluster.UntilAsync(
            "the standby is synchronous",
            () => primary.Execute("SELECT sync_state FROM pg_stat_replication"),
            state => state is "sync"
        );
        await using var net = new TestNet(output);
        var ann = net.Start("ann", $"{primary.ConnectionString};Host={primary.Host},{standby.Host}");
        await ann.ServesWithAsync();
        await ann.Rooms.JoinAsync("raku", "eve");
        var acknowledged = new ConcurrentQueue<(long Seq, string Text)>();
        var talking = Parallel.ForAsync(0, 900, new ParallelOptions { MaxDegreeOfParallelism = 4 }, async (i, cancel) =>
        {
            var once = Guid.NewGuid();
            acknowledged.Enqueue(
                (
                    (
                        await TestNet.AnswerAsync(() => ann.Rooms.SayAsync("raku", "eve", $"{i}", once, cancel: cancel))
                    ).Seq,
                    $"{i}"
                )
            );
            if (i == 200)
                standby.Stop(); // From here on the primary writes what the standby will lack, and must not be believed.
        });

        await TestCluster.UntilAsync(
            "a commit waits",
            () =>
                primary.Execute(
                    "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND now() - query_start > '1 s'"
                ),
            waiting => waiting is > 0L
        );
        primary.Stop();
        standby.Start();
        standby.Promote();
        await talking;

        Assert.Equal(
            acknowledged.Order(),
            (await TestNet.AnswerAsync(() => ann.Rooms.HistoryAsync("raku", after: 1, limit: 1_000))).Select(e =>
                (e.Seq, e.Text)
            )
        );
    }
}
