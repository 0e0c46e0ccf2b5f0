using System.IO.Compression;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Tests.Cli;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>Files that keep their length and change their content, in a store or in a backup.</summary>
public sealed class DamagedFileTests(ITestOutputHelper output) : FolderSites(output)
{
    [Theory]
    [InlineData("folder")]
    [InlineData("database")]
    public async Task Damage_before_the_first_backup_reaches_no_user_no_other_store_and_no_backup(string store)
    {
        var site = await NewSite(store).StartAsync();
        await site.MarkedAsync();
        var file = await site.SendAsync(300_000);
        if (store == "folder")
            await File.WriteAllBytesAsync(OnlyObject, new byte[300_000]);
        else
            await site.AskAsync("UPDATE ac_file_part SET data = zeroblob(length(data)) WHERE part = 0");
        await site.SendAsync(6);

        var failure = await Assert.ThrowsAsync<ChatRoomException>(() => site.DownloadAsync(file.Id));

        Assert.Contains("differs from what was uploaded", failure.Message, StringComparison.Ordinal);
        await site.WarnsAsync("check --contents");
        await site.ExpectToolAsync(["check", "--contents"], 1, $"{file.Id} in the store '{store}' is damaged");
        await site.ExpectToolAsync(["backup", site.Backups], 1, file.Id);
        await site.ExpectToolAsync(
            ["files", "move", "--to", store == "folder" ? "database" : "folder"],
            1,
            ": 1 file",
            file.Id
        );
        await site.ExpectToolAsync(
            ["files", "put-back", site.Backups],
            1,
            file.Id,
            "No backup that was searched has an intact copy"
        );
        using var export = new MemoryStream();
        await site.Node.Get<IUserData>().ExportAsync("ann", export);
        var files = new ZipArchive(export).Entries.Where(entry =>
            entry.FullName.StartsWith("files/", StringComparison.Ordinal)
        );
        Assert.Equal(
            [".lost 0", ".pdf 6"],
            files.Select(entry => $"{Path.GetExtension(entry.Name)} {entry.Length}").Order()
        );
    }

    [Fact]
    public async Task A_damaged_object_does_not_displace_its_backup_and_is_put_back()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var whole = await site.BackUpAsync();
        await File.WriteAllBytesAsync(OnlyObject, new byte[5]);

        await site.ExpectToolAsync(
            ["backup", site.Backups, "--keep", "1"],
            1,
            $"kept: {whole}",
            $"{file.Id} in the store 'folder' is damaged"
        );
        await site.ExpectToolAsync(["files", "put-back", site.Backups], 0, "put back: 1 file");

