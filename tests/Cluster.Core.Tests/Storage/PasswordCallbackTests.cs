using ActorCluster.Admin;
using ActorCluster.Backups;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Storage;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PasswordCallbackTests(PostgresServer server, ITestOutputHelper output)
    : IClassFixture<PostgresServer>
{
    private readonly string _name = PostgresServer.NewSchema();
    private volatile string? _token;

    [Fact]
    public async Task Tokens_reach_the_host_probes_the_sessions_the_pool_and_backups_and_a_failing_callback_is_named()
    {
        server.Execute($"CREATE ROLE {_name} LOGIN SUPERUSER PASSWORD 'T0ken-1'");
        await using var net = new TestNet(output) { With = akka => akka.WithStorePassword(TokenAsync) };
        var ann = net.Start(
            "ann",
            $"Host={server.Folder}/absent,{server.Host};Username={_name};Database=postgres;Search Path={_name}"
        );
        await net.NotedAsync("The callback of WithStorePassword failed: The token service is down");
        var shown = await TestCluster.UntilAsync(
            "the health check names the callback",
            () => ann.Get<IGatewayNode>().Readiness.Reason,
            reason => reason.Contains("WithStorePassword", StringComparison.Ordinal)
        );
        Assert.DoesNotContain("token service", shown, StringComparison.Ordinal);
        _token = "T0ken-1";
        await ann.ServesWithAsync();
        await ann.Rooms.JoinAsync("raku", "eve");

        server.Execute($"ALTER ROLE {_name} PASSWORD 'T0ken-2'");
        _token = "T0ken-2";
        server.Execute($"SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE usename = '{_name}'");

        var once = Guid.NewGuid();
        await TestNet.AnswerAsync(() => ann.Rooms.SayAsync("raku", "eve", "hello", once));
        Assert.Equal("hello", (await TestNet.AnswerAsync(() => ann.Rooms.HistoryAsync("raku")))[^1].Text);
        await new NewBackup(ann.Node.Store, new BackupDirectory(Path.Combine(net.Folder, "backups"))).MakeAsync(
            DateTimeOffset.UtcNow,
            default
        );
        Assert.DoesNotContain(net.Notes, note => note.Contains("T0ken", StringComparison.Ordinal));
    }

    [Fact]
    public void The_blocking_connections_of_Akkas_journal_get_the_token_too()
    {
        server.Execute($"CREATE ROLE {_name} LOGIN PASSWORD 'T0ken-1'");
        _token = "T0ken-1";
        var store = StoreLocation.Resolve(
            new StoreOptions { Postgres = $"{server.ConnectionString};Username={_name}" }
        );
        new StorePasswordSetup(TokenAsync).ApplyTo(store);
        using var connections = store.Postgres;
        using var connection = connections.FromPool();

        connection.Open();

        Assert.Equal(_name, server.Execute($"SELECT usename FROM pg_stat_activity WHERE pid = {connection.ProcessID}"));
    }

    [Fact]
    public async Task Leases_without_a_node_get_the_token_even_if_it_takes_longer_than_a_connection_may()
    {
        server.Execute($"CREATE ROLE {_name} LOGIN PASSWORD 'T0ken-1'");
        var akka = new AkkaConfigurationBuilder(new ServiceCollection(), "plain").WithStorePassword(async cancel =>
        {
            await Task.Delay(TimeSpan.FromSeconds(SessionKind.LeaseLock.ConnectSeconds + 0.2), cancel);
            return "T0ken-1";
        });
        var settings = BootstrapSetup
            .Create()
            .WithConfig($"actorcluster.store.postgres = \"{server.ConnectionString};Username={_name}\"");
        using var system = ActorSystem.Create("plain", ActorSystemSetup.Create([settings, .. akka.Setups]));
        var store = StandaloneOptions.StoreOf(system);

        await using var session = await TestCluster.UntilAsync<StoreSession>(
            "a session opens",
            () => store.OpenAsync(SessionKind.LeaseLock),
            _ => true
        );

        Assert.Equal(_name, await session.ScalarAsync("SELECT current_user"));
    }

    private async ValueTask<string> TokenAsync(CancellationToken cancel)
    {
        await Task.Yield();
        return _token ?? throw new HttpRequestException("The token service is down.");
    }
}
