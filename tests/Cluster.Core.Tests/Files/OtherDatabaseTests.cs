using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>
/// A store in front of a database that is new, or that the tool and the nodes reach by different paths.
/// </summary>
public sealed class OtherDatabaseTests(ITestOutputHelper output) : FolderSites(output)
{
    [Fact]
    public async Task A_new_database_neither_advises_nor_allows_pruning_the_files_of_a_lost_one()
    {
        var lost = await NewSite().OpenAsync();
        await lost.SendAsync(5);
        await lost.StopAsync();
        var site = await NewSite().OpenAsync();
        var own = await site.SendAsync(6);

        await site.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, "--adopt", "--despite-earlier-use");
        await site.ExpectToolAsync(["check"], 0, "had objects before this database");

        await site.ExpectToolAsync(["files", "prune", "--yes", "--despite-earlier-use"], 0, "pruned: 1 file");
        await site.ExpectToolAsync(["files", "prune", "--yes"], 0, "pruned: 0 files");
        await site.ExpectAsync(own.Id, 6);
    }

    [Theory]
    [InlineData("restore")]
    [InlineData("dump")]
    public async Task A_database_whose_store_another_has_adopted_deletes_nothing_there_until_it_adopts_it_again(
        string way
    )
    {
        var retired = await NewSite().StartAsync();
        var first = await retired.SendAsync(5);
        var backup = await retired.BackUpAsync();
        await retired.StopAsync();
        var heir = NewSite();
        if (way == "restore")
            await heir.RunAsync("restore", backup, "--adopt");
        else
            await retired.AskAsync($"VACUUM INTO '{heir.Database}'");
        await heir.StartAsync();
        if (way == "dump")
            await heir.RunAsync("files", "adopt", "--yes");
        var later = await heir.SendAsync(6);

        await retired.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, "has adopted");
        await retired.ExpectToolAsync(["backup", retired.Backups, "--keep", "1"], 1, "has adopted");
        Assert.True(Directory.Exists(backup));
        await retired.StartAsync();
        await retired.DeleteAsync(first.Seq);
        await retired.WarnsAsync("has adopted");
        await Assert.ThrowsAsync<CallFailedException>(retired.TidyAsync);

        await heir.ExpectAsync(first.Id, 5);
        await heir.ExpectAsync(later.Id, 6);
        await heir.RunAsync("files", "prune", "--yes");
        await retired.RunAsync("files", "adopt", "--yes");
        await retired.TidyAsync();
        await heir.ExpectToolAsync(
            ["files", "prune", "--yes", "--despite-lost-files"],
            ExitCodes.Rejected,
            "has adopted"
        );
    }

    [Theory]
    [InlineData("retired")]
    [InlineData("copy")]
    public async Task Another_database_does_not_put_an_erased_file_back_into_the_store_of_the_live_one(string kind)
    {
        var (first, second) = (await NewSite().StartAsync(), NewSite());
        var file = await first.SendAsync(5);
        var backup = await first.BackUpAsync();
        await first.AskAsync($"VACUUM INTO '{second.Database}'");
        second.Secret = "the secret of the second";
        await second.StartAsync();
        if (kind == "retired")
            await second.RunAsync("files", "adopt", "--yes");
        var (live, other) = kind == "retired" ? (second, first) : (first, second);
        await live.Node.Get<IUserData>().EraseAsync("ann").WaitAsync(TestCluster.DefaultTimeout);
        await TestCluster.UntilAsync("the file is erased", () => Objects, objects => objects is []);

        await other.ExpectToolAsync(["files", "put-back", backup], kind == "retired" ? 1 : 0, "files adopt");

        Assert.Empty(Objects);
        if (kind == "copy")
            await other.ExpectAsync(file.Id, 5);
    }

    [Fact]
    public async Task A_retired_database_keeps_new_files_itself_and_does_not_regain_the_store_by_forgetting_it()
    {
        var (retired, heir) = (await NewSite().OpenAsync(), NewSite());
        await retired.SendAsync(5);
        await retired.AskAsync($"VACUUM INTO '{heir.Database}'");
        heir.Secret = "the secret of the heir";
        await heir.OpenAsync();
        await heir.RunAsync("files", "adopt", "--yes");

        var late = await retired.SendAsync(6);
        await retired.ExpectToolAsync(["files", "move", "--to", "folder"], ExitCodes.Rejected, "has adopted");
        await retired.RunAsync("files", "forget", "folder", "--yes");
        await retired.SendAsync(7);

        await heir.ExpectToolAsync(["files", "prune", "--yes"], 0, "pruned: 0 files");
        await retired.ExpectAsync(late.Id, 6);
    }

    [Fact]
    public async Task An_adoption_retires_nobody_in_a_store_that_the_adopting_database_has_never_used()
    {
        var unrelated = await NewSite().OpenAsync();
        await unrelated.SendAsync(5);
        var backup = await (await NewSite("database", options => options.Folder = "").OpenAsync()).BackUpAsync();
        var restored = NewSite();

        await restored.ExpectToolAsync(["restore", backup, "--adopt"], 0, "has never used the store 'folder'");
        await restored.ExpectToolAsync(["files", "adopt", "--yes"], 0, "has never used the store 'folder'");
        await restored.OpenAsync();
        await restored.ExpectToolAsync(["files", "adopt", "--yes"], 0, "had objects before");

        await unrelated.RunAsync("backup", unrelated.Backups);
    }

    [Fact]
    public async Task Unrelated_databases_in_one_store_do_not_retire_each_other_but_each_retires_its_own_former_one()
    {
        var live = await NewSite().OpenAsync();
        await live.SendAsync(5);
        await live.RunAsync("files", "adopt", "--yes");
        var unrelated = await NewSite().OpenAsync();
        await unrelated.SendAsync(6);

        await unrelated.ExpectToolAsync(["check"], 0, "its own folder");
        await unrelated.RunAsync("files", "adopt", "--yes");

        await live.RunAsync("backup", live.Backups);
        var backup = await unrelated.BackUpAsync();
        await unrelated.ExpectToolAsync(["files", "prune", "--yes", "--despite-earlier-use"], 0, "pruned: 1 file");
        await unrelated.RunAsync("files", "prune", "--yes");
        await NewSite().RunAsync("restore", backup, "--adopt");
        await unrelated.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, "has adopted");
    }

    [Fact]
    public async Task Forgetting_a_store_does_not_forget_that_it_had_the_objects_of_another_database()
    {
        await (await NewSite().OpenAsync()).SendAsync(5);
        var site = await NewSite().OpenAsync();
        await site.SendAsync(6);
        await site.RunAsync("files", "forget", "folder", "--yes");
        await site.SendAsync(7);
        await site.RunAsync("files", "put-back");

        await site.ExpectToolAsync(["files", "prune", "--yes"], ExitCodes.Rejected, "--despite-earlier-use");
    }

    [Fact]
    public async Task A_new_database_takes_an_adopted_store_once_that_is_empty()
    {
        var former = await NewSite().OpenAsync();
        await former.SendAsync(5);
        await former.RunAsync("files", "adopt", "--yes");
        await former.StopAsync();
        File.Delete(OnlyObject);

        var fresh = await NewSite().OpenAsync();
        await fresh.SendAsync(6);

        await fresh.RunAsync("files", "prune", "--yes");
    }

    [Fact]
    public async Task The_tool_takes_the_path_that_running_nodes_have_for_the_SQLite_file()
    {
        const string InContainer = "/data/cluster.db";
        var site = await NewSite("database").StartAsync();
        await site.MarkedAsync();
        await site.SendAsync(5);
        await TestCluster.UntilAsync(
            "the node has noted its place",
            () => site.CountAsync("ac_origin"),
            count => count == 1
        );
        await site.BackUpAsync();
        var manifest = Path.Combine(Directory.GetDirectories(site.Backups).Single(), "manifest.json");
        var place = (string)(await site.AskAsync("SELECT place FROM ac_origin"))!;
        await File.WriteAllTextAsync(manifest, (await File.ReadAllTextAsync(manifest)).Replace(place, InContainer));
        await site.AskAsync(
            $"UPDATE ac_origin SET place = '{InContainer}'; UPDATE ac_file_owner SET origin = '{InContainer}'"
        );

        await site.RunAsync("files", "move", "--to", "folder");
        await site.AskAsync("UPDATE ac_file_owner SET at = 0"); // As beside nodes of 0.3.0, which seal no other path's.
        await site.RunAsync("files", "adopt", "--yes");
        await site.RunAsync("backup", site.Backups, "--keep", "1");

        Assert.Equal(InContainer, await site.AskAsync("SELECT group_concat(origin) FROM ac_file_owner WHERE at > 0"));
        Assert.Single(Directory.GetDirectories(site.Backups));
    }

    [Theory]
    [InlineData("restore")]
    [InlineData("adopt")]
    [InlineData("move")]
    public async Task What_the_tool_writes_while_no_node_runs_belongs_to_the_next_one_whatever_its_path(string verb)
    {
        var site = await NewSite(verb == "move" ? "database" : "folder").StartAsync();
        await site.MarkedAsync();
        await site.SendAsync(5);
        var backup = await site.BackUpAsync();
        await site.StopAsync();
        var (staged, final) = (NewSite(), NewSite());
        if (verb == "restore")
        {
            await staged.RunAsync("restore", backup, "--adopt");
        }
        else
        {
            await site.AskAsync($"VACUUM INTO '{staged.Database}'");
            await staged.RunAsync(verb == "move" ? ["files", "move", "--to", "folder"] : ["files", "adopt", "--yes"]);
        }

        await staged.AskAsync($"VACUUM INTO '{final.Database}'");
        await final.StartAsync();

        await TestCluster.UntilAsync(
            "the node has sealed the owners",
            () => final.AskAsync("SELECT count(*) FROM ac_file_owner WHERE at = 0"),
            left => left is 0L
        );
        Assert.DoesNotContain("\"borrowed\":1", await final.RunAsync("files", "--json"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_backup_names_a_SQLite_file_that_does_not_exist()
    {
        var site = NewSite();

        await site.ExpectToolAsync(["backup", site.Backups], ExitCodes.Rejected, site.Database);
    }
}
