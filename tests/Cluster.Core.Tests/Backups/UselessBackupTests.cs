using ActorCluster.Backups;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Storage;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Files;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Backups;

/// <summary>Backups that would be of no use on the day that they are needed.</summary>
public sealed class UselessBackupTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_folder_on_the_databases_disk_and_backups_that_have_vanished_are_warned_of()
    {
        await using var net = new TestNet(output)
        {
            Settings = (_, options) =>
                options.Backup = new() { Folder = Path.Combine(options.Data, "share"), Schedule = "*/5 * * * * ?" },
            Times = times => times with { DiagnosticsInterval = TimeSpan.FromSeconds(0.5) },
        };
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await WarnsAsync("Cluster:Backup:Folder is on the database's disk");

        var made = Made();
        await TestCluster.UntilAsync(
            "one has just been made, so that none is under way",
            () => Made(),
            found => found > made
        );
        Directory.Move($"{net.Folder}/ann/share", $"{net.Folder}/ann/unmounted");

        await WarnsAsync("The backups in Cluster:Backup:Folder have vanished");

        int Made() => net.Notes.Count(note => note.Contains("A backup was made", StringComparison.Ordinal));

        Task WarnsAsync(string text) =>
            TestCluster.UntilAsync(
                text,
                () => ann.Status.Findings.Select(finding => finding.Text),
                found => found.Any(one => one.StartsWith(text, StringComparison.Ordinal)),
                TimeSpan.FromSeconds(30)
            );
    }

    [Fact]
    public async Task Backups_that_another_machine_has_made_under_the_same_path_count_as_vanished()
    {
        await using var net = new TestNet(output);
        var store = (await net.StartInOrderAsync("ann"))[0].Node.Store;
        await using var db = await store.OpenAsync(SessionKind.Bulk);
        await db.RunAsync("INSERT INTO ac_backup VALUES(@folder, 1)", ("folder", $"former-container:{net.Folder}"));

        Assert.Contains(
            "on former-container",
            await new BackupFolder(store, net.Folder).VanishedWarningAsync(db),
            StringComparison.Ordinal
        );
        Assert.Null(await new BackupFolder(store, $"{net.Folder}/other").VanishedWarningAsync(db));
    }

    [Fact]
    public void The_next_backup_is_never_due_in_the_past_when_summer_time_ends()
    {
        var calendar = new Calendar("0 30 * * * ?", ZoneNames.Find("Europe/Berlin")!);
        var midnight = new DateTimeOffset(2026, 10, 24, 22, 0, 0, TimeSpan.Zero);

        Assert.All(Enumerable.Range(0, 36).Select(step => midnight.AddMinutes(10 * step)), moment =>
            Assert.InRange(calendar.After(moment)!.Value, moment.AddSeconds(1), moment.AddHours(2))
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task Tables_of_other_schemas_are_named_and_a_standby_that_does_not_follow_displaces_no_backup()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output);
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        await ann.StopAsync();
        server.Execute("CREATE TABLE public.accounts()");
        var backups = Path.Combine(net.Folder, "backups");
        var (code, said) = await ToolTests.RunAsync(
            "backup",
            backups,
            "--store",
            $"postgres:{server.ConnectionString}"
        );
        Assert.True(
            code == 0 && said.Contains("not in the backup: the tables of the schema public", StringComparison.Ordinal),
            said
        );
        using var standby = server.Standby();

        (code, said) = await ToolTests.RunAsync(
            "backup",
            backups,
            "--keep",
            "1",
            "--store",
            $"postgres:{standby.ConnectionString}"
        );

        Assert.True(code == 1 && said.Contains("standby", StringComparison.Ordinal), $"{code}: {said}");
        Assert.Equal(2, Directory.GetDirectories(backups).Length);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task No_object_is_pruned_by_what_a_standby_knows()
    {
        using var server = new PostgresServer();
        var share = Directory.CreateTempSubdirectory("actorcluster-files-");
        await using (
            var site = await new FileSite(
                output,
                new() { Store = "folder", Folder = share.FullName },
                server.ConnectionString
            ).StartAsync()
        )
        {
            await site.MarkedAsync();
            using var standby = server.Standby();
            standby.Execute("SELECT pg_wal_replay_pause()");
            var file = await site.SendAsync(5);
            string[] options = ["--store", $"postgres:{standby.ConnectionString}", "--files", $"Folder={share}"];

            var (code, said) = await ToolTests.RunAsync(["files", "prune", "--yes", .. options]);

            Assert.True(code != 0 && said.Contains("standby", StringComparison.Ordinal), $"{code}: {said}");
            await site.ExpectAsync(file.Id, 5);
            Assert.DoesNotContain(
                "files prune",
                (await ToolTests.RunAsync(["check", .. options])).Said,
                StringComparison.Ordinal
            );
        }

        share.Remove();
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task The_row_count_of_an_applications_table_does_not_stop_a_restore()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output);
        await net.Start("ann", server.ConnectionString).ServesWithAsync();
        server.Execute("CREATE TABLE actorcluster.orders AS SELECT 1");
        server.Execute("CREATE DATABASE second");
        var made = await ToolTests.JsonAsync("backup", net.Folder, "--store", $"postgres:{server.ConnectionString}");
        var backup = Backup.Open((string)made["backup"]!);
        backup.Manifest.Rows["orders"] = 0; // As after a TRUNCATE between the dump and the count, which no snapshot hides.
        backup.Manifest.Write(backup.Folder);
        string[] restore = ["restore", backup.Folder, "--store", $"postgres:{server.ConnectionString};Database=second"];

        await ToolTests.JsonAsync(restore);

        // The node runs on the first database.
        Assert.Contains("will not be overwritten", (await ToolTests.RunAsync(restore)).Said, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    [Trait("Duration", "long")]
    public async Task A_table_that_stays_locked_fails_the_backup()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output);
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        server.Execute("CREATE TABLE actorcluster.orders()");
        await using var migration = await ann.Node.Store.OpenAsync(SessionKind.Bulk);
        await migration.RunAsync("BEGIN; LOCK TABLE actorcluster.orders");

        var (code, said) = await ToolTests
            .RunAsync("backup", net.Folder, "--store", $"postgres:{server.ConnectionString}")
            .WaitAsync(TestCluster.DefaultTimeout);

        Assert.True(code != 0 && said.Contains("LOCK TABLE", StringComparison.Ordinal), said);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task A_pg_dump_of_another_major_version_is_refused()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output);
        var program = Path.Combine(net.Folder, "pg_dump");
        await File.WriteAllTextAsync(program, "#!/bin/sh\necho 'pg_dump (PostgreSQL) 99.2 (Debian 99.2-1)'\n");
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(program, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        using var store = await BulkConnection.OpenAsync(server.Store("chat"));

        var refused = await Assert.ThrowsAsync<MissingProgramException>(() =>
            PostgresTools.EnsureServerVersionAsync(store, program, CancellationToken.None)
        );

        Assert.Contains("has version 99 and the server", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task A_process_that_outlives_an_upgrade_takes_the_new_pg_dump()
    {
        using var server = PostgresServer.Separate();
        var address = server.Store("chat");
        var before = await CheckAsync();

        server.Upgrade();

        Assert.InRange(before, 1, 17);
        Assert.Equal(18, await CheckAsync());

        async Task<int> CheckAsync()
        {
            using var store = await BulkConnection.OpenAsync(address);
            return await PostgresTools.EnsureServerVersionAsync(store, $"{server.Programs}/pg_dump", default);
        }
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task The_program_of_the_server_is_taken_in_place_of_a_wrapper_that_prefers_a_newer_one()
    {
        using var server = new PostgresServer();
        await using var net = new TestNet(output);
        var wrapper = Path.Combine(net.Folder, "pg_wrapper");
        await File.WriteAllTextAsync(wrapper, "#!/bin/sh\necho 'pg_dump (PostgreSQL) 99.2 (Debian 99.2-1)'\n");
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(wrapper, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        var program = File.CreateSymbolicLink(Path.Combine(net.Folder, "pg_dump"), wrapper).FullName;
        using var store = await BulkConnection.OpenAsync(server.Store("chat"));

        var version = await PostgresTools.EnsureServerVersionAsync(store, program, CancellationToken.None);

        Assert.Equal($"/usr/lib/postgresql/{version}/bin/pg_dump", PostgresTools.ResolveProgram(store, program));
    }
}
