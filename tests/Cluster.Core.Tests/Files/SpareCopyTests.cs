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
        var (site, id) = await MovedToFolderAsync(bytes, withNode: true);
        if (isLost)
            File.Delete(OnlyObject);
        else
            await File.WriteAllBytesAsync(OnlyObject, new byte[bytes]);
        using var export = new MemoryStream();

        await site.Node.Get<IUserData>().ExportAsync("ann", export);
        await site.ExpectToolAsync(["backup", site.Backups], 0, id, "put-back");

        using var exported = new MemoryStream();
        using (var zip = new ZipArchive(export))
            await zip
                .Entries.Single(entry => entry.FullName.Contains(id, StringComparison.Ordinal))
                .Open()
                .CopyToAsync(exported);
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

        await restored.OpenAsync();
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
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        await site.StopAsync();
        await site.RunAsync("files", "forget", "folder", "--yes");
        await site.ExpectToolAsync(["backup", site.Backups], 1);
        var restored = NewSite();

        await restored.ExpectToolAsync(
            ["restore", Directory.GetDirectories(site.Backups)[0], "--adopt"],
            1,
            "Nodes can start",
            "No node"
        );

        await restored.OpenAsync();
        await restored.RunAsync("files", "put-back");
        await restored.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task A_store_that_is_away_does_not_stop_the_repair_of_a_file_in_another()
    {
        FileStoreOptions options = null!;
        var site = await NewSite("database", given => options = given).OpenAsync();
        var inDatabase = await site.SendAsync(5);
        options.Store = "folder";
        await site.RestartAsync();
        await site.SendAsync(6);
        await site.BackUpAsync();
        await site.AskAsync("DELETE FROM ac_file_part");
        Directory.Move(Share, $"{Share} away");
        await site.ExpectToolAsync(
            ["files", "put-back", site.Backups],
            1,
            "put back: 0 files",
            inDatabase.Id,
            "'folder'"
        );
        options.Store = "database";

        await site.ExpectToolAsync(["files", "put-back", site.Backups], 1, "put back: 1 file", "'folder'");

        await site.ExpectAsync(inDatabase.Id, 5);
    }

    [Fact]
    public async Task A_copy_of_the_database_returns_to_its_own_former_copy()
    {
        var (site, id) = await MovedToFolderAsync();
        var copy = NewSite();
        await site.AskAsync($"VACUUM INTO '{copy.Database}'");
        copy.Secret = "the secret of the copy";
        await copy.OpenAsync();
        File.Delete(OnlyObject);

        await copy.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 file");

        Assert.Empty(Objects);
        await copy.TidyLaterAsync();
        await copy.RunAsync("check", "--contents");
        await copy.ExpectAsync(id, 5);
    }

    [Fact]
    public async Task A_file_is_not_given_up_while_an_older_copy_than_its_last_one_is_sound()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var oldest = OnlyObject;
        await site.RunAsync("files", "move", "--to", "database");
        await site.RunAsync("files", "move", "--to", "folder");
        var newer = Objects.Single(path => path != oldest);
        await site.RunAsync("files", "move", "--to", "database");
        await File.WriteAllBytesAsync(newer, new byte[5]);
        await site.AskAsync("DELETE FROM ac_file_part");

        await site.ExpectToolAsync(["files", "give-up", file.Id, "--yes"], ExitCodes.Rejected, "put-back");

        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 file");
    }

    [Fact]
    public async Task A_file_is_not_given_up_while_an_unknown_object_has_it_and_returns_from_one_that_was_unreadable()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var unknown = OnlyObject;
        await site.RunAsync("files", "forget", "folder", "--yes");
        await site.SendAsync(6); // The node marks the store again.

        await site.ExpectToolAsync(["files", "give-up", "all", "--yes"], ExitCodes.Rejected, file.Id, "put-back");
        using (File.OpenHandle(unknown, share: FileShare.None))
        {
            await site.ExpectToolAsync(["files", "put-back"], 1, Path.GetFileName(unknown));
            await site.ExpectToolAsync(["files", "give-up", "all", "--yes"], 0, "given up: 1 file");
        }

        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 file");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_file_without_a_hash_returns_from_the_unknown_object_that_the_operator_names(bool isGivenUp)
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var key = Path.GetFileName(OnlyObject);
        await site.SendAsync(6);
        var longer = Objects.Select(Path.GetFileName).Single(other => other != key);
        await site.AskAsync($"DELETE FROM ac_file_hash WHERE file = '{file.Id}'");
        await site.RunAsync("files", "forget", "folder", "--yes");
        await site.SendAsync(7); // The node marks the store again.

        if (isGivenUp)
            await site.RunAsync("files", "give-up", file.Id, "--yes");

        await site.ExpectToolAsync(
            ["files", "put-back", "--take", $"{file.Id}={longer}"],
            1,
            $"--take {file.Id}={key}"
        );
        await site.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, file.Id);
        await site.ExpectToolAsync(["files", "put-back", "--take", "typo"], ExitCodes.Rejected, "ID=KEY");
        await site.ExpectToolAsync(
            ["files", "put-back", "--take", $" {file.Id.ToUpperInvariant()} = {key}"],
            0,
            "put back: 1 file"
        );
        await site.ExpectAsync(file.Id, 5);
        await site.ExpectToolAsync(["files", "put-back", "--take", $"{file.Id}={key}"], 1, "is not lost");
    }

    [Fact]
    public async Task Put_back_names_a_store_that_it_has_not_searched()
    {
        FileStoreOptions options = null!;
        var site = await NewSite("database", given => options = given).OpenAsync();
        var file = await site.SendAsync(5);
        await site.StopAsync();
        await site.AskAsync("DELETE FROM ac_file_part");
        Directory.Move(Share, $"{Share} away");
        Directory.CreateDirectory(Share);
        await site.ExpectToolAsync(["files", "put-back"], 1, "not mounted");
        options.Folder = "";

        await site.ExpectToolAsync(["files", "put-back"], 1, "'folder' is not configured", "files forget folder");
    }

    [Fact]
    public async Task A_file_that_a_restore_lacked_returns_from_the_original_store_also_after_it_was_given_up()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var backup = await site.BackUpAsync();
        File.Delete(Path.Combine(backup, "files", file.Id));
        FileStoreOptions options = null!;
        var restored = NewSite(change: given => Elsewhere(options = given));
        await restored.ExpectToolAsync(["restore", backup], 1, file.Id);

        await restored.ExpectToolAsync(["files", "put-back"], 1, "before the restore");
        await restored.RunAsync("files", "give-up", file.Id, "--yes");

        var copy = Path.Combine(options.Folder, Path.GetRelativePath(Share, OnlyObject));
        Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
        File.Copy(OnlyObject, copy);
        await restored.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 file");
    }

    [Fact]
    public async Task An_unknown_object_is_not_pruned_while_it_is_the_sound_copy_of_a_damaged_file()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var current = OnlyObject;
        var unknown = Path.Combine(Directory.CreateDirectory(Path.Combine(Share, "00")).FullName, new string('0', 32));
        File.Copy(current, unknown);
        await File.WriteAllBytesAsync(current, new byte[5]);

        await site.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, file.Id, "put-back");
        using (File.OpenHandle(unknown, share: FileShare.None))
            await site.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, file.Id);

        await site.RunAsync("files", "put-back");
        await site.ExpectToolAsync(["files", "prune", "--yes"], 0, "pruned: 1 file");
        await site.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task A_snapshot_from_any_moment_of_a_repair_finds_the_copy_that_was_finished_later()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        await site.BackUpAsync();
        File.Delete(OnlyObject);
        List<FileSite> snapshots = [];
        await Task.Run(() =>
        {
            FaultPoints.Inject(TakeSnapshot);
            return site.RunAsync("files", "put-back", site.Backups);
        });

        Assert.True(snapshots.Count >= 2, $"{snapshots.Count} commits");
        foreach (var snapshot in snapshots)
            await snapshot.ExpectToolAsync(["files", "give-up", file.Id, "--yes"], ExitCodes.Rejected, "intact");

        Exception? TakeSnapshot(FaultPoint point)
        {
            if (point.Action != FaultPoints.Sql || !point.Subject.StartsWith("after", StringComparison.Ordinal))
                return null;
            snapshots.Add(NewSite());
            site.AskAsync($"VACUUM INTO '{snapshots[^1].Database}'").GetAwaiter().GetResult();
            return null;
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_copy_that_the_database_takes_for_unfinished_stays_until_the_file_is_sound(bool hasHash)
    {
        var (site, id) = await MovedToFolderAsync(withNode: true);
        await site.AskAsync("UPDATE ac_file_object SET state = 'pending'; DELETE FROM ac_file_part");
        if (!hasHash)
            await site.AskAsync("DELETE FROM ac_file_hash");

        await site.TidyLaterAsync();

        await site.ExpectAsync(id, 5);
        await site.WarnsAsync("put-back");
        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 file", "warnings");
        await site.TidyLaterAsync();
        Assert.Equal((0, 1), (Objects.Length, await site.CountAsync("ac_file_part")));
    }

    [Fact]
    public async Task A_copy_that_is_really_unfinished_is_not_put_back_and_goes_with_its_file()
    {
        var (site, id) = await MovedToFolderAsync();
        await site.AskAsync(
            "UPDATE ac_file_object SET state = 'pending'; DELETE FROM ac_file_part; DELETE FROM ac_file_hash"
        );
        await File.WriteAllBytesAsync(OnlyObject, FileSite.Content(5)[..4]);

        await site.ExpectToolAsync(["files", "put-back"], 1, "put back: 0 files");
        await site.RunAsync("files", "give-up", id, "--yes");

        await site.TidyLaterAsync();
        Assert.Empty(Objects);
    }

    [Theory]
    [InlineData(5)]
    [InlineData(4)]
    public async Task A_move_back_does_not_replace_the_sound_copy_in_the_database_by_a_bad_one(int bytesLeft)
    {
        var (site, id) = await MovedToFolderAsync();
        await File.WriteAllBytesAsync(OnlyObject, new byte[bytesLeft]);

        await site.ExpectToolAsync(["files", "move", "--to", "database"], 1, id);

        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 file");
        await site.ExpectAsync(id, 5);
    }

    [Fact]
    public async Task The_clean_up_leaves_a_former_copy_that_has_become_the_content_since_it_was_listed()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        await site.RunAsync("files", "move", "--to", "database");

        await Task.Run(() =>
        {
            FaultPoints.Inject(Revive);
            return site.TidyLaterAsync();
        });

        Assert.Equal((1, 0), (Objects.Length, await site.CountAsync("ac_file_part")));
        await site.ExpectAsync(file.Id, 5);

        // As forget does.
        Exception? Revive(FaultPoint point)
        {
            if (point.Subject.Contains("f.id = @id", StringComparison.Ordinal))
                site.AskAsync("UPDATE ac_file_object SET state = 'current'; DELETE FROM ac_file_part")
                    .GetAwaiter()
                    .GetResult();
            return null;
        }
    }

    private async Task<(FileSite Site, string Id)> MovedToFolderAsync(int bytes = 5, bool withNode = false)
    {
        var site = NewSite("database");
        await (withNode ? site.StartAsync() : site.OpenAsync());
        await site.MarkedAsync();
        var file = await site.SendAsync(bytes);
        await site.RunAsync("files", "move", "--to", "folder");
        return (site, file.Id);
    }
}
