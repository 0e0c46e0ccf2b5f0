using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>Has a release write both databases and their backups with every feature in use, and records its answers on them.</summary>
internal sealed class DatabaseRecorder(Build build, Release release, string folder)
{
    public Task WriteAsync() => Task.WhenAll(WriteAsync("sqlite"), WriteAsync("postgres"));

    private async Task WriteAsync(string kind)
    {
        var data = Path.Combine(folder, kind);
        var database = await Database.NewAsync(kind, data);
        Directory.CreateDirectory(Build.FilesIn(data));
        var issued = await UseSampleAsync(database, data);
        await HoldBackFeedAsync(database, data);
        await using (var application = await build.StartApplicationAsync(data, database.Store, "--HoldsBack=true"))
        {
            await Web.JsonAsync(application.Address, "POST /bookings");
            await Web.JsonAsync(application.Address, "POST /inbox");
            issued["protected"] = (string?)(await Web.JsonAsync(application.Address, "POST /store"))["protected"];
            await Web.JsonAsync(application.Address, "POST /entities");
            await Web.JsonAsync(application.Address, "POST /reminders");
            await application.StopAsync();
        }

        await database.PackAsync(release);
        await Archive.PackAsync(Build.FilesIn(data), release.At($"{kind}.files.tar.gz"));
        await build.ToolAsync([
            "backup",
            Path.Combine(data, "backups"),
            "--store",
            database.Store,
            .. Build.FilesOption(data),
        ]);
        await Archive.PackAsync(
            Directory.GetDirectories(Path.Combine(data, "backups")).Single(),
            release.At($"{kind}.backup.tar.gz")
        );

        var asked = new DatabaseAnswers(build, release, database, data);
        Recorded.Write(
            release.At($"{kind}.answers.json.gz"),
            await asked.OfSampleAsync(issued, node => node.StopAsync())
        );
        Recorded.Write(release.At($"{kind}.issued.json"), issued);
        Recorded.Write(release.At($"{kind}.application.json"), await asked.OfApplicationAsync(issued));
    }

    /// <summary>Two nodes, of which one is killed and one stops gracefully.</summary>
    private async Task<JsonObject> UseSampleAsync(Database database, string data)
    {
        await using var first = await build.StartAsync(
            "node1",
            data,
            database.Store,
            "--Cluster:Schedules:news:Job=announce",
            "--Cluster:Schedules:news:Cron=0 0 0 1 1 ? 2099"
        );
        await using var second = await build.StartAsync(
            "node2",
            data,
            database.Store,
            ["--Cluster:Files:Store=folder", .. FeaturesOf050.Settings]
        );
        var issued = await FeaturesOf021.UseAsync(first.Address);
        await FeaturesOf030.UseAsync(second.Address);
        await FeaturesOf040.UseAsync(second.Address);
        await FeaturesOf050.UseAsync(second.Address, archive => build.ImportAsync(archive, database.Store, data), data);
        await FeaturesOf050.FailJobAsync(first.Address);
        await UntilStoredAsync(database, "ac_job WHERE state = 'Failed'"); // Before the next step allows more attempts.
        await FeaturesOf020.UseAsync(first.Address);
        await UntilStoredAsync(database, StoredRows.SettledSegment(release)); // So that the erasure has to rewrite a segment.
        await FeaturesOf021.EraseAsync(first.Address);
        await UntilStoredAsync(
            database,
            "ac_search2_state WHERE seen >= (SELECT max(ordering) FROM ac_journal WHERE manifest = 'room.deleted.v1')"
        );
        await UntilStoredAsync(database, StoredRows.SettledSegment(release));
        await UntilStoredAsync(database, "ac_condition WHERE code = 'jobs-failed'");
        await UntilStoredAsync(database, "ac_usage WHERE node = 'node2'");
        await build.ToolAsync([
            "backup",
            Path.Combine(data, "earlier-backups"),
            "--store",
            database.Store,
            .. Build.FilesOption(data),
        ]);
        await second.KillAsync();
        await UntilStoredAsync(database, "ac_event WHERE kind = 'lost'");
        await first.StopAsync();
        return issued;
    }

    /// <summary>The receiver fails, so the feed's cursors stay before these events.</summary>
    private async Task HoldBackFeedAsync(Database database, string data)
    {
        await using var receiver = new WebhookReceiver(status: 503);
        await receiver.StartAsync();
        await using var node = await build.StartAsync("node1", data, database.Store, receiver.FeedSettings);
        await Webhooks.CauseEventsAsync(node.Address);
        await FeaturesOf030.LeaveMessageOpenAsync(node.Address);
        await node.StopAsync();
    }

    /// <summary>A segment is rebuilt 30 s after a deletion.</summary>
    private static Task UntilStoredAsync(Database database, string rows) =>
        Expect.UntilAsync(
            $"there is a row in {rows}",
            () => Task.FromResult(database.Run($"SELECT count(*) FROM {rows}") > 0),
            seconds: 120
        );
}
