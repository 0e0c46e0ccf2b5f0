using ActorCluster.ChatRooms;
using ActorCluster.Cli.Files;
using ActorCluster.Common;
using ActorCluster.Tests.Cli;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>A store that rejects only some writes, and tools that meet each other.</summary>
public sealed class UnevenStoreTests(ITestOutputHelper output) : FolderSites(output)
{
    [Fact]
    public async Task A_failed_upload_is_a_warning_although_the_next_one_succeeds()
    {
        var site = await NewSite().StartAsync();
        await site.MarkedAsync();
        var store = site.Files.Contents.Stores.External.Single();
        Assert.Equal(TimeSpan.FromSeconds(3), store.MinWarningDuration);
        store.MinWarningDuration = TimeSpan.FromHours(1);
        var blocked = BlockSubfolders();
        await Assert.ThrowsAsync<ChatRoomException>(() => site.SendAsync(5));
        blocked.ForEach(File.Delete);

        await site.SendAsync(6);

        Assert.NotNull(store.Warning);
        await site.WarnsAsync("'folder' cannot be used");
        store.MinWarningDuration = TimeSpan.Zero;
        Assert.Null(store.Warning);
    }

    [Fact]
    public async Task A_move_names_the_file_that_its_target_rejects()
    {
        var site = await NewSite("database").OpenAsync();
        var file = await site.SendAsync(2048);
        BlockSubfolders();

        await site.ExpectToolAsync(["files", "move", "--to", "folder"], 1, file.Id, ByteSize.Describe(2048));
    }

    [Fact]
    public async Task A_restore_and_the_lock_of_a_move_follow_a_link_to_the_database()
    {
        var site = await NewSite("database").OpenAsync();
        var backup = await site.BackUpAsync();
        var restored = NewSite("database");
        var link = $"sqlite:{await LinkAsync(Path.Combine(site.Folder, "link.db"), restored.Database)}";

        var (code, said) = await ToolTests.RunAsync("restore", backup, "--store", link);

        Assert.True(code == 0 && File.Exists(restored.Database), said);
        await using var moving = await FileToolLock.TakeAsync(restored.Address);
        Assert.Contains(
            "Another move",
            (await ToolTests.RunAsync("files", "put-back", "--store", link)).Said,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_first_backup_does_not_take_one_that_has_overtaken_it_for_vanished()
    {
        var site = await NewSite().OpenAsync();
        using var begin = new SemaphoreSlim(0);
        var other = Task.Run(async () =>
        {
            await begin.WaitAsync();
            await site.BackUpAsync();
        });

        var said = await Task.Run(() =>
        {
            FaultPoints.Inject(LetOtherRun);
            return site.RunAsync("backup", site.Backups);
        });

        Assert.Equal(2, Directory.GetDirectories(site.Backups).Length);
        Assert.DoesNotContain("vanished", said, StringComparison.Ordinal);

        Exception? LetOtherRun(FaultPoint point)
        {
            if (point.Action != "create" || other.IsCompleted)
                return null;
            begin.Release();
            other.GetAwaiter().GetResult();
            return null;
        }
    }

    /// <summary>Puts a file in the place of each folder that an object needs.</summary>
    private List<string> BlockSubfolders()
    {
        var paths = Enumerable.Range(0, 256).Select(number => Path.Combine(Share, $"{number:x2}")).ToList();
        paths.ForEach(path => File.WriteAllText(path, ""));
        return paths;
    }

    /// <summary>On Windows, a symbolic link needs a privilege, and a junction to the file's folder does not.</summary>
    private static async Task<string> LinkAsync(string link, string file)
    {
        if (!OperatingSystem.IsWindows())
            return File.CreateSymbolicLink(link, file).FullName;
        using var junction = System.Diagnostics.Process.Start(
            "cmd",
            ["/c", "mklink", "/J", link, Path.GetDirectoryName(file)!]
        );
        await junction.WaitForExitAsync();
        return Path.Combine(link, Path.GetFileName(file));
    }
}
