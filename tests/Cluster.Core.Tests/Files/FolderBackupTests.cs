using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Storage;
using ActorCluster.Tests.Cli;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>Backups and restores of a cluster that keeps files in a folder.</summary>
public sealed class FolderBackupTests(ITestOutputHelper output) : FolderSites(output)
{
    [Fact]
    public async Task A_restore_adopts_only_the_backups_own_store_and_goes_on_only_where_it_has_written()
    {
        var site = await NewSite().OpenAsync();
        var files = (await site.SendAsync(5), await site.SendAsync(6));
        var backup = await site.BackUpAsync();
        var restored = NewSite(change: Elsewhere);

        await restored.ExpectToolAsync(["restore", backup, "--adopt"], 1, "without --adopt");
        await Task.Run(() =>
        {
            var objects = 0;
            FaultPoints.Inject(point =>
                point is { Action: "store", Subject.Length: 32 } && ++objects > 1
                    ? new IOException("It is full.")
                    : null
            );
            return restored.ExpectToolAsync(["restore", backup], 1, "It is full", "1 of 2 files");
        });
        foreach (var other in (string[])[$"Folder={Directory.CreateDirectory($"{Share} third")}", "Store=database"])
        {
            var (code, said) = await ToolTests.RunAsync(
                "restore",
                backup,
                "--store",
                restored.StoreOption,
                "--files",
                "Store=folder",
                "--files",
                $"Folder={Share}",
                "--files",
                other
            );
            Assert.True(
                code == ExitCodes.Rejected && said.Contains("Give the same --files", StringComparison.Ordinal),
                said
            );
        }

        await restored.RunAsync("restore", backup);
        await restored.OpenAsync();
        await restored.ExpectAsync(files.Item1.Id, 5);
        await restored.ExpectAsync(files.Item2.Id, 6);
    }

