using System.Net.Sockets;
using ActorCluster.Demo.Nodes;
using ActorCluster.Media;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.MultiNode.Tests;

/// <summary>The real programs that operators put beside a node.</summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Program)]
public sealed class OutsideServiceTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task PgBouncer_works_in_session_mode_and_its_transaction_mode_is_refused()
    {
        using var server = new PostgresServer();
        await using var cluster = new SampleCluster(0);
        var port = TestPorts.Next();
        await using var bouncer = PgBouncer.Start(server, cluster.Folder, port);
        var (good, bad) = (Through("node1", "sessions"), Through("node2", "transactions"));

        await good.StartAsync();
        await good.ReadyAsync();
        await using (var user = await RawClient.ConnectAsync(good, "ann"))
        {
            await user.CommandAsync("join", "lobby");
            await user.SayAsync("lobby", "hello");
            Assert.Equal(["hello"], await user.HistoryAsync("lobby", after: 1));
        }

        await bad.StartAsync();
        Assert.Equal(64, await bad.ExitAsync(SampleNode.StartLimit));
        Assert.Contains("Set PgBouncer's pool_mode to session", bad.Log, StringComparison.Ordinal);

        SampleNode Through(string name, string database) =>
            cluster.Add(
                name,
                "--Cluster:Store:Sqlite",
                null,
                "--Cluster:Store:Postgres",
                $"{server.ConnectionString};Port={port};Database={database}"
            );
    }

    [Fact]
    public async Task Coturn_gives_a_relay_to_users_of_any_name()
    {
        using var folder = new TestFolder();
        var port = TestPorts.Next();
        string[] settings =
        [
            "-n",
            "--listening-ip=127.0.0.1",
            "--relay-ip=127.0.0.1",
            $"--listening-port={port}",
            "--no-tls",
            "--no-dtls",
            "--no-cli",
            "--allow-loopback-peers",
            "--use-auth-secret",
            "--static-auth-secret=north",
            "--realm=test",
            "--log-file=stdout",
            $"--pidfile={folder.At("pid")}",
            $"--db={folder.At("turndb")}",
        ];
        await using var coturn = NodeProcess.Start("turnserver", settings, folder.At("coturn.log"));
        await Await.UntilAsync(
            "coturn listens",
            Limit,
            () => ListensAsync(port),
            () => File.ReadAllTextAsync(folder.At("coturn.log"))
        );

        await Task.WhenAll(
            ((string[])["Ann Lee", "O'Brien", "domain\\eve"]).Select(
                async (name, i) =>
                {
                    var (user, password) = TurnCredentials.For(name, "north", DateTimeOffset.UtcNow.AddHours(1));
                    var log = folder.At($"client{i}.log");
                    await using var client = NodeProcess.Start(
                        "turnutils_uclient",
                        ["-y", "-c", "-n", "1", "-p", $"{port}", "-u", user, "-w", password, "127.0.0.1"],
                        log
                    );
                    Assert.True(await client.WaitAsync(Limit) == 0, $"{name}: {await File.ReadAllTextAsync(log)}");
                }
            )
        );
    }

    private static async Task<bool> ListensAsync(int port)
    {
        using var probe = new TcpClient();
        await probe.ConnectAsync("127.0.0.1", port).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return probe.Connected;
    }
}
