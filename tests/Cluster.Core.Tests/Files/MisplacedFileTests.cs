using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>Files whose content exists, but not where the database says.</summary>
public sealed class MisplacedFileTests(ITestOutputHelper output) : FolderSites(output)
{
    [Fact]
    public async Task The_files_of_a_store_that_was_forgotten_by_mistake_are_found_by_their_hashes()
    {
        FileStoreOptions options = null!;
        var site = await NewSite(change: given => options = given).OpenAsync();
        var (first, twin, large) = (await site.SendAsync(5), await site.SendAsync(5), await site.SendAsync(300_000));
        var deleted = await site.SendAsync(7);
        await site.ExpectToolAsync(
            ["files", "forget", "folder", "--yes"],
            0,
            "The store is still reachable",
            "put-back"
        );
        await site.DeleteAsync(deleted.Seq);
        await site.SendAsync(6);
        options.Store = "database"; // The tool's default.

        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 3 files");

        Assert.Equal(0, await site.CountAsync("ac_file_part"));
        await site.ExpectToolAsync(["files", "prune", "--yes"], 0, "pruned: 4 files");
        await site.ExpectAsync(first.Id, 5);
        await site.ExpectAsync(twin.Id, 5);
        await site.ExpectAsync(large.Id, 300_000);
    }

    [Fact]
    public async Task An_unknown_object_with_another_content_is_not_put_back()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        await File.WriteAllBytesAsync(OnlyObject, new byte[5]);
        await site.RunAsync("files", "forget", "folder", "--yes");

