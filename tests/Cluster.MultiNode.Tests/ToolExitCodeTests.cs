using ActorCluster.Cli;
using ActorCluster.Client;
using ActorCluster.MultiNode.Tests.Nodes;
using Microsoft.Data.Sqlite;

namespace ActorCluster.MultiNode.Tests;

/// <summary>A script must be able to tell from the tool's exit code that something is missing.</summary>
[Trait(Needs.Name, Needs.Processes)]
public sealed class ToolExitCodeTests : IAsyncDisposable
{
    private readonly SampleCluster _cluster = new(0);

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task An_export_that_lacks_a_file_and_a_list_with_a_failing_task_exit_with_1()
    {
        var share = Directory.CreateDirectory(_cluster.Folder.At("share")).FullName;
        await File.WriteAllTextAsync(_cluster.Folder.At("secret"), SampleCluster.Secret);
        await File.WriteAllTextAsync(_cluster.Folder.At("no folder"), "");
        _cluster.Nodes.Add(
            _cluster.Add(
                "node1",
                "--Cluster:Files:Store",
                "folder",
                "--Cluster:Files:Folder",
                share,
                "--Cluster:Backup:Folder",
                _cluster.Folder.At("no folder/backups")
            )
        );
        await _cluster.StartAsync();
        await using var ann = new ClusterClient(new() { Hosts = [_cluster[0].Clients], User = "ann" });
        await ann.ConnectAsync();
        await ann.JoinAsync("lobby");
        await ann.AttachAsync("lobby", "whole.lost", new MemoryStream([1, 2]));
        Assert.Equal(0, (await RunAsync("user", "export", "ann", _cluster.Folder.At("whole.zip"))).Code);

        File.Delete(
            Directory
                .GetFiles(share, "*", SearchOption.AllDirectories)
                .Single(path => Path.GetFileName(path).Length == 32)
        );

        var (code, said) = await RunAsync("user", "export", "ann", _cluster.Folder.At("part.zip"));
        Assert.True(code == 1 && said.Contains("lacks 1 lost", StringComparison.Ordinal), $"{code}: {said}");
        await Await.UntilAsync(
            "the list of tasks exits with 1",
            TimeSpan.FromSeconds(30),
            async () => await RunAsync("tasks") is (1, var list) && list.Contains("failing", StringComparison.Ordinal),
            async () => $"{await RunAsync("tasks")}"
        );
    }

    [Theory]
    [InlineData(false, 0, "is erased")]
    [InlineData(true, 64, "The request was accepted")]
    public async Task An_erasure_that_waits_says_why_and_how_it_has_ended(bool nodeDies, int code, string text)
    {
        var share = Directory.CreateDirectory(_cluster.Folder.At("share")).FullName;
        await File.WriteAllTextAsync(_cluster.Folder.At("secret"), SampleCluster.Secret);
        _cluster.Nodes.Add(_cluster.Add("node1", "--Cluster:Files:Store", "folder", "--Cluster:Files:Folder", share));
        await _cluster.StartAsync();
        await using var ann = new ClusterClient(new() { Hosts = [_cluster[0].Clients], User = "ann" });
        await ann.ConnectAsync();
        await ann.JoinAsync("lobby");
        await ann.AttachAsync("lobby", "plan.pdf", new MemoryStream([1, 2]));
        Directory.Move(share, $"{share} away");
        using var said = new StringWriter();
        var writer = TextWriter.Synchronized(said);

        var erasure = RunAsync(writer, "user", "erase", "ann", "--yes");

        await Await.UntilAsync(
            "the tool names the store",
            TimeSpan.FromSeconds(45),
            () => Task.FromResult(Said().Contains("retried: The file store 'folder'", StringComparison.Ordinal)),
            () => Task.FromResult(Said())
        );
        if (nodeDies)
            await _cluster[0].KillAsync();
        else
            Directory.Move($"{share} away", share);
        Assert.Equal(code, await erasure.WaitAsync(TimeSpan.FromSeconds(45)));
        Assert.Contains(text, Said(), StringComparison.Ordinal);

        string Said()
        {
            lock (writer)
                return said.ToString();
        }
    }

    [Fact]
    public async Task An_export_and_an_erasure_that_may_have_missed_entities_exit_with_1()
    {
        await File.WriteAllTextAsync(_cluster.Folder.At("secret"), SampleCluster.Secret);
        _cluster.Nodes.Add(_cluster.Add("node1"));
        await _cluster.StartAsync();
        await using var db = new SqliteConnection($"Data Source={_cluster.Store};Pooling=False");
        await db.OpenAsync();
        await using var unreadable = new SqliteCommand(
            "INSERT INTO ac_entity_index VALUES('cart', '1.1o', 9, 9);"
                + "INSERT INTO ac_entity_key VALUES(char(2), 'cart', 'c1')",
            db
        );
        await unreadable.ExecuteNonQueryAsync();

        var export = await RunAsync("user", "export", "ann", _cluster.Folder.At("part.zip"));
        var erasure = await RunAsync("user", "erase", "ann", "--yes");

        Assert.Equal((1, 1), (export.Code, erasure.Code));
        Assert.Contains("User ann is erased only in part", erasure.Said, StringComparison.Ordinal);
    }

    private async Task<(int Code, string Said)> RunAsync(params string[] words)
    {
        using var said = new StringWriter();
        return (await RunAsync(said, words), said.ToString());
    }

    private Task<int> RunAsync(TextWriter said, params string[] words)
    {
        string[] node = ["--url", _cluster[0].Clients.Authority, "--secret-file", _cluster.Folder.At("secret")];
        return Tool.RunAsync([.. words, .. node], said, said);
    }
}
