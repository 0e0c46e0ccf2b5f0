using ActorCluster.Common;
using ActorCluster.Files;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>The tool is given an old copy of the nodes' folder, which has the same marker.</summary>
public sealed class OldCopyTests(ITestOutputHelper output) : FolderSites(output)
{
    private FileStoreOptions _options = null!;

    private string OldCopy => $"{Share} copy";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task No_repair_changes_anything_unless_the_operator_confirms_the_store(bool hasRecordedPlace)
    {
        var site = await OpenAndCopyAsync();
        var file = await site.SendAsync(5);
        var backup = await site.BackUpAsync();
        await site.StopAsync();
        if (!hasRecordedPlace)
            await site.AskAsync("DELETE FROM ac_file_marker WHERE store = 'folder place'"); // As with nodes of 0.3.0.
        _options.Folder = OldCopy;

        foreach (
            var words in (string[][])
                [
                    ["give-up", file.Id, "--yes"],
                    ["put-back", backup],
                    ["prune", "--yes", "--despite-lost-files"],
                ]
        )
            await site.ExpectToolAsync(["files", .. words], ExitCodes.Rejected, "old copy", "--same-store");
        foreach (
            var words in (string[][])
                [
                    ["check"],
                    ["backup", site.Backups],
                ]
        )
            await site.ExpectToolAsync(words, 1, "old copy");

        Assert.Empty(ObjectsIn(OldCopy));
        await site.ExpectToolAsync(["files", "give-up", file.Id, "--yes", "--same-store"], 0, "given up: 1 file");
    }

    [Theory]
    [InlineData("restore")]
    [InlineData("dump")]
    public async Task After_an_adoption_of_the_copy_nodes_warn_and_delete_nothing_until_their_store_is_adopted(
        string way
    )
    {
        var former = await OpenAndCopyAsync(withNode: true);
        var (kept, deleted) = (await former.SendAsync(5), await former.SendAsync(6));
        var backup = await former.BackUpAsync();
        await former.StopAsync();
        var heir = NewSite(change: given => (_options = given).Folder = OldCopy);
        if (way == "dump")
            await former.AskAsync($"VACUUM INTO '{heir.Database}'");

        await heir.ExpectToolAsync(
            way == "dump" ? ["files", "adopt", "--yes"] : ["restore", backup, "--adopt"],
            0,
            Share,
            "copy"
        );

        _options.Folder = Share;
        await heir.StartAsync();
        await heir.WarnsAsync("has no record of that");
        await heir.DeleteAsync(deleted.Seq);
        await Record.ExceptionAsync(heir.TidyLaterAsync);
        Assert.Equal(2, Objects.Length);

        await heir.RunAsync("files", "adopt", "--yes");
        await heir.RunAsync("files", "put-back");
        await heir.TidyLaterAsync();
        await heir.ExpectAsync(kept.Id, 5);
        Assert.Single(Objects);
        await former.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, "has adopted");
    }

    [Fact]
    public async Task After_a_restore_into_another_folder_the_former_one_is_the_old_copy()
    {
        var site = await OpenAndCopyAsync();
        await site.SendAsync(5);
        var restored = NewSite(change: given => Elsewhere(_options = given));

        await restored.RunAsync("restore", await site.BackUpAsync());

        Assert.DoesNotContain("old copy", await restored.RunAsync("files", "put-back"), StringComparison.Ordinal);
        _options.Folder = Share;
        await restored.ExpectToolAsync(["files"], 0, "old copy");
    }

    [Theory]
    [InlineData("restore")]
    [InlineData("forget")]
    public async Task The_place_of_a_store_outlasts_a_restore_without_files_and_its_being_forgotten(string way)
    {
        var site = await OpenAndCopyAsync();
        var file = await site.SendAsync(5);
        await site.RunAsync("backup", site.Backups, "--without-files");
        await site.StopAsync();
        _options.Folder = OldCopy;
        var other = way == "forget" ? site : NewSite(change: given => given.Folder = OldCopy);
        var backup = Directory.GetDirectories(site.Backups).Single();

        await other.RunAsync(way == "forget" ? ["files", "forget", "folder", "--yes"] : ["restore", backup]);

        await other.ExpectToolAsync(["files", "give-up", file.Id, "--yes"], ExitCodes.Rejected, Share, "--same-store");
    }

    [Fact]
    public async Task An_adopted_store_that_is_not_mounted_is_not_taken_for_a_copy()
    {
        var site = await OpenAndCopyAsync();
        await site.SendAsync(5);
        await site.RunAsync("files", "adopt", "--yes");
        Directory.Move(Share, $"{Share} away");
        Directory.CreateDirectory(Share);

        await site.ExpectToolAsync(["files", "prune"], ExitCodes.Rejected, "not mounted");
    }

    [Fact]
    public async Task A_store_that_is_marked_after_an_adoption_needs_no_note_of_it()
    {
        var site = await OpenAndCopyAsync();
        await site.RunAsync("files", "adopt", "--yes");
        Elsewhere(_options);
        await site.RestartAsync();

        await site.SendAsync(5);

        Assert.Single(ObjectsIn(_options.Folder));
    }

    private async Task<FileSite> OpenAndCopyAsync(bool withNode = false)
    {
        var site = NewSite(change: given => _options = given);
        await (withNode ? site.StartAsync() : site.OpenAsync());
        await site.MarkedAsync();
        var marker = Directory.GetFiles(Path.Combine(Share, "ma")).Single();
        File.Copy(
            marker,
            Path.Combine(Directory.CreateDirectory(Path.Combine(OldCopy, "ma")).FullName, Path.GetFileName(marker))
        );
        return site;
    }
}
