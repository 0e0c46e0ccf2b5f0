using System.IO.Compression;
using ActorCluster.Common;
using ActorCluster.Files;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>A file whose content is lost or damaged, while a store has another copy of it.</summary>
public sealed class SpareCopyTests(ITestOutputHelper output) : FolderSites(output)
{
    [Theory]
    [InlineData(true, 5)]
    [InlineData(false, 5)]
    [InlineData(false, 17 << 20)]
    public async Task An_export_and_a_backup_take_the_copy_from_before_a_move(bool isLost, int bytes)
    {
        var (site, id) = await MovedToFolderAsync(bytes);
        if (isLost) File.Delete(OnlyObject);
        else await File.WriteAllBytesAsync(OnlyObject, new byte[bytes]);
        using var export = new MemoryStream();

        await site.Node.Get<IUserData>().ExportAsync("ann", export);
        await site.ExpectToolAsync(["backup", site.Backups], 0, id, "put-back");

        using var exported = new MemoryStream();
        using (var zip = new ZipArchive(export))
            await zip.Entries.Single(entry => entry.FullName.Contains(id, StringComparison.Ordinal)).Open().CopyToAsync(exported);
        Assert.Equal(FileSite.Content(bytes), exported.ToArray());
        var copy = Path.Combine(Directory.GetDirectories(site.Backups).Single(), "files", id);
        Assert.Equal(FileSite.Content(bytes), await File.ReadAllBytesAsync(copy));
    }

    [Theory]
    [InlineData("folder")]
    [InlineData("database")]
    public async Task A_restore_takes_the_former_copy_in_the_database_if_the_backup_has_lost_the_other(string store)
    {
        var (site, id) = await MovedToFolderAsync();
        var backup = await site.BackUpAsync();
        File.Delete(Path.Combine(backup, "files", id));
        var restored = NewSite(store, Elsewhere);

        await restored.RunAsync("restore", backup);

        await restored.StartAsync();
        await restored.TidyLaterAsync();
        await restored.ExpectAsync(id, 5);
        await restored.RunAsync("check", "--contents");
    }

    [Fact]
    public async Task Without_a_hash_a_restore_compares_the_former_copy_with_the_list_of_its_backup()
    {
        var (site, id) = await MovedToFolderAsync();
        await site.AskAsync("DELETE FROM ac_file_hash; UPDATE ac_file_part SET data = zeroblob(5)");
        var backup = await site.BackUpAsync();
        File.Delete(Path.Combine(backup, "files", id));

        await NewSite(change: Elsewhere).ExpectToolAsync(["restore", backup], 1, id);
    }

    [Fact]
    public async Task An_adopting_restore_ends_although_a_file_is_only_in_a_store_that_takes_no_writes_yet()
    {
        var site = await NewSite().StartAsync();
        var file = await site.SendAsync(5);
        await site.Node.StopAsync();
        await site.RunAsync("files", "forget", "folder", "--yes");
        await site.ExpectToolAsync(["backup", site.Backups], 1);
        var restored = NewSite();

        await restored.ExpectToolAsync(["restore", Directory.GetDirectories(site.Backups)[0], "--adopt"], 1, "Nodes can start", "No node");

        await restored.StartAsync();
        await restored.MarkedAsync();
        await restored.RunAsync("files", "put-back");
        await restored.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task A_store_that_is_away_does_not_stop_the_repair_of_a_file_in_another()
    {
        FileStoreOptions options = null!;
        var site = await NewSite("database", given => options = given).StartAsync();
        var inDatabase = await site.SendAsync(5);
        options.Store = "folder";
        await site.RestartAsync();
        await site.SendAsync(6);
        await site.BackUpAsync();
        await site.AskAsync("DELETE FROM ac_file_part");
        Directory.Move(Share, $"{Share} away");
        await site.ExpectToolAsync(["files", "put-back", site.Backups], 1, "put back: 0 files", inDatabase.Id, "'folder'");
        options.Store = "database";

        await site.ExpectToolAsync(["files", "put-back", site.Backups], 1, "put back: 1 files", "'folder'");

        await site.ExpectAsync(inDatabase.Id, 5);
    }

    [Fact]
    public async Task A_copy_of_the_database_returns_to_its_own_former_copy()
    {
        var (site, id) = await MovedToFolderAsync();
        var copy = NewSite();
        await site.AskAsync($"VACUUM INTO '{copy.Database}'");
        copy.Secret = "the secret of the copy";
        await copy.StartAsync();
        File.Delete(OnlyObject);

        await copy.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 files");

        Assert.Empty(Objects);
        await copy.TidyLaterAsync();
        await copy.RunAsync("check", "--contents");
        await copy.ExpectAsync(id, 5);
    }

    [Fact]
    public async Task A_file_is_not_given_up_while_an_older_copy_than_its_last_one_is_sound()
    {
        var site = await NewSite().StartAsync();
        var file = await site.SendAsync(5);
        var oldest = OnlyObject;
        await site.RunAsync("files", "move", "--to", "database");
        await site.RunAsync("files", "move", "--to", "folder");
        var newer = Objects.Single(path => path != oldest);
        await site.RunAsync("files", "move", "--to", "database");
        await File.WriteAllBytesAsync(newer, new byte[5]);
        await site.AskAsync("DELETE FROM ac_file_part");

        await site.ExpectToolAsync(["files", "give-up", file.Id, "--yes"], ExitCodes.Refused, "put-back");

        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 files");
    }

    [Fact]
    public async Task A_file_is_not_given_up_while_an_unknown_object_has_it_or_cannot_be_read()
    {
        var site = await NewSite().StartAsync();
        var file = await site.SendAsync(5);
        var unknown = OnlyObject;
        await site.RunAsync("files", "forget", "folder", "--yes");
        await site.SendAsync(6); // The node marks the store again.

        await site.ExpectToolAsync(["files", "give-up", "all", "--yes"], ExitCodes.Refused, file.Id, "put-back");
        using (File.OpenHandle(unknown, share: FileShare.None))
        {
            await site.ExpectToolAsync(["files", "give-up", "all", "--yes"], ExitCodes.Refused, Path.GetFileName(unknown));
            await site.ExpectToolAsync(["files", "put-back"], 1, Path.GetFileName(unknown));
        }

        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 files");
    }

    [Fact]
    public async Task An_unknown_object_is_not_pruned_while_it_is_the_sound_copy_of_a_damaged_file()
    {
        var site = await NewSite().StartAsync();
        var file = await site.SendAsync(5);
        var current = OnlyObject;
        var unknown = Path.Combine(Directory.CreateDirectory(Path.Combine(Share, "00")).FullName, new string('0', 32));
        File.Copy(current, unknown);
        await File.WriteAllBytesAsync(current, new byte[5]);

        await site.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Refused, file.Id, "put-back");
        using (File.OpenHandle(unknown, share: FileShare.None))
            await site.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Refused, file.Id);

        await site.RunAsync("files", "put-back");
        await site.ExpectToolAsync(["files", "prune", "--yes"], 0, "pruned: 1 files");
        await site.ExpectAsync(file.Id, 5);
    }

    private async Task<(FileSite Site, string Id)> MovedToFolderAsync(int bytes = 5)
    {
        var site = await NewSite("database").StartAsync();
        await site.MarkedAsync();
        var file = await site.SendAsync(bytes);
        await site.RunAsync("files", "move", "--to", "folder");
        return (site, file.Id);
    }
}