    [Fact]
    public async Task A_database_that_was_restored_to_the_same_path_prunes_none_of_the_originals_backups()
    {
        var site = await NewSite(store: "database").OpenAsync();
        await site.SendAsync(5);
        var restored = await site.BackUpAsync();
        await site.SendAsync(6);
        var newer = await site.BackUpAsync();
        await site.StopAsync();
        var elsewhere = $"sqlite:{Path.Combine(Path.GetDirectoryName(Share)!, "cluster.db")}";
        foreach (var backup in (string[])[restored, newer]) // As if the original had had that path on another machine.
            (Backup.Open(backup).Manifest with { Origin = StoreLocation.RealPathOf(elsewhere[7..]) }).Write(backup);
        await ToolTests.JsonAsync("restore", restored, "--store", elsewhere);

        await ToolTests.JsonAsync("backup", site.Backups, "--keep", "1", "--store", elsewhere);
        var last = await ToolTests.JsonAsync("backup", site.Backups, "--keep", "1", "--store", elsewhere);

        Assert.Equal([restored, newer, (string)last["backup"]!], Directory.GetDirectories(site.Backups).Order());
        Assert.Contains("2 backups", $"{last["notes"]}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_remnant_of_a_killed_backup_goes_before_the_next_one_but_a_running_one_is_left_alone()
    {
        var site = await NewSite().OpenAsync();
        await Task.Run(() =>
        {
            var isKilled = false;
            FaultPoints.Inject(point =>
                (isKilled |= point.Subject.EndsWith("manifest.json", StringComparison.Ordinal))
                    ? new IOException("The process has ended.")
                    : null
            );
            return site.ToolAsync("backup", site.Backups);
        });
        var remnant = Assert.Single(Directory.GetDirectories(site.Backups));
        var isCopied = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var mayGoOn = new TaskCompletionSource();
        var running = Task.Run(() =>
        {
            FaultPoints.Inject(point =>
            {
                if (point is { Action: "create" } && point.Subject.EndsWith("manifest.json", StringComparison.Ordinal))
                    _ = isCopied.TrySetResult() && mayGoOn.Task.Wait(TestCluster.DefaultTimeout);
                return null;
            });
            return site.RunAsync("backup", site.Backups);
        });
        await isCopied.Task.WaitAsync(TestCluster.DefaultTimeout);
        var isRemnantLeft = Directory.Exists(remnant);

        await site.BackUpAsync();
        mayGoOn.SetResult();
        await running;

        Assert.False(isRemnantLeft);
        Assert.Equal(2, Directory.GetDirectories(site.Backups, "*Z").Length);
    }

    [Fact]
    public async Task The_tool_says_which_files_a_backup_or_a_restore_leaves_where_they_are()
    {
        var site = await NewSite(store: "database").OpenAsync();
        await site.SendAsync(5);
        await NewSite(change: Elsewhere)
            .ExpectToolAsync(["restore", await site.BackUpAsync()], 0, "files move --to folder");
        await site.RunAsync("files", "move", "--to", "folder");

        await site.ExpectToolAsync(
            ["backup", site.Backups, "--without-files"],
            0,
            "files outside the database: left out"
        );
    }

    [Fact]
    public async Task A_store_in_use_is_also_rejected_for_a_backup_from_before_its_first_file()
    {
        var site = await NewSite().StartAsync();
        var backup = await site.BackUpAsync();
        await site.SendAsync(5, "bob");
        var restored = NewSite();

        await restored.ExpectToolAsync(["restore", backup], ExitCodes.Rejected, "already has files");
        await restored.RunAsync("restore", backup, "--adopt");

        await restored.StartAsync();
        var unknown = await Assert.ThrowsAsync<UnknownUserException>(() =>
            restored.Node.Get<IUserData>().EraseAsync("bob")
        );
        Assert.Contains("files prune", unknown.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_that_a_restore_into_another_kind_of_store_has_skipped_is_put_back()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        await site.BackUpAsync();
        var backup = await site.BackUpAsync();
        File.Delete(Path.Combine(backup, "files", file.Id));
        var restored = NewSite(store: "database", change: options => options.Folder = "");
        await restored.ExpectToolAsync(["restore", backup], 1, file.Id);

        await restored.ExpectToolAsync(["files", "--json"], 0, "\"files\":1,", "\"lost\":1");
        await restored.ExpectToolAsync(
            ["check"],
            1,
            $"Neither the database nor another store has the content of the file {file.Id}"
        );
        await restored.RunAsync("files", "put-back", site.Backups);

        await restored.OpenAsync();
        await restored.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task Nothing_is_pruned_while_a_file_is_lost_and_a_backup_that_cannot_be_read_is_named()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        var damaged = await site.BackUpAsync();
        await File.WriteAllTextAsync(Path.Combine(damaged, "manifest.json"), "{");
        await site.ExpectToolAsync(["backup", site.Backups], 0, "neither used nor pruned", damaged);
        await site.AskAsync($"UPDATE ac_file_object SET id = '{new string('0', 32)}'"); // As after a restore from before a move.

        await site.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, "--despite-lost-files");
        Assert.True(File.Exists(OnlyObject));
        await site.ExpectToolAsync(["files", "prune", "--yes", "--despite-lost-files"], 0, "pruned: 1");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Restored_files_belong_to_the_cluster_that_starts_on_them_whatever_its_secret(bool adopts)
    {
        var site = await NewSite().StartAsync();
        await site.SendAsync(5);
        var backup = await site.BackUpAsync();
        var restored = NewSite(change: adopts ? null : Elsewhere);
        await restored.RunAsync(adopts ? ["restore", backup, "--adopt"] : ["restore", backup]);
        restored.Secret = "a secret that was rotated since";

        await restored.StartAsync();

        Assert.Equal(
            "",
            (await restored.Node.Get<IUserData>().EraseAsync("ann").WaitAsync(TestCluster.DefaultTimeout)).Remains
        );
    }

    [Fact]
    public async Task A_remnant_that_cannot_be_deleted_is_named_and_stops_no_backup()
    {
        var site = await NewSite().OpenAsync();
        var remnant = Directory
            .CreateDirectory(Path.Combine(site.Backups, "2001-01-01T000000.000Z.unfinished"))
            .FullName;

        FaultPoints.Inject(point =>
            point == new FaultPoint("delete", remnant) ? new UnauthorizedAccessException("Denied.") : null
        );

        await site.ExpectToolAsync(["backup", site.Backups], 0, "made:", $"{remnant} is not a complete backup");
    }

    [Fact]
    public async Task A_backup_of_a_clock_that_was_far_ahead_is_named_and_displaces_none()
    {
        var site = await NewSite().OpenAsync();
        var ahead = await new NewBackup(site.Address, new BackupDirectory(site.Backups)).MakeAsync(
            DateTimeOffset.UtcNow.AddYears(9),
            default
        );
        await site.RunAsync("backup", site.Backups);

        await site.ExpectToolAsync(
            ["backup", site.Backups, "--keep", "2"],
            0,
            $"{ahead.Folder} is dated in the future"
        );

        Assert.Equal(3, Directory.GetDirectories(site.Backups).Length);
    }

    [Fact]
    public async Task A_backup_that_fails_half_way_exits_with_1_and_a_lost_marker_is_not_only_a_reason_to_forget_the_store()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        File.Delete(OnlyObject);
        File.Delete(Directory.GetFiles(Share, "marker-*", SearchOption.AllDirectories).Single());

        await site.ExpectToolAsync(["backup", site.Backups], 1, "If only that object was deleted, create it");

        Assert.Empty(Directory.GetDirectories(site.Backups));
    }

    [Fact]
    public async Task A_restore_that_needs_nothing_of_a_store_says_that_it_cannot_reach_it()
    {
        var backup = await (await NewSite().OpenAsync()).BackUpAsync();

        await NewSite(change: options => options.Folder += "/unmounted")
            .ExpectToolAsync(["restore", backup], 0, "does not exist");
    }

    [Fact]
    public async Task A_backup_of_0_3_0_that_lacks_a_file_does_not_displace_the_one_that_has_it()
    {
        var site = await NewSite().OpenAsync();
        var lost = await site.SendAsync(5);
        var path = OnlyObject;
        await site.AskAsync("INSERT INTO ac_file_part VALUES('another', 0, zeroblob(1))");
        var whole = await site.BackUpAsync();
        File.Delete(path);
        await site.ExpectToolAsync(["backup", site.Backups], 1);
        foreach (var backup in Directory.GetDirectories(site.Backups))
            File.Delete(Path.Combine(backup, "in-database.txt"));

        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "2"], 1, $"kept: {whole}");

        await site.RunAsync("files", "put-back", site.Backups);
        await site.ExpectAsync(lost.Id, 5);
    }