        await site.ExpectToolAsync(["files", "put-back"], 1, "put back: 0 files", file.Id);
        await site.ExpectToolAsync(["files", "put-back", site.Backups], ExitCodes.Rejected, "has no backup");
        await site.ExpectToolAsync(["files", "give-up", "all", "--yes"], 0, "given up: 1 file");
        await site.RunAsync("backup", site.Backups);
    }

    [Theory]
    [InlineData("database", "move", "--to", "folder")]
    [InlineData("folder", "put-back", "--same-store")]
    public async Task Users_get_a_file_that_the_tool_has_written_to_an_old_copy_of_the_folder(
        string store,
        params string[] words
    )
    {
        FileStoreOptions options = null!;
        var site = await NewSite(store, given => options = given).StartAsync();
        await site.MarkedAsync();
        var marker = Directory.GetFiles(Path.Combine(Share, "ma")).Single();
        var file = await site.SendAsync(300_000);
        await site.BackUpAsync();
        Elsewhere(options);
        File.Copy(
            marker,
            Path.Combine(
                Directory.CreateDirectory(Path.Combine(options.Folder, "ma")).FullName,
                Path.GetFileName(marker)
            )
        );

        await site.RunAsync(["files", .. words, .. words is ["put-back", _] ? (string[])[site.Backups] : []]);

        await site.ExpectAsync(file.Id, 300_000);
        await site.WarnsAsync("has lost the content of a file");
        await site.TidyLaterAsync();
        await using (var rest = await site.Rooms.OpenFileAsync("lobby", file.Id, 299_999))
            Assert.Equal(FileSite.Content(300_000)[^1], rest!.ReadByte());
        options.Folder = Share;
        await site.ExpectToolAsync(["files", "give-up", file.Id, "--yes"], ExitCodes.Rejected, "put-back");
        await site.ExpectToolAsync(["files", "put-back"], 0, "put back: 1 file");
        await site.RunAsync("check", "--contents");
    }

    [Fact]
    public async Task An_adopting_restore_names_a_former_store_that_it_lacks_also_in_its_second_run()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        await site.AskAsync(
            $"INSERT INTO ac_file_object SELECT '{new string('0', 32)}', file, 's3', 'replaced', owner, at FROM ac_file_object"
        );
        var backup = await site.BackUpAsync();
        await site.StopAsync();
        var restored = NewSite();
        await Task.Run(async () =>
        {
            FaultPoints.Inject(point =>
                point.Subject.Contains("SET at = 0", StringComparison.Ordinal) ? new IOException("Cut.") : null
            );
            await restored.ExpectToolAsync(["restore", backup, "--adopt"], 1, "Run restore again");
        });

        await restored.ExpectToolAsync(["restore", backup, "--adopt"], 0, "files forget s3");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_second_run_of_a_restore_copies_again_what_was_lost_or_damaged_since_the_first(bool isLost)
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        var backup = await site.BackUpAsync();
        FileStoreOptions options = null!;
        var restored = NewSite(change: given => Elsewhere(options = given));
        await Task.Run(async () =>
        {
            FaultPoints.Inject(point =>
                point.Subject.Contains("SET at = 0", StringComparison.Ordinal) ? new IOException("Cut.") : null
            );
            await restored.ExpectToolAsync(["restore", backup], 1, "Run restore again");
        });
        var written = Directory
            .GetFiles(options.Folder, "*", SearchOption.AllDirectories)
            .Single(path => Path.GetFileName(path).Length == 32);
        if (isLost)
            File.Delete(written);
        else
            await File.WriteAllBytesAsync(written, new byte[5]);

        await restored.RunAsync("restore", backup);

        await restored.OpenAsync();
        await restored.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task An_adopting_restore_names_the_way_out_if_a_store_of_its_backup_is_gone()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        var backup = await site.BackUpAsync();
        var restored = NewSite("database", options => options.Folder = "");

        await restored.ExpectToolAsync(["restore", backup, "--adopt"], 1, "'folder'", "without --adopt");

        await restored.RunAsync("restore", backup);
    }

    [Fact]
    public async Task A_restore_adopts_a_store_also_from_a_backup_before_its_first_object()
    {
        var site = await NewSite().OpenAsync();
        var backup = await site.BackUpAsync();
        await site.SendAsync(5);
        await site.StopAsync();
        var restored = NewSite();

        await restored.RunAsync("restore", backup, "--adopt");

        await restored.ExpectToolAsync(["files", "prune", "--yes"], 0, "pruned: 1 file");
    }

    [Fact]
    public async Task A_file_that_was_given_up_returns_with_the_store_of_its_former_copy()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        await site.RunAsync("files", "move", "--to", "database");
        await site.AskAsync("DELETE FROM ac_file_part");
        Directory.Move(Share, $"{Share} away");

        await site.ExpectToolAsync(["files", "give-up", file.Id, "--yes"], 0, "may have an intact copy", "'folder'");
        await site.ExpectToolAsync(["files", "put-back"], 1, file.Id);
        await site.TidyLaterAsync();

        Directory.Move($"{Share} away", Share);
        await site.TidyLaterAsync();
        await site.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task A_client_learns_which_store_fails_and_neither_its_path_nor_a_command()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(5);
        Directory.Delete(Share, recursive: true);

        var failure = await Assert.ThrowsAsync<CallFailedException>(() => site.Files.OpenAsync(file.Id, 0, 5, default));

        Assert.Contains("files forget", failure.Message, StringComparison.Ordinal);
        Assert.Equal(
            "The file store 'folder' is unavailable. The server's diagnostics have the cause.",
            failure.ForClients
        );
    }

    [Fact]
    public async Task A_restore_says_how_to_use_the_copies_of_a_backup_whose_list_is_gone()
    {
        var site = await NewSite().OpenAsync();
        await site.SendAsync(5);
        await site.AskAsync("DELETE FROM ac_file_hash");
        var backup = await site.BackUpAsync();
        File.Delete(Path.Combine(backup, "files.sha256"));

        await NewSite(change: Elsewhere).ExpectToolAsync(["restore", backup], 1, "sha256sum files/* > files.sha256");
    }

    [Fact]
    public async Task A_file_that_an_erasure_takes_after_it_was_listed_is_not_lost()
    {
        var site = await NewSite().OpenAsync();
        var id = (await site.SendAsync(5)).Id;
        var files = site.Files;
        var listed = await new FileInventory(files.Contents).FindAsync(id);
        await files.WithdrawAllOfAsync("ann");
        File.Delete(OnlyObject);

        Assert.Null(await files.Contents.VerifyAsync(listed!, default));
        Assert.Null(files.Contents.Lost.Warning);
    }

    [Theory]
    [InlineData("folder")]
    [InlineData("database")]
    public async Task An_upload_that_an_erasure_overtakes_is_not_acknowledged(string store)
    {
        var site = await NewSite(store).StartAsync();
        await site.SendAsync(5);
        var pipe = new System.IO.Pipelines.Pipe();
        var upload = site.Rooms.UploadFromAsync("lobby", "ann", "late.pdf", pipe.Reader.AsStream(), 2_000);
        await pipe.Writer.WriteAsync(new byte[1_000]);
        await TestCluster.UntilAsync("the upload has begun", () => site.CountAsync("ac_file"), count => count == 2);
        await site.Node.Get<IUserData>().EraseAsync("ann").WaitAsync(TestCluster.DefaultTimeout);

        await pipe.Writer.WriteAsync(new byte[1_000]);
        await pipe.Writer.CompleteAsync();

        await Assert.ThrowsAsync<ChatRoomException>(() => upload);
        Assert.Equal((0, 0), (await site.CountAsync("ac_file"), await site.CountAsync("ac_file_part")));
    }
}
