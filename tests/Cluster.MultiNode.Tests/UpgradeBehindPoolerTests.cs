using ActorCluster.Cli;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.MultiNode.Tests;

/// <summary>PgBouncer announces the version that it has seen first, until it is restarted.</summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Postgres)]
public sealed class UpgradeBehindPoolerTests
{
    [Fact]
    public async Task A_backup_says_that_the_pooler_needs_a_restart()
    {
        using var server = PostgresServer.Separate();
        using var folder = new TestFolder();
        var port = TestPorts.Next();
        await using var bouncer = PgBouncer.Start(server, folder, port);
        var pooled = $"{server.ConnectionString};Port={port};Database=sessions";
        await using var cluster = new SampleCluster(1, postgres: pooled);
        await cluster.StartAsync();
        Assert.Equal("", await cluster.StopAsync());
        server.Upgrade();

        await using var said = new StringWriter();
        var code = await Tool.RunAsync(["backup", folder.At("backups"), "--store", $"postgres:{pooled}"], said, said);

        Assert.NotEqual(0, code);
        Assert.Matches(@"has version 18, but its pooler still announces \d+.*Restart the pooler", $"{said}");
    }
}
