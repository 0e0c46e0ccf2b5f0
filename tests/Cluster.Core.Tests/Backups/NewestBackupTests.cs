using ActorCluster.Backups;
using ActorCluster.Cli.Restoring;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Backups;

public sealed class NewestBackupTests(ITestOutputHelper output) : IDisposable
{
    private static readonly DateTimeOffset s_now = new(2026, 12, 24, 12, 0, 0, TimeSpan.Zero);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-backups-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task The_tool_restores_the_newest_although_a_renamed_one_sorts_last()
    {
        await using var net = new TestNet(output);
        await net.StartInOrderAsync("ann");
        string[] backUp = ["backup", $"{_folder}", "--store", $"sqlite:{net.Store}"];
        var old = $"{(await ToolTests.JsonAsync(backUp))["backup"]}";
        Directory.Move(old, $"{_folder}/keep-{Path.GetFileName(old)}");
        var newest = await ToolTests.JsonAsync(backUp);

        var restored = await ToolTests.JsonAsync(
            "restore",
            "--newest",
            $"{_folder}",
            "--store",
            $"sqlite:{net.Folder}/new/cluster.db"
        );

        Assert.Equal($"{newest["backup"]}", $"{restored["backup"]}");
    }

    [Fact]
    public void A_renamed_backup_counts_and_an_unfinished_one_does_not()
    {
        Add("2026-12-24T030000.000Z", hoursAgo: 9);
        Add("1 before the upgrade", hoursAgo: 2);
        Add("2026-12-24T110000.000Z.unfinished", hoursAgo: 1);
        _folder.CreateSubdirectory("notes");

        Assert.EndsWith("1 before the upgrade", NewestBackup.Find($"{_folder}", s_now).Folder);
    }

    [Theory]
    [InlineData("shop", 1, "different databases")]
    [InlineData("chat", -3, "dated in the future")]
    public void A_doubtful_choice_is_rejected(string database, int hoursAgo, string reason)
    {
        Add("first", hoursAgo: 9);
        Add("second", hoursAgo, database);

        Assert.Contains(reason, Rejection($"{_folder}"));
    }

    [Fact]
    public void An_unreadable_backup_is_not_passed_over()
    {
        Add("2026-12-23T030000.000Z", hoursAgo: 33);
        _folder.CreateSubdirectory("2026-12-24T030000.000Z");

        Assert.Contains("2026-12-24T030000.000Z", Rejection($"{_folder}"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("/mistyped")]
    public void A_folder_without_backups_is_rejected(string below) =>
        Assert.Contains("contains no backups", Rejection($"{_folder}{below}"));

    private static string Rejection(string folder) =>
        Assert.Throws<BackupException>(() => NewestBackup.Find(folder, s_now)).Message;

    private void Add(string name, int hoursAgo, string database = "chat") =>
        new Manifest(Manifest.FirstFormat, database, "", s_now.AddHours(-hoursAgo), "", []).Write(
            _folder.CreateSubdirectory(name).FullName
        );
}