        await site.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task The_warning_ends_with_the_repair_also_on_a_node_without_another_store()
    {
        var site = NewSite("database", options => options.Folder = "");
        site.StoreInterval = TimeSpan.FromSeconds(1);
        await site.StartAsync();
        var file = await site.SendAsync(5);
        await site.BackUpAsync();
        await site.AskAsync("UPDATE ac_file_part SET data = zeroblob(5)");
        await Assert.ThrowsAsync<ChatRoomException>(() => site.DownloadAsync(file.Id));
        await site.WarnsAsync("check --contents");

        await site.RunAsync("files", "put-back", site.Backups);

        await TestCluster.UntilAsync(
            "the warning is gone",
            () => site.Node.Status.Findings,
            findings => !findings.Any(finding => finding.Text.Contains("check --contents", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task The_warning_stays_while_any_of_the_damaged_files_is_left()
    {
        var site = await NewSite("database").OpenAsync();
        var sent = new[] { await site.SendAsync(5), await site.SendAsync(6) }.Order().ToList();
        var (first, last) = (sent[0], sent[1]);
        await site.AskAsync("UPDATE ac_file_part SET data = zeroblob(length(data))");
        await Assert.ThrowsAsync<ChatRoomException>(() => site.DownloadAsync(first.Id));
        await Assert.ThrowsAsync<ChatRoomException>(() => site.DownloadAsync(last.Id));
        var contents = site.Files.Contents;

        await site.DeleteAsync(last.Seq);
        await contents.Lost.CheckAsync(contents, TimeProvider.System, default);
        Assert.NotNull(contents.Lost.Warning);

        await site.DeleteAsync(first.Seq);
        await contents.Lost.CheckAsync(contents, TimeProvider.System, default);
        Assert.Null(contents.Lost.Warning);
    }

    [Fact]
    public async Task An_export_reads_a_large_file_once_and_marks_it_if_it_turns_out_damaged()
    {
        const int Bytes = 17_000_000;
        var site = await NewSite().StartAsync();
        await site.SendAsync(Bytes);
        await File.WriteAllBytesAsync(OnlyObject, [.. FileSite.Content(Bytes)[..^100], .. new byte[100]]);
        using var export = new MemoryStream();

        await site.Node.Get<IUserData>().ExportAsync("ann", export);

        var zip = new ZipArchive(export);
        var files = zip.Entries.Where(entry => entry.FullName.StartsWith("files/", StringComparison.Ordinal)).ToList();
        Assert.Equal([".pdf", ".lost"], files.Select(entry => Path.GetExtension(entry.Name)));
        Assert.InRange(files[0].Length, 1, Bytes - 1);
        Assert.Equal(
            files[1].FullName,
            (string?)JsonNode.Parse(zip.GetEntry("messages.json")!.Open())!.AsArray()[^1]!["files"]![0]
        );
    }

    [Fact]
    public async Task The_former_copy_of_a_moved_file_stays_while_the_new_one_is_damaged()
    {
        var site = await NewSite("database").StartAsync();
        await site.MarkedAsync();
        var file = await site.SendAsync(300_000);
        await site.RunAsync("files", "move", "--to", "folder");
        await File.WriteAllBytesAsync(OnlyObject, new byte[300_000]);

        await site.TidyLaterAsync();

        Assert.Equal(2, await site.CountAsync("ac_file_part"));
        await site.WarnsAsync("check --contents");
        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 file");
        await site.ExpectAsync(file.Id, 300_000);
    }

    [Fact]
    public async Task A_damaged_copy_that_the_tool_of_0_3_0_has_made_is_neither_the_reference_nor_put_back()
    {
        var site = await NewSite("database").OpenAsync();
        var file = await site.SendAsync(5);
        await site.AskAsync(
            "CREATE TABLE saved AS SELECT * FROM ac_file_part; UPDATE ac_file_part SET data = zeroblob(5)"
        );
        await site.ExpectToolAsync(["backup", site.Backups], 1);
        File.Delete(Path.Combine(Directory.GetDirectories(site.Backups).Single(), "in-database.txt"));

        await site.ExpectToolAsync(["files", "put-back", site.Backups], 1, "put back: 0 files", file.Id);

        await site.AskAsync("UPDATE ac_file_part SET data = (SELECT data FROM saved)");
        await site.RunAsync("backup", site.Backups, "--keep", "1");
        Assert.Single(Directory.GetDirectories(site.Backups));
    }

    [Fact]
    public async Task The_hash_of_a_file_goes_with_it_also_if_an_older_node_has_deleted_it()
    {
        var site = await NewSite().StartAsync();
        var (deleted, ofOlderNode) = (await site.SendAsync(5), await site.SendAsync(6));
        await site.SendAsync(7, "bob");

        await site.DeleteAsync(deleted.Seq);
        await TestCluster.UntilAsync("its hash is gone", () => site.CountAsync("ac_file_hash"), count => count == 2);
        await site.AskAsync($"DELETE FROM ac_file WHERE id = '{ofOlderNode.Id}'");
        await site.Node.Get<IUserData>().EraseAsync("bob").WaitAsync(TestCluster.DefaultTimeout);

        Assert.Equal(0, await site.CountAsync("ac_file_hash"));
    }

    [Fact]
    public async Task A_missing_piece_of_a_file_in_the_database_is_found_and_put_back_from_the_backup_that_is_kept()
    {
        var site = await NewSite("database").OpenAsync();
        var file = await site.SendAsync(900_000);
        var whole = await site.BackUpAsync();
        await site.AskAsync("DELETE FROM ac_file_part WHERE part = 1");

        await site.ExpectToolAsync(["check"], 1, file.Id);
        for (var night = 0; night < 2; night++)
            await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 1, $"kept: {whole}", file.Id);
        Assert.Equal(2, Directory.GetDirectories(site.Backups).Length);
        await site.RunAsync("files", "put-back", site.Backups);
        await site.ExpectAsync(file.Id, 900_000);
    }

    [Fact]
    public async Task One_damaged_or_unreadable_file_of_a_backup_stops_only_itself_and_comes_from_an_older_one()
    {
        var site = await NewSite().OpenAsync();
        var (damaged, unreadable, sound) = (await site.SendAsync(5), await site.SendAsync(6), await site.SendAsync(7));
        await site.BackUpAsync();
        var backup = await site.BackUpAsync();
        await File.WriteAllBytesAsync(Path.Combine(backup, "files", damaged.Id), new byte[5]);
        await using var locked = File.Open(
            Path.Combine(backup, "files", unreadable.Id),
            FileMode.Open,
            FileAccess.Read,
            FileShare.None
        );
        var restored = NewSite(change: Elsewhere);

        await restored.ExpectToolAsync(["restore", backup], 1, "restored:", damaged.Id, unreadable.Id, "put-back");

        await restored.OpenAsync();
        await restored.ExpectAsync(sound.Id, 7);
        await restored.RunAsync("files", "put-back", site.Backups);
        await restored.ExpectAsync(damaged.Id, 5);
        await restored.ExpectAsync(unreadable.Id, 6);
    }

    [Fact]
    public async Task A_restore_needs_no_index_for_the_files_whose_hashes_the_database_has()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var backup = await site.BackUpAsync();
        File.Delete(Path.Combine(backup, "files.sha256"));
        var restored = NewSite(change: Elsewhere);

        await restored.RunAsync("restore", backup);

        await restored.OpenAsync();
        await restored.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task A_damaged_copy_in_a_newer_backup_does_not_displace_the_last_sound_one()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var sound = await site.BackUpAsync();
        await File.WriteAllBytesAsync(Path.Combine(await site.BackUpAsync(), "files", file.Id), new byte[5]);
        File.Delete(OnlyObject);

        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "2"], 1, $"kept: {sound}");
    }