    [Fact]
    public async Task No_backup_is_made_inside_another_one_with_which_it_would_be_pruned()
    {
        var site = await NewSite().OpenAsync();
        var outer = await site.BackUpAsync();

        foreach (var folder in (string[])[outer, Path.Combine(outer, "new", "below")])
            await site.ExpectToolAsync(["backup", folder], ExitCodes.Rejected, $"{outer} is itself a backup");
    }

    [Fact]
    public async Task A_backup_that_another_run_prunes_at_the_same_moment_is_no_failure()
    {
        var site = await NewSite().OpenAsync();
        var old = await site.BackUpAsync();

        await Task.Run(() =>
        {
            FaultPoints.Inject(PruneFirst);
            return site.RunAsync("backup", site.Backups, "--keep", "1");
        });

        Assert.NotEqual(old, Directory.GetDirectories(site.Backups).Single());

        Exception? PruneFirst(FaultPoint point)
        {
            if (point.Action == "rename" && point.Subject == old)
                Directory.Delete(old, recursive: true);
            return null;
        }
    }

    [Theory]
    [InlineData("before-upgrade")]
    [InlineData("monthly/2026/december")]
    public async Task Put_back_finds_a_renamed_backup_and_names_those_that_it_cannot_search(string name)
    {
        var site = await NewSite("database").OpenAsync();
        var file = await site.SendAsync(5);
        var (kept, bare, damaged) = (await site.BackUpAsync(), await site.BackUpAsync(), await site.BackUpAsync());
        var renamed = Path.Combine(site.Backups, name);
        Directory.CreateDirectory(Path.GetDirectoryName(renamed)!);
        Directory.Move(kept, renamed);
        File.Delete(Path.Combine(bare, Manifest.Name));
        File.Delete(Path.Combine(damaged, "cluster.db"));
        await site.AskAsync("DELETE FROM ac_file_part");

        await site.ExpectToolAsync(
            ["files", "put-back", site.Backups],
            0,
            "put back: 1 file",
            $"{bare} was not searched",
            damaged
        );

        await site.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task The_tool_says_that_earlier_backups_have_vanished()
    {
        var site = await NewSite().OpenAsync();
        Assert.DoesNotContain("vanished", await site.RunAsync("backup", site.Backups), StringComparison.Ordinal);
        Directory.Move(site.Backups, $"{site.Backups} unmounted");

        await site.ExpectToolAsync(["backup", site.Backups], 0, $"The backups in {site.Backups} have vanished");
    }

    [Fact]
    public async Task An_unfinished_backup_of_another_user_is_named_at_once()
    {
        var site = await NewSite().OpenAsync();
        var remnant = new BackupDirectory(site.Backups).PathOf(DateTimeOffset.UtcNow) + UnfinishedBackup.Suffix;
        Directory.CreateDirectory(Path.Combine(remnant, Manifest.Name)); // To open that is denied to root too.

        await site.ExpectToolAsync(["backup", site.Backups], 0, $"{remnant} is another user's");
    }

    [Fact]
    public async Task A_backup_takes_no_folder_of_another_that_began_in_the_same_millisecond()
    {
        var site = await NewSite().OpenAsync();
        var directory = new BackupDirectory(site.Backups);
        var now = DateTimeOffset.UtcNow;
        var foreign = directory.PathOf(now) + UnfinishedBackup.Suffix;
        Directory.CreateDirectory(Path.Combine(foreign, Manifest.Name));

        using var first = directory.Begin(now);
        using var second = directory.Begin(now);

        Assert.Distinct([foreign, first.Folder, second.Folder]);
    }

    [Fact]
    public async Task A_backup_that_has_run_for_days_is_no_remnant()
    {
        var site = await NewSite().OpenAsync();
        using var running = new BackupDirectory(site.Backups).Begin(DateTimeOffset.UtcNow.AddDays(-3));

        await site.RunAsync("backup", site.Backups);

        Assert.True(Directory.Exists(running.Folder));
    }

    [Theory]
    [InlineData("manifest.json")]
    [InlineData("files.sha256")]
    [InlineData("in-database.txt")]
    public async Task An_old_backup_with_a_part_that_cannot_be_read_is_named_and_stops_no_new_one(string part)
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        await site.AskAsync("DELETE FROM ac_file_hash");
        var old = await site.BackUpAsync();
        await using var locked = File.Open(Path.Combine(old, part), FileMode.Open, FileAccess.Read, FileShare.None);

        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 0, "neither used nor pruned", part);

