using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Cli;
using ActorCluster.Client;
using ActorCluster.Demo.Nodes;
using ActorCluster.MultiNode.Tests.Nodes;
using Microsoft.Data.Sqlite;

namespace ActorCluster.MultiNode.Tests;

/// <summary>
/// The tool as a real process, with real signals, and with an <c>fsync</c> that fails or is slow as that of NFS may.
/// </summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Linux)]
public sealed class InterruptedToolTests : IAsyncDisposable
{
    private const int Files = 12;

    /// <summary>
    /// For the files below FSYNC_FOLDER: with FSYNC_FAILS it drops their data and reports a full disk, and else it is
    /// slow.
    /// </summary>
    private const string Preload = """
        #define _GNU_SOURCE
        #include <errno.h>
        #include <stdio.h>
        #include <stdlib.h>
        #include <string.h>
        #include <sys/syscall.h>
        #include <unistd.h>
        int fsync(int file) {
          char link[64], path[4096] = "";
          sprintf(link, "/proc/self/fd/%d", file);
          if (readlink(link, path, sizeof path - 1) > 0 && strstr(path, getenv("FSYNC_FOLDER"))) {
            if (!getenv("FSYNC_FAILS")) usleep(100000);
            else if (ftruncate(file, 0) == 0) { errno = ENOSPC; return -1; }
          }
          return syscall(SYS_fsync, file);
        }
        """;

    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(60);

    private readonly SampleCluster _cluster = new(0);

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    public async Task A_failed_fsync_fails_a_move_and_a_backup_and_a_restore_that_is_cut_off_serves_nothing_until_it_is_run_again()
    {
        var ids = await FillAsync();
        string[] original = ["--store", _cluster.Store, "--files", $"Folder={Folder("share")}"];
        await FailsAtFsyncAsync(Folder("share"), ["files", "move", "--to", "folder", .. original]);
        Assert.Contains(
            $"{Files} files",
            await SucceedsAsync(["files", "move", "--to", "folder", .. original]),
            StringComparison.Ordinal
        );
        await FailsAtFsyncAsync(Folder("backups"), ["backup", Folder("backups"), .. original]);
        await SucceedsAsync(["backup", Folder("backups"), .. original]);
        await _cluster[0].StopAsync();
        SqliteConnection.ClearAllPools(); // The tool has run in this process, and would go on reading the deleted file.
        foreach (
            var file in Directory.GetFiles(
                Path.GetDirectoryName(_cluster.Store)!,
                $"{Path.GetFileName(_cluster.Store)}*"
            )
        )
            File.Delete(file);
        string[] restore =
        [
            "restore",
            Directory.GetDirectories(Folder("backups")).Single(),
            "--store",
            $"sqlite:{_cluster.Store}",
            "--files",
            "Store=folder",
            "--files",
            $"Folder={Folder("new")}",
        ];

        Assert.Equal(130, await CutOffAsync(restore, signal: 2));
        Assert.Contains(
            "Run restore again",
            await File.ReadAllTextAsync(_cluster.Folder.At("tool2.log")),
            StringComparison.Ordinal
        );
        await CutOffAsync(restore, signal: 9);

        var (code, said) = await RunAsync([
            "backup",
            Folder("backups"),
            "--keep",
            "1",
            "--store",
            _cluster.Store,
            "--without-files",
        ]);
        Assert.True(code != 0 && said.Contains("has not finished", StringComparison.Ordinal), said);
        await SucceedsAsync(restore);
        _cluster.Nodes[0] = _cluster.Add("node1", "--Cluster:Files:Folder", Folder("new"));
        await _cluster.StartAsync();
        await using var client = await ConnectAsync();
        foreach (var (i, id) in ids.Index())
        {
            await using var content = await client.OpenFileAsync("lobby", id);
            var first = new byte[1];
            await content.ReadExactlyAsync(first);
            Assert.Equal(i, first[0]);
        }
    }

    [Fact]
    public async Task An_export_has_its_name_only_when_it_is_whole_and_on_the_disk()
    {
        await FillAsync();
        await File.WriteAllTextAsync(_cluster.Folder.At("secret"), SampleCluster.Secret);
        var zip = Path.Combine(Folder("exports"), "ann.zip");
        string[] export =
        [
            "user",
            "export",
            "ann",
            zip,
            "--url",
            _cluster[0].Clients.Authority,
            "--secret-file",
            _cluster.Folder.At("secret"),
        ];

        await FailsAtFsyncAsync(Folder("exports"), export);
        Assert.Empty(Directory.GetFiles(Folder("exports")));
        await File.WriteAllTextAsync($"{zip}.unfinished", "of a run that was killed");
        await SucceedsAsync(export);

        Assert.Equal([zip], Directory.GetFiles(Folder("exports")));
    }

