using System.IO.Compression;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Cli.Files;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Tests.Cli;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>A folder beside SQLite, and the rules that are the same for all stores.</summary>
public sealed class FolderStoreTests(ITestOutputHelper output) : FileStoreTests(output)
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("actorcluster-files-");

    protected override string Store => "folder";

    protected override FileStoreOptions Options => new() { Folder = Directory.CreateDirectory(Share).FullName };

    private string Share => Path.Combine(_root.FullName, "共有 share");

    public override async Task DisposeAsync()
    {
        await base.DisposeAsync();
        _root.Remove();
    }

    [Fact]
    public async Task An_unmounted_share_is_named_and_not_written_and_its_deletions_wait()
    {
        var site = await NewSite().StartAsync();
        var (kept, deleted) = (await site.SendAsync(5), await site.SendAsync(6));
        Directory.Move(Share, $"{Share}.away");
        Directory.CreateDirectory(Share);

        foreach (var call in (Func<Task>[])[() => site.SendAsync(7), () => site.ExpectAsync(kept.Id, 5)])
            Assert.Contains(
                "not mounted",
                (await Assert.ThrowsAsync<ChatRoomException>(call)).Message,
                StringComparison.Ordinal
            );
        await site.DeleteAsync(deleted.Seq);
        await Assert.ThrowsAsync<CallFailedException>(site.TidyAsync);
        Assert.Contains("not mounted", (await site.ToolAsync("check")).Said, StringComparison.Ordinal);
        Assert.Equal(1, (await site.ToolAsync("backup", Path.Combine(site.Folder, "backups"))).Code);
        await site.RunAsync("backup", Path.Combine(site.Folder, "backups"), "--without-files");

        Directory.Delete(Share); // It is still empty.
        Directory.Move($"{Share}.away", Share);
        await site.TidyAsync();
        Assert.Single(await ObjectsAsync());
        await site.ExpectAsync(kept.Id, 5);
    }

    [Fact]
    public async Task The_tool_moves_nothing_into_another_folder_than_the_nodes_have()
    {
        var site = await NewSite(store: "database").StartAsync();
        await site.MarkedAsync();
        await site.SendAsync(5);
        var other = Directory.CreateDirectory($"{Share}2");

        var (code, said) = await ToolTests.RunAsync(
            "files",
            "move",
            "--to",
            "folder",
            "--store",
            site.Database,
            "--files",
            $"Folder={other}"
        );

        Assert.True(code == ExitCodes.Rejected && said.Contains("not the one", StringComparison.Ordinal), said);
        Assert.Empty(other.GetFileSystemInfos());
    }

    [Fact]
    public async Task An_erasure_waits_for_a_lost_store_until_that_is_forgotten()
    {
        var site = await NewSite().StartAsync();
        await site.SendAsync(5);
        Directory.Delete(Share, recursive: true);

        var erasure = site.Node.Get<IUserData>().EraseAsync("ann");
        await TestCluster.UntilAsync(
            "the node warns",
            () => site.Node.Status.Findings,
            found => found.Any(finding => finding.Text.Contains("files forget folder", StringComparison.Ordinal))
        );
        await TestCluster.UntilAsync(
            "the erasure has withdrawn the file",
            () => site.RunAsync("files", "--json"),
            said => said.Contains("\"leftovers\":1", StringComparison.Ordinal)
        );
        Assert.False(erasure.IsCompleted);

        await site.RunAsync("files", "forget", "Folder", "--yes");
        Assert.True((await erasure.WaitAsync(TestCluster.DefaultTimeout)).IsDone);
    }

    [Fact]
    public async Task A_cluster_on_a_copy_deletes_none_of_the_originals_files_until_it_adopts_them()
    {
        var site = await NewSite().StartAsync();
        var (first, second) = (await site.SendAsync(5), await site.SendAsync(6));
        var copy = NewSite();
        await site.AskAsync($"VACUUM INTO '{copy.Database}'");
        await site.StopAsync();
        await copy.AskAsync("UPDATE ac_life SET state = 'Out'");
        await copy.StartAsync();

        await copy.ExpectAsync(first.Id, 5);
        await copy.DeleteAsync(first.Seq);
        await copy.TidyLaterAsync();
        Assert.Equal(2, (await ObjectsAsync()).Count);
        await copy.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, "files adopt");
        Assert.Contains("files adopt", await copy.RunAsync("check"), StringComparison.Ordinal);

        await copy.RunAsync("files", "move", "--to", "database");
        await copy.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, "files adopt");
        await copy.RunAsync("files", "adopt", "--yes");
        await copy.DeleteAsync(second.Seq);
        await copy.TidyAsync();
        Assert.Empty(await ObjectsAsync());
    }

    [Fact]
    public async Task A_rotated_secret_keeps_the_files_but_a_snapshot_with_another_secret_deletes_none()
    {
        var site = await NewSite().OpenAsync();
        var (first, second) = (await site.SendAsync(5), await site.SendAsync(6));
        site.Secret = $"the new secret,{site.Secret}";
        await site.RestartAsync();
        await site.Files.Contents.Owners.ClaimAsync(); // As the node does by itself, at any moment.

        foreach (
            var (secret, seq) in ((string, long)[])[("the new secret", first.Seq), ("that of a snapshot", second.Seq)]
        )
        {
            site.Secret = secret;
            await site.RestartAsync();
            await site.DeleteAsync(seq);
            await site.TidyLaterAsync();
            Assert.Single(await ObjectsAsync());
        }
    }

    [Fact]
    public async Task The_size_limit_is_a_setting_and_a_file_that_is_cut_short_is_an_error()
    {
        var site = await NewSite(change: options => options.MaxSize = "1,5 kb").StartAsync();
        Assert.Contains(
            "1.5 KB",
            (await Assert.ThrowsAsync<ArgumentException>(() => site.SendAsync(1_537))).Message,
            StringComparison.Ordinal
        );
        var file = await site.SendAsync(1_536);

        await File.WriteAllBytesAsync((await ObjectsAsync()).Single(), [1]);

        await Assert.ThrowsAsync<ChatRoomException>(() => site.DownloadAsync(file.Id));
        await site.WarnsAsync("has lost the content of a file");
        Assert.Contains(file.Id, (await site.ToolAsync("check")).Said, StringComparison.Ordinal);
        using var export = new MemoryStream();
        await site.Node.Get<IUserData>().ExportAsync("ann", export);
        var zip = new ZipArchive(export);
        var lost = Assert.Single(zip.Entries, entry => entry.Name.EndsWith(".pdf.lost", StringComparison.Ordinal));
        var messages = JsonNode.Parse(zip.GetEntry("messages.json")!.Open())!.AsArray();
        Assert.Equal(lost.FullName, (string?)messages[^1]!["files"]![0]);
    }

    [Fact]
    public async Task A_row_of_the_database_cannot_name_a_path_outside_the_folder()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var outside = Path.Combine(_root.FullName, "secret");
        await File.WriteAllTextAsync(outside, "12345");

        await site.AskAsync($"UPDATE ac_file_object SET id = '{outside}'");

        await Assert.ThrowsAsync<ChatRoomException>(() => site.DownloadAsync(file.Id));
    }

    [Fact]
    public async Task One_object_that_cannot_be_read_or_deleted_stops_only_itself()
    {
        var site = await NewSite().StartAsync();
        var bad = await site.SendAsync(5);
        var path = (await ObjectsAsync()).Single();
        var lost = await site.SendAsync(6, "bob");
        File.Delete((await ObjectsAsync()).Single(other => other != path));
        await site.SendAsync(7);
        var ofEve = await site.SendAsync(8, "eve");
        File.Delete(path);
        Directory.CreateDirectory(path); // Unlike a missing permission, this also stops root.

        await site.ExpectToolAsync(["backup", site.Backups], 1, "database: 2, and 2", bad.Id, Path.GetFileName(path));
        await site.ExpectToolAsync(["check"], 1, bad.Id, lost.Id);
        await site.ExpectToolAsync(["files", "move", "--to", "database"], 1, "moved to database: 2 files", bad.Id);
        await site.ExpectAsync(ofEve.Id, 8);

        var data = site.Node.Get<IUserData>();
        using var export = new MemoryStream();
        await data.ExportAsync("ann", export);
        var files = new ZipArchive(export).Entries.Where(entry =>
            entry.FullName.StartsWith("files/", StringComparison.Ordinal)
        );
        Assert.Equal(
            [".pdf 7", ".unreadable 0"],
            files.Select(entry => $"{Path.GetExtension(entry.Name)} {entry.Length}").Order()
        );
        var ofAnn = data.EraseAsync("ann");
        await site.WarnsAsync(
            $"erasure fails on node: 1 deleted files are left. The file store 'folder' cannot delete the object {path[^32..]}"
        );
        Assert.Equal("", (await data.EraseAsync("eve").WaitAsync(TestCluster.DefaultTimeout)).Remains);
        Assert.False(ofAnn.IsCompleted);
        Assert.Empty(await ObjectsAsync());
        Directory.Delete(path);
        Assert.Equal("", (await ofAnn.WaitAsync(TestCluster.DefaultTimeout)).Remains);
        var store = site.Files.Contents.Stores.External.Single();
        await TestCluster.UntilAsync("the warning ends", () => store.Warning, warning => warning is null);
    }

    [Fact]
    public async Task A_deleted_file_that_cannot_be_removed_is_a_finding_and_is_named_by_an_erasure_that_it_does_not_hold_up()
    {
        var site = await NewSite().StartAsync();
        var bad = await site.SendAsync(5);
        var path = (await ObjectsAsync()).Single();
        await site.SendAsync(6, "bob");
        File.Delete(path);
        Directory.CreateDirectory(path);

        await site.DeleteAsync(bad.Seq);

        await site.WarnsAsync("the background task file-cleanup fails");
        var erasure = await site.Node.Get<IUserData>().EraseAsync("bob").WaitAsync(TestCluster.DefaultTimeout);
        Assert.Contains(Path.GetFileName(path), erasure.Remains, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_files_of_a_store_that_is_gone_are_put_back_into_a_new_one()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        await site.BackUpAsync();
        Directory.Delete(Share, recursive: true);
        Directory.CreateDirectory(Share);

        await site.ExpectToolAsync(["files", "put-back", site.Backups], 1, "files forget folder");
        await site.RunAsync("files", "forget", "folder", "--yes");
        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 1, "kept:", $"{file.Id} has no content");
        await site.SendAsync(6);
        await site.RunAsync("files", "put-back", site.Backups);

        await site.ExpectAsync(file.Id, 5);
        Assert.Equal(2, (await ObjectsAsync()).Count);
    }

    [Fact]
    public async Task A_store_with_nothing_but_the_replaced_rows_of_a_restore_by_0_3_0_is_marked_anew()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        await site.RunAsync("files", "move", "--to", "database");
        await site.StopAsync();
        await site.AskAsync("UPDATE ac_file_owner SET origin = ''");
        Directory.Delete(Share, recursive: true);
        Directory.CreateDirectory(Share);

        await site.OpenAsync();

        await site.ExpectAsync((await site.SendAsync(6)).Id, 6);
    }

    [Fact]
    public async Task A_store_that_is_away_holds_up_only_the_erasures_of_users_who_have_files_in_it()
    {
        var site = await NewSite().StartAsync();
        await site.SendAsync(5);
        var deleted = await site.SendAsync(6, "eve");
        await site.Rooms.JoinAsync("lobby", "bob");
        Directory.Move(Share, $"{Share}.away");
        await site.Rooms.DeleteAsync("lobby", "eve", deleted.Seq);
        var data = site.Node.Get<IUserData>();

        var ofAnn = data.EraseAsync("ann");
        await site.WarnsAsync("the background task erasure fails");
        var ofBob = await data.EraseAsync("bob").WaitAsync(TestCluster.DefaultTimeout);

        Assert.Contains("deleted earlier", ofBob.Remains, StringComparison.Ordinal);
        Assert.False(ofAnn.IsCompleted);
    }

    [Fact]
    public async Task A_move_into_the_database_writes_nothing_of_a_file_that_was_erased_meanwhile()
    {
        var site = await NewSite().StartAsync();
        var file = await site.SendAsync(900_000);
        var contents = site.Files.Contents;
        await site.Node.Get<IUserData>().EraseAsync("ann").WaitAsync(TestCluster.DefaultTimeout);

        await contents.ReplaceAsync(
            file.Id,
            new MemoryStream(FileSite.Content(900_000)),
            900_000,
            contents.Stores.Database,
            default
        );

        Assert.Equal(0, await site.CountAsync("ac_file_part"));
    }

    [Fact]
    public async Task An_export_begins_before_it_reads_a_file_unless_a_whole_store_fails()
    {
        var site = await NewSite().StartAsync();
        await site.SendAsync(5);
        var data = site.Node.Get<IUserData>();
        using var export = new MemoryStream();
        long? writtenAtFirstRead = null;
        FaultPoints.Inject(point =>
        {
            if (point.Action == "read")
                writtenAtFirstRead ??= export.Length;
            return null;
        });

        await data.ExportAsync("ann", export);

        Assert.True(writtenAtFirstRead > 0, $"{writtenAtFirstRead} bytes were written.");
        export.SetLength(0);
        Directory.Move(Share, $"{Share} away");
        await Assert.ThrowsAsync<ChatRoomException>(() => data.ExportAsync("ann", export));
        Assert.Equal(0, export.Length);
    }

    [Fact]
    public async Task The_former_copies_stay_while_the_new_store_fails()
    {
        var site = await NewSite(store: "database").OpenAsync();
        var file = await site.SendAsync(5);
        await site.RunAsync("files", "move", "--to", "folder");
        Directory.Move(Share, $"{Share} away");

        await Assert.ThrowsAsync<CallFailedException>(site.TidyLaterAsync);

        await site.RunAsync("files", "forget", "folder", "--yes");
        await site.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task A_file_returns_to_its_former_object_when_its_new_store_is_forgotten()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        await site.AskAsync(
            $"""
            UPDATE ac_file_object SET state = 'replaced';
            INSERT INTO ac_file_object SELECT '{new string(
                '0',
                32
            )}', file, 's3', 'current', owner, at FROM ac_file_object
            """
        );

        await Assert.ThrowsAsync<CallFailedException>(site.TidyLaterAsync);

        await site.RunAsync("files", "forget", "s3", "--yes");
        await site.TidyLaterAsync();
        await site.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task A_secret_that_no_node_has_is_rejected_before_it_owns_a_file()
    {
        var site = await NewSite().StartAsync();
        await site.SendAsync(5);
        using var tool = new FileContents(site.Address);
        using var ofNodes = new FileContents(site.Address);
        tool.Owners.Secrets = ["a secret that was rotated since"];
        ofNodes.Owners.Secrets = [site.Secret];

        Assert.Equal(
            (true, false),
            (await tool.Owners.IsSecretUnknownAsync(), await ofNodes.Owners.IsSecretUnknownAsync())
        );
    }

    [Fact]
    public async Task Every_lost_file_is_named_however_many_there_are()
    {
        var site = await NewSite().OpenAsync();
        await site.BackUpAsync();
        List<string> ids = [];
        for (var bytes = 1; bytes <= 25; bytes++)
            ids.Add((await site.SendAsync(bytes)).Id);
        foreach (var path in await ObjectsAsync())
            File.Delete(path);

        await site.ExpectToolAsync(["check"], 1, [.. ids]);
        await site.ExpectToolAsync(["files", "put-back", site.Backups], 1, [.. ids]);
    }

    [Fact]
    public async Task An_erasure_names_the_objects_that_have_appeared_since_the_last_search()
    {
        var site = await NewSite().StartAsync();
        await site.SendAsync(5, "bob");
        var path = (await ObjectsAsync()).Single();
        await site.SendAsync(6, "fay");
        var data = site.Node.Get<IUserData>();
        Assert.Equal("", (await data.EraseAsync("bob").WaitAsync(TestCluster.DefaultTimeout)).Remains);

        await File.WriteAllBytesAsync(path, FileSite.Content(5)); // As from the store's own backup.

        Assert.Contains(
            "files prune",
            (await data.EraseAsync("fay").WaitAsync(TestCluster.DefaultTimeout)).Remains,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Forget_says_that_the_store_answers_and_its_objects_are_found_once_it_is_marked_anew()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        var contents = site.Files.Contents;
        var store = contents.Stores.External.Single();
        Assert.Null(await contents.Strays.WarningAsync(store, default));
        await site.ExpectToolAsync(["files", "forget", "folder"], ExitCodes.Rejected, "is not gone");

        await site.RunAsync("files", "forget", "folder", "--yes");

        Assert.NotNull(await contents.Strays.WarningAsync(store, default));
        Assert.Equal(1L, await site.AskAsync("SELECT count(*) FROM ac_audit WHERE what = 'files forget folder'"));
    }

    [Theory]
    [InlineData("database", "folder")]
    [InlineData("folder", "database")]
    public async Task The_former_copy_of_a_file_that_its_new_store_has_lost_stays_and_is_put_back(
        string former,
        string target
    )
    {
        var site = await NewSite(store: former).StartAsync();
        await site.MarkedAsync();
        var file = await site.SendAsync(300_000);
        await site.RunAsync("files", "move", "--to", target);
        if (target == "folder")
            File.Delete((await ObjectsAsync()).Single());
        else
            await site.AskAsync("DELETE FROM ac_file_part");

        await site.TidyLaterAsync();

        await site.WarnsAsync("has lost the content of a file");
        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 file");
        await site.TidyLaterAsync();
        await site.ExpectAsync(file.Id, 300_000);
        Assert.Equal((1, 0), ((await ObjectsAsync()).Count, await site.CountAsync("ac_file_part")));
    }

    [Fact]
    public async Task A_node_warns_of_a_store_that_has_files_and_that_it_lacks()
    {
        FileStoreOptions options = null!;
        var site = await NewSite(change: given => options = given).StartAsync();
        await site.SendAsync(5);
        options.Store = "database";
        options.Folder = "";

        await site.RestartAsync();

        await site.WarnsAsync("The file store 'folder' is not configured here");
    }

    protected override void Elsewhere(FileStoreOptions options) =>
        options.Folder = _root.CreateSubdirectory("elsewhere").FullName;

    protected override Task<List<string>> ObjectsAsync() =>
        Task.FromResult(
            Directory
                .GetFiles(Share, "*", SearchOption.AllDirectories)
                .Where(file => Path.GetFileName(file).Length == 32)
                .ToList()
        );

    protected override Task RemoveAsync(string key) => Task.Run(() => File.Delete(key));
}
