using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Files;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Backups;

/// <summary>Backups of a journal from which rows have vanished.</summary>
public sealed class LostEventsTests(ITestOutputHelper output) : FolderSites(output)
{
    private const string LoseOne = "DELETE FROM ac_journal WHERE persistence_id = 'room/lobby' AND sequence_number = ";

    [Fact]
    public async Task The_last_backup_with_the_events_stays_until_the_operator_removes_it()
    {
        var site = await WithMessagesAsync();
        await site.BackUpAsync();
        var whole = await site.BackUpAsync();
        await site.AskAsync(LoseOne + 2);

        for (var night = 0; night < 2; night++)
            await site.ExpectToolAsync(
                ["backup", site.Backups, "--keep", "1"],
                1,
                $"kept: {whole}",
                "has lost 1 events"
            );

        var lacking = Directory.GetDirectories(site.Backups).Except([whole]).Single();
        Assert.Equal(1, (await ToolTests.RunAsync("verify", lacking)).Code);
        Directory.Delete(whole, recursive: true);
        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 0, "has lost 1 events");
        await site.AskAsync(LoseOne + 3);
        await site.ExpectToolAsync(["backup", site.Backups, "--keep", "1"], 1, "kept:", "has lost 2 events");
    }

    [Fact]
    public async Task A_node_warns_when_a_scheduled_backup_lacks_events_that_an_older_one_has()
    {
        var site = await WithMessagesAsync();
        var whole = await site.BackUpAsync();
        await site.AskAsync(LoseOne + 2);
        (site.Schedule.Folder, site.Schedule.Schedule, site.Schedule.Keep) = (site.Backups, "* * * * * ?", 1);

        await site.Node.StopAsync();
        site.Launch();

        await site.WarnsAsync("has lost 1 events");
        await site.WarnsAsync("A backup is kept beyond");
        Assert.True(Directory.Exists(whole));
    }

    private async Task<FileSite> WithMessagesAsync()
    {
        var site = await NewSite("database").StartAsync();
        for (var bytes = 1; bytes <= 4; bytes++)
            await site.SendAsync(bytes);
        return site;
    }
}