    [Theory]
    [InlineData("folder")]
    [InlineData("database")]
    public async Task Verify_and_restore_exit_with_1_for_a_backup_that_lacks_a_damaged_file(string store)
    {
        var site = await NewSite(store).OpenAsync();
        await site.SendAsync(5);
        if (store == "folder")
            await File.WriteAllBytesAsync(OnlyObject, new byte[5]);
        else
            await site.AskAsync("UPDATE ac_file_part SET data = zeroblob(5)");
        await site.ExpectToolAsync(["backup", site.Backups], 1);
        var backup = Directory.GetDirectories(site.Backups).Single();

        var (code, said) = await ToolTests.RunAsync("verify", backup, "--json");

        Assert.Equal((1, 1), (code, (int?)JsonNode.Parse(said)!["missingFiles"]));
        await NewSite(store, Elsewhere).ExpectToolAsync(["restore", backup], 1, "put-back");
    }

    [Fact]
    public async Task A_lost_file_can_be_given_up_by_its_id_and_a_sound_one_cannot()
    {
        var site = await NewSite().StartAsync();
        var lost = await site.SendAsync(5);
        File.Delete(OnlyObject);
        var sound = await site.SendAsync(6);
        await site.ExpectToolAsync(["backup", site.Backups], 1, "files give-up");

        await site.ExpectToolAsync(["files", "give-up", lost.Id], ExitCodes.Rejected, "1 file", "--yes");
        await site.ExpectToolAsync(["files", "give-up", lost.Id, sound.Id, "--yes"], ExitCodes.Rejected, sound.Id);
        await site.ExpectToolAsync(["files", "give-up", "all", "--yes"], 0, "given up: 0 files");
        await using (File.Open(OnlyObject, FileMode.Open, FileAccess.Read, FileShare.None))
            await site.ExpectToolAsync(["files", "give-up", sound.Id, "--yes"], ExitCodes.Rejected, "cannot be read");
        await site.ExpectToolAsync(["files", "give-up", "typo", "--yes"], ExitCodes.Rejected, "typo");
        await site.ExpectToolAsync(
            ["files", "give-up", $" {lost.Id.ToUpperInvariant()}", "--yes"],
            0,
            "given up: 1 file"
        );

        await site.RunAsync("backup", site.Backups);
        await site.ExpectAsync(sound.Id, 6);
        using var export = new MemoryStream();
        await site.Node.Get<IUserData>().ExportAsync("ann", export);
        var zip = new ZipArchive(export);
        var paths = JsonNode
            .Parse(zip.GetEntry("messages.json")!.Open())!
            .AsArray()
            .SelectMany(item => item!["files"]?.AsArray() ?? []);
        Assert.Equal([".lost", ".pdf"], paths.Select(path => Path.GetExtension(zip.GetEntry($"{path}")!.Name)));
    }

