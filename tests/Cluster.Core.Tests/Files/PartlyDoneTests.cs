using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Tests.Cli;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>Commands that are overtaken by an upload, or can do only a part of what they were told.</summary>
public sealed class PartlyDoneTests(ITestOutputHelper output) : FolderSites(output)
{
    [Fact]
    public async Task A_file_that_came_just_before_the_snapshot_keeps_that_backup_and_is_put_back_from_it()
    {
        var site = await NewSite("database").OpenAsync();
        await site.SendAsync(5);
        var (late, _) = await OvertakeAsync(site, "SELECT data FROM", "backup", site.Backups);
        var first = Directory.GetDirectories(site.Backups).Single();
        await site.AskAsync($"UPDATE ac_file_part SET data = zeroblob(6) WHERE file = '{late}'");

        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 1, $"kept: {first}");

        await site.RunAsync("files", "put-back", site.Backups);
        await site.ExpectAsync(late, 6);
    }

    [Fact]
    public async Task A_move_exits_with_1_if_files_have_come_to_the_old_store_meanwhile()
    {
        var site = await NewSite("database").OpenAsync();
        await site.SendAsync(5);

        var (_, (code, said)) = await OvertakeAsync(
            site,
            "SELECT data FROM",
            "files",
            "move",
            "--to",
            "folder",
            "--json"
        );

        Assert.Equal(1, code);
        Assert.Contains("\"later\":1", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_adoption_exits_with_1_if_a_store_that_it_was_given_fails()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        Directory.Move(Share, $"{Share} away");

        await site.ExpectToolAsync(["files", "adopt", "--yes"], 1, "can still delete");
    }

    [Fact]
    public async Task A_restore_exits_with_1_if_it_cannot_retire_the_former_database()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        var backup = await site.BackUpAsync();

        await Task.Run(() =>
        {
            FaultPoints.Inject(point =>
                point is { Action: "store", Subject: "heir" } ? new IOException("Read-only file system") : null
            );
            return NewSite().ExpectToolAsync(["restore", backup, "--adopt"], 1, "can still delete");
        });
    }

    [Fact]
    public async Task A_read_that_breaks_off_becomes_a_warning_with_its_cause()
    {
        var site = await NewSite().StartAsync();
        var file = await site.SendAsync(5);

        await Task.Run(() =>
        {
            FaultPoints.Inject(point => point.Action == "read" ? new IOException("Input/output error") : null);
            return Assert.ThrowsAnyAsync<Exception>(() => site.DownloadAsync(file.Id));
        });

        await site.WarnsAsync($"cannot read the object {Path.GetFileName(OnlyObject)}: Input/output error");
    }

    [Fact]
    public async Task A_backup_of_a_stale_standby_says_so_later_and_displaces_no_other()
    {
        var site = await NewSite().OpenAsync();
        var (sound, stale) = (await site.BackUpAsync(), await site.BackUpAsync());
        (Manifest.Read(stale) with { IsStale = true }).Write(stale);

        var (code, said) = await ToolTests.RunAsync("verify", stale);
        Assert.True(code == 1 && said.Contains("standby", StringComparison.Ordinal), said);
        await NewSite(change: Elsewhere).ExpectToolAsync(["restore", stale], 1, "standby");
        await site.RunAsync("backup", site.Backups, "--keep", "2");
        Assert.Equal((true, false), (Directory.Exists(sound), Directory.Exists(stale)));
    }

    [Fact]
    public async Task A_backup_of_a_stale_standby_stays_if_it_may_have_events_that_the_newest_has_lost()
    {
        var site = await NewSite().OpenAsync();
        var (_, stale, newest) = (await site.BackUpAsync(), await site.BackUpAsync(), await site.BackUpAsync());
        (Manifest.Read(stale) with { IsStale = true }).Write(stale);
        var made = new Backup(newest, Manifest.Read(newest) with { LostEvents = 1 });

        var spared = await BackupPruning.PruneAsync(new BackupDirectory(site.Backups), 2, made, site.Address);

        Assert.Equal([stale], spared.Select(old => old.Folder));
    }

    [Fact]
    public async Task An_id_that_cannot_be_acted_on_is_not_ignored()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        await site.AskAsync("DELETE FROM ac_file_hash");

        await site.ExpectToolAsync(["files", "put-back", "--replace-changed", file.Id], 1, file.Id, "all backups");
        await site.ExpectToolAsync(["files", "put-back", "--replace-changed", "typo"], 1, "typo");
        await site.ExpectToolAsync(["files", "give-up", "all", file.Id, "--yes"], ExitCodes.Rejected, "not both");
    }

    [Fact]
    public async Task Without_a_hash_the_former_copy_stays_while_a_piece_in_the_middle_is_short()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(600_000);
        await site.RunAsync("files", "move", "--to", "database");
        await site.AskAsync("DELETE FROM ac_file_hash; UPDATE ac_file_part SET data = zeroblob(9) WHERE part = 1");

        await site.TidyLaterAsync();

        Assert.Single(Objects);
    }

    [Fact]
    public async Task No_backup_is_pruned_while_its_copy_of_a_lost_file_cannot_be_examined()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var whole = await site.BackUpAsync();
        File.Delete(OnlyObject);
        var copy = Path.Combine(whole, "files", file.Id);
        File.Delete(copy);
        Directory.CreateDirectory(copy); // As with a share that times out, it is no file, and is not missing either.

        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 1);

        Assert.True(Directory.Exists(whole));
    }

    [Fact]
    public async Task A_file_that_is_too_large_for_the_backups_file_system_is_one_line()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);

        await Task.Run(() =>
        {
            FaultPoints.Inject(point =>
                point.Action == "write" ? new ArgumentOutOfRangeException(nameof(point)) : null
            ); // So is EFBIG.
            return site.ExpectToolAsync(["backup", site.Backups], 1, file.Id, "too large");
        });
    }

    [Theory]
    [InlineData(1)]
    [InlineData(9)]
    public async Task An_object_that_does_not_answer_stops_only_itself_but_many_are_a_failure_of_their_store(int silent)
    {
        var site = await NewSite().OpenAsync();
        for (var file = 0; file < 9; file++)
            await site.SendAsync(5);
        var keys = Objects.Select(Path.GetFileName).Take(silent).ToList();
        var waits = 0;

        await Task.Run(() =>
        {
            FaultPoints.Inject(point => point.Action == "store" && keys.Contains(point.Subject) ? Silence() : null);
            return site.ExpectToolAsync(
                ["backup", site.Backups],
                1,
                silent == 1 ? $"cannot read the object {keys[0]}" : "cannot be used"
            );
        });

        Assert.Equal(silent == 1 ? 1 : 0, Directory.GetDirectories(site.Backups).Length);
        Assert.InRange(waits, 1, 8);

        TimeoutException Silence() => new($"{Interlocked.Increment(ref waits)}");
    }

    /// <summary>Runs the tool, and sends a file of 6 bytes when that first runs such a statement.</summary>
    private static async Task<(string Id, (int Code, string Said) Tool)> OvertakeAsync(
        FileSite site,
        string sql,
        params string[] words
    )
    {
        string? id = null;
        var tool = await Task.Run(() =>
        {
            FaultPoints.Inject(SendOnce);
            return site.ToolAsync(words);
        });
        return (id!, tool);

        Exception? SendOnce(FaultPoint point)
        {
            if (id is not null || !point.Subject.StartsWith(sql, StringComparison.Ordinal))
                return null;
            id = "";
            id = site.SendAsync(6).GetAwaiter().GetResult().Id;
            return null;
        }
    }
}
