using System.IO.Compression;
using ActorCluster.Common;
using ActorCluster.Files;
using ActorCluster.Storage;
using ActorCluster.Tests.Cli;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>What holds for every store outside the database.</summary>
public abstract class FileStoreTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const int Small = 300_001;

    /// <summary>Three parts of S3.</summary>
    private const int Large = 17_000_003;

    private readonly List<FileSite> _sites = [];

    protected abstract string Store { get; }

    /// <summary>They name this test's own part of the store.</summary>
    protected abstract FileStoreOptions Options { get; }

    public Task InitializeAsync() => Task.CompletedTask;

    public virtual async Task DisposeAsync()
    {
        foreach (var site in _sites)
            await site.DisposeAsync();
    }

    [Fact]
    public async Task A_file_is_read_from_any_byte_and_goes_with_its_message()
    {
        var site = await NewSite().StartAsync();
        var (large, tiny) = (await site.SendAsync(Large), await site.SendAsync(1));

        await site.ExpectAsync(large.Id, Large);
        await site.ExpectAsync(tiny.Id, 1);
        using var rest = new MemoryStream();
        await using (var content = await site.Rooms.OpenFileAsync("lobby", large.Id, offset: Large - 70_000))
            await content!.CopyToAsync(rest);
        Assert.Equal(FileSite.Content(Large)[^70_000..], rest.ToArray());
        Assert.Equal((2, 0), ((await ObjectsAsync()).Count, await site.CountAsync("ac_file_part")));

        await site.DeleteAsync(large.Seq);
        await TestCluster.UntilAsync("its object is gone", ObjectsAsync, objects => objects.Count == 1);
        await site.AskAsync($"DELETE FROM {site.Address.Table("ac_journal")} WHERE sequence_number = {tiny.Seq}"); // As the retention does.
        await site.TidyAsync();
        Assert.Empty(await ObjectsAsync());
    }

    [Theory]
    [InlineData(Large - 1)]
    [InlineData(Large + 1)]
    public async Task Content_of_another_length_leaves_nothing(int bytes)
    {
        var site = await NewSite().StartAsync();

        await Assert.ThrowsAsync<ArgumentException>(() =>
            site.Rooms.UploadFromAsync("lobby", "ann", "a", new MemoryStream(new byte[bytes]), Large)
        );

        Assert.Empty(await ObjectsAsync());
        await site.TidyLaterAsync();
        Assert.Equal(
            (0, 0),
            (await site.CountAsync(FileTables.FilesName), await site.CountAsync(FileTables.ObjectsName))
        );
    }

    [Fact]
    public async Task An_export_has_the_content_and_an_erasure_removes_it()
    {
        var site = await NewSite().StartAsync();
        var (id, _) = await site.SendAsync(Small);
        var data = site.Node.Get<IUserData>();

        using var export = new MemoryStream();
        await data.ExportAsync("ann", export);
        using var exported = new MemoryStream();
        await new ZipArchive(export).GetEntry($"files/{id}/会議 plan+é.pdf")!.Open().CopyToAsync(exported);
        Assert.Equal(FileSite.Content(Small), exported.ToArray());

        await data.EraseAsync("ann").WaitAsync(TestCluster.DefaultTimeout);
        Assert.Empty(await ObjectsAsync());
    }

    [Fact]
    public async Task Files_move_there_and_back_while_they_are_read_and_their_former_copies_go()
    {
        var site = await NewSite(store: "database").StartAsync();
        await site.MarkedAsync();
        List<(string Id, int Bytes)> files = [];
        foreach (var bytes in Enumerable.Range(Small, 8))
            files.Add(((await site.SendAsync(bytes)).Id, bytes));

        foreach (var (target, objects, pieces) in ((string, int, int)[])[(Store, 8, 0), ("database", 0, 16)])
        {
            var move = site.RunAsync("files", "move", "--to", target);
            do
            {
                await site.TidyAsync();
                foreach (var (id, bytes) in files)
                    await site.ExpectAsync(id, bytes);
            } while (!move.IsCompleted);

            Assert.Contains("8 files", await move, StringComparison.Ordinal);
            Assert.Contains(" 0 files", await site.RunAsync("files", "move", "--to", target), StringComparison.Ordinal);
            await site.TidyLaterAsync();
            Assert.Equal((objects, pieces), ((await ObjectsAsync()).Count, await site.CountAsync("ac_file_part")));
            foreach (var (id, bytes) in files)
                await site.ExpectAsync(id, bytes);
        }
    }

    [Fact]
    public async Task The_files_of_a_database_of_0_2_1_are_moved_and_read_back_byte_for_byte()
    {
        var site = NewSite(onSqlite: true);
        await using (
            var packed = new GZipStream(File.OpenRead("releases/e811d33/sqlite.db.gz"), CompressionMode.Decompress)
        )
        await using (var file = File.Create(site.Database))
            await packed.CopyToAsync(file);
        List<(string Room, string Id, byte[] Piece)> pieces;
        await using (var db = await site.Address.OpenAsync(SessionKind.Bulk))
        {
            pieces = await db.ReadAsync(
                row => (row.GetString(0)["room/".Length..], row.GetString(1), row.GetFieldValue<byte[]>(2)),
                "SELECT room, id, data FROM ac_file JOIN ac_file_part ON file = id ORDER BY id, part"
            );
        }

        Assert.Contains(
            "Update the nodes first",
            (await site.ToolAsync("files", "move", "--to", Store)).Said,
            StringComparison.Ordinal
        );
        await site.StartAsync();
        await site.MarkedAsync();
        Assert.Contains("2 files", await site.RunAsync("files", "move", "--to", Store), StringComparison.Ordinal);
        await site.TidyLaterAsync();

        Assert.Equal(0, await site.CountAsync("ac_file_part"));
        foreach (var file in pieces.GroupBy(piece => (piece.Room, piece.Id)))
            Assert.Equal(
                file.SelectMany(piece => piece.Piece),
                await site.Rooms.DownloadAsync(file.Key.Room, file.Key.Id)
            );
        await site.ExpectAsync((await site.SendAsync(9)).Id, 9);
    }

    [Fact]
    public async Task A_restored_cluster_has_files_that_were_deleted_since_and_deletes_only_its_own_copies()
    {
        var site = await NewSite().StartAsync();
        var (kept, deleted) = (await site.SendAsync(Small), await site.SendAsync(7));
        await site.RunAsync("backup", Path.Combine(site.Folder, "backups"));
        var backup = Directory.GetDirectories(Path.Combine(site.Folder, "backups")).Single();
        await site.DeleteAsync(deleted.Seq);
        await site.TidyAsync();

        var restored = NewSite(change: Elsewhere);
        await restored.RunAsync("restore", backup);
        await restored.StartAsync();
        await restored.ExpectAsync(deleted.Id, 7);
        foreach (var seq in (long[])[kept.Seq, deleted.Seq])
            await restored.DeleteAsync(seq);
        await restored.TidyLaterAsync();

        Assert.Single(await ObjectsAsync());
        await site.ExpectAsync(kept.Id, Small);
        await File.AppendAllTextAsync(Path.Combine(backup, "files", kept.Id), "x");
        Assert.Contains("has changed", (await ToolTests.RunAsync("verify", backup)).Said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_object_is_found_by_check_and_stops_neither_a_move_nor_a_backup()
    {
        var site = await NewSite().StartAsync();
        var lost = await site.SendAsync(5);
        await RemoveAsync((await ObjectsAsync()).Single());
        var whole = await site.SendAsync(6);

        Assert.Null(await site.DownloadAsync(lost.Id));
        await site.ExpectToolAsync(["backup", site.Backups], 1, "made:", "1 that were lost", lost.Id);
        var (code, said) = await site.ToolAsync("check");
        Assert.True(
            code == 1
                && said.Contains(lost.Id, StringComparison.Ordinal)
                && !said.Contains(whole.Id, StringComparison.Ordinal),
            said
        );
        await site.ExpectToolAsync(
            ["files", "move", "--to", "database", "--json"],
            1,
            """{"moved":1,"bytes":6,"unread":1,""",
            lost.Id
        );
    }

    [Fact]
    public async Task A_restore_into_a_store_in_use_is_rejected_or_adopts_it_and_then_an_erasure_leaves_nothing_unnamed()
    {
        var site = await NewSite().StartAsync();
        var (kept, deleted) = (await site.SendAsync(5), await site.SendAsync(6));
        var backup = await site.BackUpAsync();
        await site.SendAsync(7);
        await site.DeleteAsync(deleted.Seq);
        await site.TidyAsync();
        await site.StopAsync();
        var restored = NewSite();

        await restored.ExpectToolAsync(["restore", backup], ExitCodes.Rejected, "already has files", "--adopt");
        await restored.ExpectToolAsync(["restore", backup, "--adopt"], 0, "1 missing files were put back");

        await restored.StartAsync();
        await restored.ExpectAsync(kept.Id, 5);
        await restored.ExpectAsync(deleted.Id, 6);
        await restored.WarnsAsync("objects that this database does not know");
        var erasure = await restored.Node.Get<IUserData>().EraseAsync("ann").WaitAsync(TestCluster.DefaultTimeout);
        Assert.Contains("files prune", erasure.Remains, StringComparison.Ordinal);
        await restored.ExpectToolAsync(["files", "prune"], ExitCodes.Rejected, "1 objects would be deleted");
        Assert.Single(await ObjectsAsync());
        var ofBob = await restored.SendAsync(8, "bob");
        await restored.ExpectToolAsync(["files", "prune", "--yes"], 0, "pruned: 1");
        Assert.Single(await ObjectsAsync());
        await restored.ExpectAsync(ofBob.Id, 8);
    }

    [Fact]
    public async Task After_a_restore_into_the_database_a_new_empty_store_takes_files()
    {
        var site = await NewSite().StartAsync();
        var before = await site.SendAsync(5);
        var backup = await site.BackUpAsync();
        var restored = NewSite(change: Elsewhere);

        await ToolTests.JsonAsync("restore", backup, "--store", restored.StoreOption, "--files", "Store=database");

        await restored.StartAsync();
        await restored.ExpectAsync((await restored.SendAsync(6)).Id, 6);
        await restored.ExpectAsync(before.Id, 5);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_backup_whose_database_has_the_last_copy_of_a_moved_file_is_kept_and_gives_it_back(bool isOf030)
    {
        var site = await NewSite(store: "database").StartAsync();
        await site.MarkedAsync();
        var (large, tiny) = (await site.SendAsync(900_000), await site.SendAsync(5));
        var whole = await site.BackUpAsync();
        if (isOf030)
            File.Delete(Path.Combine(whole, "in-database.txt"));
        await site.RunAsync("files", "move", "--to", Store);
        await site.TidyLaterAsync();
        foreach (var key in await ObjectsAsync())
            await RemoveAsync(key);

        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 1, $"kept: {whole}");
        await site.ExpectToolAsync(["files", "put-back", site.Backups], 0, "put back: 2 files");

        await site.ExpectAsync(large.Id, 900_000);
        await site.ExpectAsync(tiny.Id, 5);
    }

    [Fact]
    public async Task The_last_copy_of_a_lost_file_is_not_pruned_and_can_be_put_back()
    {
        var site = await NewSite().StartAsync();
        var (lost, deleted) = (await site.SendAsync(5), await site.SendAsync(6));
        await site.BackUpAsync();
        var whole = await site.BackUpAsync();
        foreach (var key in await ObjectsAsync())
            await RemoveAsync(key);
        await site.DeleteAsync(deleted.Seq);

        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 1, $"kept: {whole}", "put-back");
        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1", "--without-files"], 0, $"kept: {whole}");
        Assert.Equal(2, Directory.GetDirectories(site.Backups).Length);
        await site.ExpectToolAsync(["files", "put-back", site.Backups], 0, "put back: 1 file");

        await site.ExpectAsync(lost.Id, 5);
        Assert.Single(await ObjectsAsync());
        await site.RunAsync("backup", site.Backups, "--keep", "1");
        Assert.Single(Directory.GetDirectories(site.Backups));
    }

    /// <summary>Changes the options to another, empty part of the store.</summary>
    protected abstract void Elsewhere(FileStoreOptions options);

    /// <summary>The keys of all that the store has, also of unfinished writes, but for its marker.</summary>
    protected abstract Task<List<string>> ObjectsAsync();

    protected abstract Task RemoveAsync(string key);

    /// <summary>Null for SQLite.</summary>
    protected virtual string? NewDatabase() => null;

    private protected FileSite NewSite(
        string? store = null,
        bool onSqlite = false,
        Action<FileStoreOptions>? change = null
    )
    {
        var options = Options;
        options.Store = store ?? Store;
        change?.Invoke(options);
        _sites.Add(new FileSite(output, options, onSqlite ? null : NewDatabase()));
        return _sites[^1];
    }
}