    [Fact]
    public async Task Verify_names_each_damaged_file()
    {
        var site = await NewSite().OpenAsync();
        var (changed, missing, sound) = (await site.SendAsync(5), await site.SendAsync(6), await site.SendAsync(7));
        var backup = await site.BackUpAsync();
        await File.WriteAllBytesAsync(Path.Combine(backup, "files", changed.Id), new byte[5]);
        File.Delete(Path.Combine(backup, "files", missing.Id));

        var (code, said) = await ToolTests.RunAsync("verify", backup);

        Assert.Equal(1, code);
        Assert.All([changed.Id, missing.Id, "2 of its 3 files"], text =>
            Assert.Contains(text, said, StringComparison.Ordinal)
        );
        Assert.DoesNotContain(sound.Id, said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Verify_notices_a_change_to_any_file_of_a_backup()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        var backup = await site.BackUpAsync();

        foreach (var path in Directory.GetFiles(backup, "*", SearchOption.AllDirectories))
        {
            var sound = await File.ReadAllBytesAsync(path);
            await File.AppendAllTextAsync(path, "x");
            var (code, said) = await ToolTests.RunAsync("verify", backup);
            Assert.True(code == 1 && said.Contains(path, StringComparison.Ordinal), $"{path}: {said}");
            await File.WriteAllBytesAsync(path, sound);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Without_a_hash_damage_to_a_file_that_backups_have_only_inside_their_database_is_found_and_repaired(
        bool isMoved
    )
    {
        var site = await NewSite("database").OpenAsync();
        var file = await SendWithoutHashAsync(site);
        var whole = await site.BackUpAsync();
        if (isMoved)
            await site.RunAsync("files", "move", "--to", "folder");
        if (isMoved)
            await File.WriteAllBytesAsync(OnlyObject, new byte[5]);
        else
            await site.AskAsync("UPDATE ac_file_part SET data = zeroblob(5)");

        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 1, $"kept: {whole}", "is damaged");
        await site.ExpectToolAsync(
            ["files", "put-back", site.Backups, "--replace-changed", "all"],
            0,
            "put back: 1 file"
        );

        await site.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task Without_a_hash_damage_that_was_moved_into_the_database_is_still_found_and_repaired()
    {
        var site = await NewSite().OpenAsync();
        var file = await SendWithoutHashAsync(site);
        var whole = await site.BackUpAsync();
        await File.WriteAllBytesAsync(OnlyObject, new byte[5]);
        await site.RunAsync("files", "move", "--to", "database");

        await site.ExpectToolAsync(
            ["backup", site.Backups, "--keep", "1"],
            1,
            $"kept: {whole}",
            "in the store 'database' is damaged"
        );
        await site.RunAsync("files", "put-back", site.Backups, "--replace-changed", file.Id);

        await site.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task Without_a_hash_a_readable_file_that_differs_from_its_backup_is_replaced_only_on_request()
    {
        var site = await NewSite().OpenAsync();
        var file = await SendWithoutHashAsync(site);
        await File.WriteAllBytesAsync(OnlyObject, new byte[5]);
        await site.BackUpAsync();
        await File.WriteAllBytesAsync(OnlyObject, FileSite.Content(5));

        await site.ExpectToolAsync(["files", "put-back", site.Backups], 1, $"--replace-changed {file.Id}");
        await site.ExpectToolAsync(
            ["files", "put-back", site.Backups, "--replace-changed", new string('0', 32)],
            1,
            "put back: 0"
        );

        await site.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task Without_a_hash_the_oldest_backup_counts_and_stays_as_long_as_one_that_disagrees()
    {
        var site = await NewSite().OpenAsync();
        var file = await SendWithoutHashAsync(site);
        var sound = await DisagreeAsync(site);

        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "2"], 1, $"kept: {sound}");
        await site.RunAsync("files", "put-back", site.Backups, "--replace-changed", file.Id);
        await site.ExpectAsync(file.Id, 5);
        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "3"], 0, $"kept: {sound}");
        await site.RunAsync("backup", site.Backups, "--keep", "3");

        Assert.Equal(3, Directory.GetDirectories(site.Backups).Length);
    }

    [Fact]
    public async Task Without_a_hash_a_damaged_copy_in_a_backup_of_0_3_0_does_not_displace_the_sound_one()
    {
        var site = await NewSite("database").OpenAsync();
        var file = await SendWithoutHashAsync(site);
        var sound = await site.BackUpAsync();
        await site.AskAsync("UPDATE ac_file_part SET data = zeroblob(5)");
        await site.ExpectToolAsync(["backup", site.Backups], 1);
        File.Delete(Path.Combine(Directory.GetDirectories(site.Backups).Max()!, "in-database.txt"));

        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 1, $"kept: {sound}");
    }

