using ActorCluster.Files;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>An application's own store, which only nodes can reach, beside a folder.</summary>
public sealed class OwnStoreTests(ITestOutputHelper output) : FolderSites(output)
{
    private FileStoreOptions _options = null!;

    private string OwnFolder => Directory.CreateDirectory($"{Share} of mine").FullName;

    private string[] InMine => ObjectsIn(OwnFolder);

    [Fact]
    public async Task The_tool_repairs_prunes_and_moves_the_files_of_the_other_stores()
    {
        var (site, inFolder, inMine) = await WithOneFileInEachAsync();
        File.Move(
            OnlyObject,
            Path.Combine(Directory.CreateDirectory(Path.Combine(Share, "00")).FullName, new string('0', 32))
        );

        await site.ExpectToolAsync(
            ["files", "put-back", site.Backups],
            1,
            "put back: 1 file",
            "cannot reach",
            "'mine'"
        );
        await site.ExpectToolAsync(["files", "prune", "--yes"], 0, "pruned: 1 file");
        await site.ExpectToolAsync(["files", "move", "--to", "database"], 1, "moved to database: 1 file", "'mine'");

        await site.ExpectAsync(inFolder, 5);
        await site.ExpectAsync(inMine, 6);
        Assert.DoesNotContain("forget", (await site.ToolAsync("check")).Said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_names_the_key_of_a_lost_file_so_that_it_can_be_copied_from_a_backup()
    {
        var (site, _, inMine) = await WithOneFileInEachAsync();
        var path = InMine.Single();
        File.Delete(path);
        Assert.Null(await site.DownloadAsync(inMine));

        await site.WarnsAsync($"copy files/{inMine} from a backup to the key {Path.GetFileName(path)}");

        File.Copy(Path.Combine(Directory.GetDirectories(site.Backups, "*Z").Max()!, "files", inMine), path);
        await site.ExpectAsync(inMine, 6);
    }

    [Fact]
    public async Task After_a_restore_an_erasure_names_what_is_left_there_until_that_is_adopted()
    {
        var (site, _, _) = await WithOneFileInEachAsync();
        await site.StopAsync();
        var backup = Directory.GetDirectories(site.Backups, "*Z").Max()!;
        await NewSite().ExpectToolAsync(["restore", backup, "--adopt"], 1, "cannot reach", "without --adopt");
        var restored = NewSite(change: Elsewhere);
        await restored.ExpectToolAsync(["restore", backup], 0, "'mine'", "an empty one");
        restored.OwnStore = site.OwnStore;
        await restored.StartAsync();

        var erasure = await restored.Node.Get<IUserData>().EraseAsync("ann").WaitAsync(TestCluster.DefaultTimeout);

        Assert.Contains("'mine' keeps 1 deleted files", erasure.Remains, StringComparison.Ordinal);
        await restored.ExpectToolAsync(["files", "adopt", "--yes"], 0, "cannot reach");
        await restored.TidyAsync();
        Assert.Empty(InMine);
    }

    [Fact]
    public async Task An_empty_store_takes_files_although_the_restore_has_lacked_one_of_the_old_store()
    {
        var (site, _, inMine) = await WithOneFileInEachAsync();
        await site.StopAsync();
        var backup = Directory.GetDirectories(site.Backups, "*Z").Max()!;
        File.Move(Path.Combine(backup, "files", inMine), Path.Combine(site.Folder, inMine));
        var restored = NewSite(change: given => Elsewhere(_options = given));
        await restored.ExpectToolAsync(["restore", backup], 1, inMine);
        Directory.Delete(OwnFolder, recursive: true);
        restored.OwnStore = new Mine(new FolderFileStore(OwnFolder));
        _options.Store = "mine";
        await restored.StartAsync();

        await restored.SendAsync(7);

        _options.Store = "folder";
        File.Move(Path.Combine(site.Folder, inMine), Path.Combine(backup, "files", inMine));
        await restored.ExpectToolAsync(["files", "put-back", backup], 1, "put back: 1 file");
        await restored.ExpectAsync(inMine, 6);
    }

    /// <summary>Both are in a scheduled backup.</summary>
    private async Task<(FileSite Site, string InFolder, string InMine)> WithOneFileInEachAsync()
    {
        var site = NewSite(change: given => _options = given);
        site.OwnStore = new Mine(new FolderFileStore(OwnFolder));
        await site.StartAsync();
        var inFolder = await site.SendAsync(5);
        _options.Store = "mine";
        await site.RestartAsync();
        var inMine = await site.SendAsync(6);
        site.Schedule.Folder = site.Backups;
        await site.RestartAsync();
        await TestCluster.UntilAsync(
            "the node has made a backup",
            () => Directory.Exists(site.Backups) ? Directory.GetDirectories(site.Backups, "*Z") : [],
            backups => backups is not []
        );
        _options.Store = "database"; // For the tool.
        return (site, inFolder.Id, inMine.Id);
    }

    private sealed class Mine(IFileStore folder) : IFileStore
    {
        public string Name => "mine";

        public Task WriteAsync(string key, Stream content, long length, CancellationToken cancel) =>
            folder.WriteAsync(key, content, length, cancel);

        public Task<Stream?> OpenAsync(string key, long offset, long length, CancellationToken cancel) =>
            folder.OpenAsync(key, offset, length, cancel);

        public Task DeleteAsync(string key, CancellationToken cancel) => folder.DeleteAsync(key, cancel);
    }
}
