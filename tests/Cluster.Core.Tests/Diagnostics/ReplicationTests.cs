using ActorCluster.Diagnosis;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Tests.Diagnostics;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class ReplicationTests
{
    [Fact]
    public async Task Only_a_standby_that_commits_wait_for_is_a_second_copy()
    {
        using var primary = new PostgresServer();
        primary.Execute("CREATE ROLE plain LOGIN PASSWORD 'plain'");
        await ExpectAsync("", "single", null);
        await ExpectAsync($"Host={primary.Host},127.0.0.1:{TestPorts.Next()}", "one copy", "No standby is connected");

        using var standby = primary.Standby();
        await ExpectAsync("", "one copy asynchronous", "not synchronous");
        await ExpectAsync("Username=plain;Password=plain", "unknown", "pg_read_all_stats");

        primary.Execute("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (*)'");
        primary.Execute("SELECT pg_reload_conf()");
        await ExpectAsync("", "mirrored synchronous", null);
        await ExpectAsync("Options=-c synchronous_commit=local", "one copy asynchronous", "not synchronous");

        async Task ExpectAsync(string settings, string states, string? warning)
        {
            var store = new StoreAddress(true, $"{primary.ConnectionString};{settings}", "public");
            await using var db = await store.OpenAsync(SessionKind.Bulk);
            var found = await TestCluster.UntilAsync(
                states,
                () => Replication.ReadAsync(db, store),
                now => string.Join(' ', now!.ToRows().Select(row => row!["state"])) == states
            );
            if (warning is null)
                Assert.Empty(found!.Findings);
            else
                Assert.Contains(warning, Assert.Single(found!.Findings).Text, StringComparison.Ordinal);
        }
    }
}