    [Fact]
    public async Task An_export_asks_nginx_not_to_hold_back_its_first_bytes()
    {
        await FillAsync();
        var node = $"http://{_cluster[0].Clients.Authority}/cluster/api";
        using var http = new HttpClient();
        var cluster = (string)JsonNode.Parse(await http.GetStringAsync(new Uri($"{node}/id")))!["cluster"]!;
        http.DefaultRequestHeaders.Authorization = new(
            ToolToken.Scheme,
            new ToolToken([SampleCluster.Secret]).Issue("test", cluster, DateTimeOffset.UtcNow)
        );

        using var answer = await http.GetAsync(new Uri($"{node}/export?of=ann"));

        Assert.Equal(["no"], answer.EnsureSuccessStatusCode().Headers.GetValues("X-Accel-Buffering"));
    }

    private static async Task<(int Code, string Said)> RunAsync(string[] words)
    {
        await using var said = new StringWriter();
        return (await Tool.RunAsync(words, said, said), said.ToString());
    }

    private static async Task<string> SucceedsAsync(string[] words)
    {
        var (code, said) = await RunAsync(words);
        Assert.True(code == 0, said);
        return said;
    }

    private string Folder(string name) => Directory.CreateDirectory(_cluster.Folder.At(name)).FullName;

    private async Task<List<string>> FillAsync()
    {
        await File.WriteAllTextAsync(_cluster.Folder.At("fsync.c"), Preload);
        await Shell.RunAsync(
            $"cd {_cluster.Folder.At("")} && $(command -v cc || echo tcc) -shared -fPIC -w -o fsync.so fsync.c"
        );
        _cluster.Nodes.Add(_cluster.Add("node1", "--Cluster:Files:Folder", Folder("share")));
        await _cluster.StartAsync();
        await using var client = await ConnectAsync();
        List<string> ids = [];
        for (byte i = 0; i < Files; i++)
        {
            var file = await client.AttachAsync("lobby", "plan.bin", new MemoryStream([i, 1, 2]));
            await client.SayAsync("lobby", "", [file]);
            ids.Add(file.Id);
        }

        return ids;
    }

    private async Task FailsAtFsyncAsync(string folder, string[] words)
    {
        var log = _cluster.Folder.At($"{words[0]}.log");
        await using var tool = StartTool(["FSYNC_FAILS=1", $"FSYNC_FOLDER={folder}"], words, log);
        var code = await tool.WaitAsync(s_limit);
        var said = await File.ReadAllTextAsync(log);
        Assert.True(code > 0 && said.Contains("No space left on device", StringComparison.Ordinal), $"{code}: {said}");
    }

    /// <summary>Sends the signal once the tool has written two more files, and returns the exit code.</summary>
    private async Task<int?> CutOffAsync(string[] words, int signal)
    {
        var before = Objects();
        var log = _cluster.Folder.At($"tool{signal}.log");
        await using var tool = StartTool([$"FSYNC_FOLDER={Folder("new")}"], words, log);
        await Await.UntilAsync(
            "it writes files",
            s_limit,
            () => Task.FromResult(Objects() >= before + 2),
            () => File.ReadAllTextAsync(log)
        );
        tool.Signal(signal);
        return await tool.WaitAsync(s_limit);

        int Objects() =>
            Directory
                .GetFiles(Folder("new"), "*", SearchOption.AllDirectories)
                .Count(file => Path.GetFileName(file).Length == 32);
    }

    /// <summary>A shell starts its background jobs with SIGINT ignored, and .NET would keep that.</summary>
    private NodeProcess StartTool(string[] environment, string[] words, string log) =>
        NodeProcess.Start(
            "env",
            [
                "--default-signal=INT",
                $"LD_PRELOAD={_cluster.Folder.At("fsync.so")}",
                .. environment,
                "dotnet",
                typeof(Tool).Assembly.Location,
                .. words,
            ],
            log
        );

    private async Task<ClusterClient> ConnectAsync()
    {
        var client = new ClusterClient(new() { Hosts = [_cluster[0].Clients], User = "ann" });
        await client.ConnectAsync();
        await client.JoinAsync("lobby");
        return client;
    }
}