    [Fact]
    public async Task No_backup_is_kept_for_a_disagreement_about_a_file_that_was_erased()
    {
        var site = await NewSite().StartAsync();
        await SendWithoutHashAsync(site);
        var sound = await DisagreeAsync(site);
        await site.Node.Get<IUserData>().EraseAsync("ann").WaitAsync(TestCluster.DefaultTimeout);

        await site.RunAsync("backup", site.Backups, "--keep", "2");

        Assert.False(Directory.Exists(sound));
    }

    /// <summary>As a node of 0.3.0 stores it.</summary>
    private static async Task<(string Id, long Seq)> SendWithoutHashAsync(FileSite site)
    {
        var file = await site.SendAsync(5);
        await site.AskAsync("DELETE FROM ac_file_hash");
        return file;
    }

    /// <summary>Makes a sound backup, which it returns, and then one with a damaged copy.</summary>
    private async Task<string> DisagreeAsync(FileSite site)
    {
        var sound = await site.BackUpAsync();
        await File.WriteAllBytesAsync(OnlyObject, new byte[5]);
        await site.RunAsync("backup", $"{site.Backups}2");
        var damaged = Directory.GetDirectories($"{site.Backups}2").Single();
        Directory.Move(damaged, Path.Combine(site.Backups, Path.GetFileName(damaged)));
        return sound;
    }
}