        Assert.Equal(2, Directory.GetDirectories(site.Backups).Length);
    }

    [Fact]
    public async Task A_backup_has_the_time_of_its_snapshot_and_deletes_no_later_one()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        var copiedAt = DateTimeOffset.MaxValue;
        string? later = null;
        var outer = ExecutionContext.Capture()!;
        await Task.Run(() =>
        {
            FaultPoints.Inject(point =>
            {
                if (point.Subject.EndsWith("files.sha256", StringComparison.Ordinal) && point.Action == "write")
                    copiedAt = DateTimeOffset.UtcNow;
                if (point.Subject.EndsWith("manifest.json", StringComparison.Ordinal) && point.Action == "create")
                    ExecutionContext.Run(outer, _ => later = Task.Run(site.BackUpAsync).Result, null);
                return null;
            });
            return site.RunAsync("backup", site.Backups, "--keep", "1");
        });

        var backups = new BackupDirectory(site.Backups).All.ToList();
        Assert.Equal(2, backups.Count);
        Assert.Equal(later, backups[0].Folder);
        Assert.InRange(backups[1].Manifest.MadeAt, copiedAt, backups[0].Manifest.MadeAt);
        Assert.EndsWith($"{backups[1].Manifest.MadeAt:HHmmss.fff}Z", backups[1].Folder, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Former_copies_are_leftovers_and_no_files_that_a_backup_or_a_restore_has_left()
    {
        var site = await NewSite(store: "database").OpenAsync();
        await site.SendAsync(300_000);
        await site.RunAsync("files", "move", "--to", "folder");
        await site.ExpectToolAsync(
            ["files", "--json"],
            0,
            """{"store":"database","files":0,"bytes":0,"borrowed":0,"leftovers":1"""
        );
        Assert.DoesNotContain(
            "files move",
            await NewSite(change: Elsewhere).RunAsync("restore", await site.BackUpAsync()),
            StringComparison.Ordinal
        );

        await site.RunAsync("files", "move", "--to", "database");

        Assert.DoesNotContain("left out", await site.RunAsync("backup", site.Backups), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Messages_name_an_empty_or_damaged_database_and_advise_only_what_a_backup_allows()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        await site.RunAsync("backup", site.Backups, "--without-files");
        var (_, said) = await NewSite(change: Elsewhere)
            .ToolAsync("restore", Directory.GetDirectories(site.Backups).Single(), "--adopt");
        Assert.Contains("Give that one. The backup has no files.", said, StringComparison.Ordinal);

        var empty = NewSite();
        await File.WriteAllBytesAsync(empty.Database, []);
        await empty.ExpectToolAsync(["files"], ExitCodes.Rejected, "no node has used");
        await empty.ExpectToolAsync(["check", "--contents"], ExitCodes.Rejected, "no node has used");

        var damaged = NewSite();
        await site.AskAsync($"VACUUM INTO '{damaged.Database}'");
        var page = (long)(await damaged.AskAsync("SELECT rootpage FROM sqlite_master WHERE name = 'ac_journal'"))!;
        using (var file = File.OpenHandle(damaged.Database, FileMode.Open, FileAccess.Write, FileShare.ReadWrite))
            await RandomAccess.WriteAsync(file, new byte[4096], (page - 1) * 4096);
        await damaged.ExpectToolAsync(["backup", damaged.Backups], 1, "The database is damaged");
    }

    [Fact]
    public async Task A_backup_has_no_copy_of_a_file_that_was_erased_before_its_snapshot()
    {
        var site = await NewSite().StartAsync();
        await site.SendAsync(5, "bob");
        var outer = ExecutionContext.Capture()!;
        FaultPoints.Inject(point =>
        {
            if (point.Action == "write" && point.Subject.EndsWith("files.sha256", StringComparison.Ordinal))
                ExecutionContext.Run(
                    outer,
                    _ => Task.Run(() => site.Node.Get<IUserData>().EraseAsync("bob")).Wait(),
                    null
                );
            return null;
        });

        var backup = await site.BackUpAsync();

        Assert.Empty(Directory.GetFiles(Path.Combine(backup, "files")));
        Assert.Equal(0, Backup.Open(backup).Manifest.Files!.Count);
    }

    [Fact]
    public async Task A_backup_that_is_being_restored_is_not_pruned()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        var backup = await site.BackUpAsync();
        var outer = ExecutionContext.Capture()!;
        string? said = null;
        FaultPoints.Inject(point =>
        {
            if (point.Action == "rename" && said is null)
                ExecutionContext.Run(
                    outer,
                    _ => said = Task.Run(() => site.RunAsync("backup", site.Backups, "--keep", "1")).Result,
                    null
                );
            return null;
        });

        await NewSite(change: Elsewhere).RunAsync("restore", backup);

        Assert.Contains($"kept: {backup}, because a restore is reading it", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restore_that_has_adopted_the_stores_goes_on_only_with_adopt()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        var backup = await site.BackUpAsync();
        var restored = NewSite();
        await Task.Run(() =>
        {
            FaultPoints.Inject(point =>
                point.Subject.StartsWith("after UPDATE ac_file_owner SET origin", StringComparison.Ordinal)
                    ? new IOException("Ended.")
                    : null
            );
            return restored.ExpectToolAsync(["restore", backup, "--adopt"], 1);
        });

        await restored.ExpectToolAsync(["restore", backup], ExitCodes.Rejected, "Add --adopt again");

        await restored.RunAsync("restore", backup, "--adopt");
    }

    [Fact]
    public async Task A_backup_without_files_does_not_stand_in_for_a_scheduled_one_with_files()
    {
        var site = await NewSite().StartAsync();
        await site.SendAsync(5);
        await site.RunAsync("backup", site.Backups, "--without-files");
        site.Schedule.Folder = site.Backups;

        await site.RestartAsync();

        await TestCluster.UntilAsync(
            "a backup has the file",
            () => new BackupDirectory(site.Backups).All.Select(backup => backup.Manifest.Files?.Count).ToList(),
            counts => counts.Contains(1),
            TimeSpan.FromSeconds(20)
        );
    }
}
