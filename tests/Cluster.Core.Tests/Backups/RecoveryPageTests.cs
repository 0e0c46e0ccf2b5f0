using System.Diagnostics;
using ActorCluster.Cli;
using ActorCluster.Files;
using ActorCluster.Tests.Files;
using ActorCluster.Tests.Shared;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Backups;

/// <summary>Runs the commands at the top of docs/backup.md as printed, in a shell with the nodes' variables.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class RecoveryPageTests(ITestOutputHelper output) : IAsyncLifetime
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("actorcluster-recovery-");
    private readonly List<FileSite> _sites = [];
    private readonly List<PostgresServer> _servers = [];

    private FileSite Site => _sites[^1];

    private string Share => Path.Combine(_root.FullName, "share");

    private string Backups => Path.Combine(_root.FullName, "backups");

    private int Objects =>
        Directory
            .GetFiles(Share, "*", SearchOption.AllDirectories)
            .Count(path => GuardedFileStore.IsFileKey(Path.GetFileName(path)));

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var site in _sites)
            await site.DisposeAsync();
        _servers.ForEach(server => server.Dispose());
        _root.Remove();
    }

    [Theory]
    [InlineData("The database is lost", false)]
    [InlineData("Both are lost", true)]
    public async Task A_lost_database_is_restored(string heading, bool losesFiles)
    {
        var (saved, _) = await UseAndBackUpAsync(new PostgresServer());
        await Site.StopAsync();
        if (losesFiles)
            EmptyShare();

        Use(PostgresServer.Separate());
        await FollowAsync(heading);
        await Site.StartAsync();

        await ExpectWellAsync(saved);
    }

    [Fact]
    public async Task A_lost_file_store_is_filled_again_while_the_node_runs()
    {
        var (saved, later) = await UseAndBackUpAsync(new PostgresServer());
        EmptyShare();
        await Site.WarnsAsync("not mounted");

        var said = await FollowAsync("The file store is lost");

        Assert.Contains("given up: 1 file", said, StringComparison.Ordinal);
        Assert.Null(await Site.DownloadAsync(later));
        await ExpectWellAsync(saved);
    }

    [Fact]
    public async Task A_database_at_an_earlier_point_gets_its_files_back_and_loses_the_later_ones()
    {
        var original = new PostgresServer();
        Use(original);
        await Site.StartAsync();
        var saved = await Site.SendAsync(1_000);
        await RunAsync("actorcluster backup /backups");
        var unsaved = await Site.SendAsync(2_000);
        var recovered = original.Standby();
        recovered.Promote();
        await Site.DeleteAsync(saved.Seq);
        await Site.DeleteAsync(unsaved.Seq);
        await TestCluster.UntilAsync("the objects are deleted", () => Objects == 0);
        await Site.SendAsync(3_000);
        await Site.StopAsync();
        original.Stop();

        await Use(recovered).StartAsync();
        await Site.WarnsAsync("does not know");
        await FollowAsync("Your provider has recovered");

        await ExpectWellAsync(saved.Id);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait("Duration", "long")]
    public async Task After_pg_upgrade_one_command_ends_the_warnings_and_an_older_pg_restore_is_named(bool restarts)
    {
        var server = PostgresServer.Separate();
        var oldPrograms = server.Programs;
        await Use(server).StartAsync();
        var (kept, deleted) = (await Site.SendAsync(1_000), await Site.SendAsync(2_000));
        if (restarts)
            await Site.StopAsync();
        server.Upgrade();
        if (restarts)
            await Site.StartAsync();
        await Site.WarnsAsync("confirm that with 'actorcluster files adopt --yes'");
        await Site.DeleteAsync(deleted.Seq);
        await Site.WarnsAsync("stored by the cluster of which this database is a copy");

        await FollowAsync("PostgreSQL has had a major upgrade");

        await RunAsync("actorcluster backup /backups");
        var older = await RunAsync($"PATH={oldPrograms}:$PATH actorcluster verify /backups/* || echo exit $?");
        Assert.Matches(
            @"^actorcluster: verify: pg_restore has version \d+, and cannot read .*client-18\.?\nexit 64\n$",
            older
        );
        await ExpectWellAsync(kept.Id);
    }

    private FileSite Use(PostgresServer server)
    {
        var files = new FileStoreOptions { Store = "folder", Folder = Directory.CreateDirectory(Share).FullName };
        _servers.Add(server);
        _sites.Add(new FileSite(output, files, server.ConnectionString) { StoreInterval = TimeSpan.FromSeconds(1) });
        return Site;
    }

    private async Task<(string Saved, string Later)> UseAndBackUpAsync(PostgresServer server)
    {
        await Use(server).StartAsync();
        var saved = await Site.SendAsync(1_000);
        await RunAsync("actorcluster backup /backups");
        return (saved.Id, (await Site.SendAsync(2_000)).Id);
    }

    private void EmptyShare()
    {
        Directory.Move(Share, $"{Share}.lost");
        Directory.CreateDirectory(Share);
    }

    /// <summary>The file is there, nothing is left to warn of, and an erasure empties the store.</summary>
    private async Task ExpectWellAsync(string file)
    {
        await Site.ExpectAsync(file, 1_000);
        await TestCluster.UntilAsync(
            "only the test server's fsync is left to warn of",
            async () => (await Site.ToolAsync("check", "--contents")).Said,
            said =>
                said.EndsWith("read, with 1 warning\n", StringComparison.Ordinal)
                && said.Contains("fsync", StringComparison.Ordinal)
        );
        Assert.Equal("database-unsafe", Assert.Single(Site.Node.Status.Findings).Code);
        await Site.Node.Get<IUserData>().EraseAsync("ann").WaitAsync(TestCluster.DefaultTimeout);
        Assert.Equal(0, Objects);
    }

    private async Task<string> FollowAsync(string heading)
    {
        var page = await File.ReadAllLinesAsync(Path.Combine(AppContext.BaseDirectory, "backup.md"));
        var commands = page.Take(30)
            .SkipWhile(line => !line.StartsWith($"# {heading}", StringComparison.Ordinal))
            .Skip(1)
            .TakeWhile(line => line.StartsWith("actorcluster ", StringComparison.Ordinal))
            .ToList();
        Assert.InRange(commands.Count, 1, 2);
        return await RunAsync(string.Join('\n', commands));
    }

    private async Task<string> RunAsync(string commands)
    {
        var script = $$"""
            actorcluster() { dotnet '{{typeof(Tool).Assembly.Location}}' "$@" 2>&1; }
            {{commands.Replace("/backups", Backups, StringComparison.Ordinal)}}
            """;
        var start = new ProcessStartInfo("bash", ["-ec", script])
        {
            RedirectStandardOutput = true,
            Environment =
            {
                ["PATH"] = $"{_servers[^1].Programs}:{Environment.GetEnvironmentVariable("PATH")}",
                ["Cluster__Secret"] = Site.Secret,
                ["Cluster__Store__Postgres"] = Site.Database,
                ["Cluster__Files__Store"] = "folder",
                ["Cluster__Files__Folder"] = Share,
            },
        };
        using var shell = Process.Start(start)!;
        var said = await shell.StandardOutput.ReadToEndAsync();
        await shell.WaitForExitAsync();
        output.WriteLine($"{commands}\n{said}");
        Assert.True(shell.ExitCode == 0, said);
        return said;
    }
}
