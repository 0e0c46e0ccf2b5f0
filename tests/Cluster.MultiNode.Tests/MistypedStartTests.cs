using System.Diagnostics;
using ActorCluster.Cli;
using ActorCluster.Client;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests;

/// <summary>The sample server, started as people start it.</summary>
[Trait(Needs.Name, Needs.Processes)]
public sealed class MistypedStartTests : IAsyncDisposable
{
    private readonly SampleCluster _cluster = new(0);

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task Help_starts_no_node()
    {
        using var help = Process.Start(
            new ProcessStartInfo("dotnet", [SampleNode.Assembly, "--help"])
            {
                WorkingDirectory = _cluster.Folder.Path,
                RedirectStandardOutput = true,
            }
        )!;
        using var limit = new CancellationTokenSource(SampleNode.StartLimit);
        await using var _ = limit.Token.Register(help.Kill);
        var said = await help.StandardOutput.ReadToEndAsync();
        await help.WaitForExitAsync();

        Assert.Equal(0, help.ExitCode);
        Assert.Contains("--Cluster:Node:Name", said, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_cluster.Folder.Path));
    }

    [Fact]
    public async Task A_settings_file_that_lacks_a_comma_is_refused_in_one_line()
    {
        File.WriteAllText(
            _cluster.Folder.At("appsettings.json"),
            "{\"Cluster\": {\n\"Secret\": \"S3cr3tPw and more\"\n\"Data\": \"chat\"}}"
        );
        var node = _cluster.Add("node1", "--contentRoot", _cluster.Folder.Path);
        await node.StartAsync();

        Assert.Equal(64, await node.ExitAsync(SampleNode.StartLimit));
        Assert.Matches("appsettings.json.*Line 3", Assert.Single(node.Lines));
        Assert.DoesNotContain("S3cr3tPw", node.Log, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--Logging:LogLevel:Default", "Info", "'Info'.*Logging.*Information")]
    [InlineData("--Logging:Console:FormatterOptions:SingleLine", "yes", "'yes'.*SingleLine.*Logging")]
    [InlineData("--Logging:Console:MaxQueueLength", "0", "larger than zero.*Logging")]
    public async Task A_mistyped_log_setting_is_refused_in_one_line(string key, string value, string expected)
    {
        var node = _cluster.Add("node1", key, value);
        await node.StartAsync();

        Assert.Equal(64, await node.ExitAsync(SampleNode.StartLimit));
        Assert.Matches(expected, Assert.Single(node.Lines));
    }

    [Fact]
    public async Task Keys_with_other_separators_stop_the_start_before_a_database_is_made()
    {
        var data = _cluster.Folder.At("chat");
        var node = _cluster.Add(
            "node1",
            "--Cluster:Data",
            $"{data} ",
            "--Cluster:Store:Sqlite",
            null,
            "--Cluster:Secret",
            null,
            "--Cluster_Store_Postgres",
            "Host=db;Password=S3cr3tPw",
            "--Cluster.Node.Zone",
            "north",
            "--Cluster__Node__Capacity",
            "2"
        );
        await node.StartAsync();

        Assert.Equal(64, await node.ExitAsync(SampleNode.StartLimit));
        Assert.All(["Cluster_Store_Postgres", "Cluster.Node.Zone", "Cluster__Node__Capacity"], key =>
            Assert.Contains($"{key} is no setting", node.Log, StringComparison.Ordinal)
        );
        Assert.DoesNotContain("S3cr3tPw", node.Log, StringComparison.Ordinal);

        // The space after the folder does not count.
        Assert.Equal(
            [Path.Combine(data, "secret")],
            Directory
                .GetFiles(_cluster.Folder.Path, "*", SearchOption.AllDirectories)
                .Where(file => Path.GetExtension(file) != ".log")
        );
    }

    [Fact]
    public async Task Clients_are_told_of_a_CAMServer_standby_without_LAN_and_a_drain_can_be_waited_for()
    {
        var cancel = TestContext.Current.CancellationToken;
        foreach (var name in (string[])["localhost", "127.0.0.1"])
            _cluster.Nodes.Add(
                _cluster.Add(
                    name,
                    "--Cluster:Import:CamIni",
                    _cluster.Folder.At($"{name}.ini"),
                    "--Cluster:Node:Clients",
                    null
                )
            );
        var hosts = $"cam.clusterHosts=localhost:{_cluster[0].Clients.Port};{_cluster[1].Clients.Authority}\n";
        File.WriteAllText(_cluster.Folder.At("localhost.ini"), hosts);
        File.WriteAllText(_cluster.Folder.At("127.0.0.1.ini"), $"{hosts}cam.disableLANNetwork=true\n");
        File.WriteAllText(_cluster.Folder.At("secret"), SampleCluster.Secret);
        await _cluster.StartAsync();
        await using var client = new ClusterClient(new() { Hosts = [_cluster[1].Clients], User = "ann" });
        await client.ConnectAsync(cancel);
        Assert.Equal(2, client.Servers.Count);
        for (var room = 0; room < 20; room++)
            await client.JoinAsync($"room{room}", cancel);

        using var said = new StringWriter { NewLine = "\n" };
        string[] drain =
        [
            "drain",
            "127.0.0.1",
            "--within",
            "2s",
            "--wait",
            "--url",
            _cluster[0].Clients.Authority,
            "--secret-file",
            _cluster.Folder.At("secret"),
        ];
        Assert.Equal(0, await Tool.RunAsync(drain, said, said));
        Assert.EndsWith("127.0.0.1 is empty.\n", said.ToString(), StringComparison.Ordinal);
    }
}
