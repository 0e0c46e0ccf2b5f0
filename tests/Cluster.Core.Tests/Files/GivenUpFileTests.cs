using ActorCluster.Common;
using ActorCluster.Tests.Cli;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>
/// A file whose loss the operator has accepted. It is no fault any more, and none of its copies is deleted for that.
/// </summary>
public sealed class GivenUpFileTests(ITestOutputHelper output) : FolderSites(output)
{
    [Theory]
    [InlineData("folder")]
    [InlineData("database")]
    public async Task Its_last_backup_stays_and_brings_it_back_and_then_its_loss_is_a_fault_again(string store)
    {
        var site = await NewSite(store).OpenAsync();
        var file = await site.SendAsync(5);
        await site.BackUpAsync();
        await DamageAsync();
        await site.RunAsync("files", "give-up", file.Id, "--yes");
        await site.TidyLaterAsync();
        await site.RunAsync("check", "--contents");
        await site.ExpectToolAsync(["files", "--json"], 0, "\"givenUp\":1");
        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 0, "no newer backup has 1 of its files");

        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 0 files", file.Id);
        await site.ExpectToolAsync(["files", "put-back", site.Backups], 0, "put back: 1 file");

        await site.ExpectAsync(file.Id, 5);
        await site.TidyLaterAsync();
        await DamageAsync();
        await site.ExpectToolAsync(["check", "--contents"], 1, file.Id);

        Task DamageAsync() =>
            store == "folder"
                ? File.WriteAllBytesAsync(OnlyObject, new byte[5])
                : site.AskAsync("UPDATE ac_file_part SET data = zeroblob(5)");
    }

    [Fact]
    public async Task One_that_is_copied_back_by_hand_is_downloaded_and_backed_up()
    {
        var (site, id, path) = await GivenUpAsync();

        await File.WriteAllBytesAsync(path, FileSite.Content(5));

        await site.ExpectAsync(id, 5);
        Assert.True(File.Exists(Path.Combine(await site.BackUpAsync(), "files", id)));
        await site.ExpectToolAsync(["check", "--contents"], 0, id, "put-back");
        using (File.OpenHandle(path, share: FileShare.None))
        {
            foreach (
                var words in (string[][])
                    [
                        ["check"],
                        ["backup", site.Backups],
                        ["files", "move", "--to", "database"],
                    ]
            )
                await site.ExpectToolAsync(words, 1, id);
        }
    }

    [Theory]
    [InlineData("put-back")]
    [InlineData("move", "--to", "database")]
    public async Task It_is_no_longer_given_up_once_the_tool_has_found_it_sound(params string[] words)
    {
        var (site, _, path) = await GivenUpAsync();
        await File.WriteAllBytesAsync(path, FileSite.Content(5));

        await site.RunAsync(["files", .. words]);

        Assert.Equal(0, await site.CountAsync("ac_file_given_up"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_move_empties_its_store_and_a_backup_still_brings_it_back(bool isDamaged)
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        await site.BackUpAsync();
        if (isDamaged)
            await File.WriteAllBytesAsync(OnlyObject, new byte[5]);
        else
            File.Delete(OnlyObject);
        await site.RunAsync("files", "give-up", file.Id, "--yes");

        await site.RunAsync("files", "move", "--to", "database");
        await site.TidyLaterAsync();

        Assert.Equal((0, 0), (Objects.Length, await site.CountAsync("ac_file_object")));
        await site.ExpectToolAsync(["files", "put-back", site.Backups], 0, "put back: 1 file");
        await site.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task It_fails_no_move_no_restore_and_no_pruning()
    {
        var (site, _, _) = await GivenUpAsync();
        await site.AskAsync("DELETE FROM ac_file_hash");
        var sound = await site.SendAsync(6);
        var backup = await site.BackUpAsync();

        Assert.Equal(0, (await ToolTests.RunAsync("verify", backup)).Code);
        await site.RunAsync("files", "prune", "--yes");
        var restored = NewSite(change: Elsewhere);
        await restored.RunAsync("restore", backup);
        await restored.RunAsync("backup", restored.Backups);
        await site.RunAsync("files", "move", "--to", "database");
        await site.ExpectAsync(sound.Id, 6);
        await NewSite().RunAsync("restore", backup, "--adopt");
    }

    [Fact]
    public async Task It_is_not_moved_without_a_content_while_a_former_copy_cannot_be_read()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var former = OnlyObject;
        foreach (var store in (string[])["database", "folder"])
            await site.RunAsync("files", "move", "--to", store);
        File.Delete(Objects.Single(path => path != former));
        await site.AskAsync("DELETE FROM ac_file_part");
        using var unreadable = File.OpenHandle(former, share: FileShare.None);
        await site.RunAsync("files", "give-up", file.Id, "--yes");

        await site.ExpectToolAsync(["files", "move", "--to", "database"], 1, file.Id, "cannot be read");
    }

    [Fact]
    public async Task Its_only_copy_is_not_pruned_as_an_unknown_object()
    {
        var (site, id, _) = await GivenUpAsync();
        var unknown = Path.Combine(Directory.CreateDirectory(Path.Combine(Share, "00")).FullName, new string('0', 32));
        await File.WriteAllBytesAsync(unknown, FileSite.Content(5));

        await site.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, id, "put-back");

        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 file");
    }

    [Fact]
    public async Task It_ends_the_warning_of_a_node_and_a_download_raises_no_other()
    {
        var site = NewSite();
        site.StoreInterval = TimeSpan.FromMilliseconds(200);
        var file = await (await site.StartAsync()).SendAsync(5);
        var lost = site.Files.Contents.Lost;
        File.Delete(OnlyObject);
        Assert.Null(await site.Rooms.OpenFileAsync("lobby", file.Id));
        Assert.NotNull(lost.Warning);

        await site.RunAsync("files", "give-up", file.Id, "--yes");

        await TestCluster.UntilAsync("the warning ends", () => lost.Warning, warning => warning is null);
        Assert.Null(await site.Rooms.OpenFileAsync("lobby", file.Id));
        Assert.Null(lost.Warning);
    }

    [Fact]
    public async Task An_erasure_takes_what_is_left_of_it_and_no_backup_brings_it_back()
    {
        var site = await NewSite().StartAsync();
        var file = await site.SendAsync(5, "bob");
        await site.BackUpAsync();
        await File.WriteAllBytesAsync(OnlyObject, new byte[5]);
        await site.RunAsync("files", "give-up", file.Id, "--yes");

        await site.Node.Get<IUserData>().EraseAsync("bob").WaitAsync(TestCluster.DefaultTimeout);

        await site.ExpectToolAsync(["files", "put-back", site.Backups], 0, "put back: 0 files");
        Assert.Equal((0, 0), (Objects.Length, await site.CountAsync("ac_file_given_up")));
    }

    [Fact]
    public async Task A_database_that_no_new_node_has_migrated_is_rejected()
    {
        var (site, id, _) = await GivenUpAsync();
        await site.StopAsync();
        await site.AskAsync("DROP TABLE ac_file_given_up");

        await site.ExpectToolAsync(["files", "give-up", id, "--yes"], ExitCodes.Rejected, "Start one first");
        await site.ExpectToolAsync(["files", "put-back"], 1, id);
    }

    private async Task<(FileSite Site, string Id, string Path)> GivenUpAsync()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var path = OnlyObject;
        File.Delete(path);
        await site.RunAsync("files", "give-up", file.Id, "--yes");
        return (site, file.Id, path);
    }
}
