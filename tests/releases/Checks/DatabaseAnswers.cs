using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>Asks a build about a recorded database. The release's own answers are recorded, and later builds must give the same.</summary>
/// <param name="build">Is asked.</param>
/// <param name="release">Wrote the database.</param>
/// <param name="database">As it was recorded; it is changed.</param>
/// <param name="folder">For the data of nodes.</param>
internal sealed class DatabaseAnswers(Build build, Release release, Database database, string folder)
{
    /// <param name="issued">The cookie, links and protected text that the release handed out; null for 0.2.0.</param>
    /// <param name="goOn">Gets the node after it has answered.</param>
    public async Task<JsonObject> OfSampleAsync(JsonNode? issued, Func<ServerProcess, Task> goOn)
    {
        if (issued is null)
        {
            await using var plain = await build.StartAsync("node1", folder, database.Store);
            var found = await FeaturesOf020.ReadAsync(plain.Address);
            await goOn(plain);
            return found;
        }

        StoredRows.ExpectIn(database, release);
        var end = StoredRows.MakeRecent(database, release);
        await using var receiver = new WebhookReceiver(status: 204);
        await receiver.StartAsync();
        await using var node = await (build with { Proxy = receiver.Url }).StartAsync(
            "node1",
            folder,
            database.Store,
            [
                .. receiver.FeedSettings,
                .. receiver.NotifySettings,
                // The recordings were made with these two.
                "--Cluster:Webhooks:archive:ReplyNotices=false",
                "--Cluster:Notify:Webhook:Events=in,out,lost,link,failover,store,checker,schedule",
                FeaturesOf021.LogsCookies,
                .. FeaturesOf050.Settings,
            ]
        );
        var condition = release.Has050 ? await FeaturesOf050.ConditionAsync(node.Address) : null; // It closes soon.
        var feed = await Webhooks.FeedAsync(receiver); // First, because what follows adds events.
        var answers = await FeaturesOf020.ReadAsync(node.Address);
        answers["0.2.1"] = await FeaturesOf021.ReadAsync(node.Address);
        answers["returns"] = await FeaturesOf021.ReturnAsync(node.Address);
        if (release.Has030)
        {
            answers["0.3.0"] = await FeaturesOf030.ReadAsync(node.Address);
            answers["returns of 0.3.0"] = await FeaturesOf030.ReturnAsync(node.Address);
        }

        if (release.Has040)
            answers["0.4.0"] = await FeaturesOf040.ReadAsync(node.Address);
        if (release.Has050)
        {
            answers["0.5.0"] = await FeaturesOf050.ReadAsync(node.Address);
            answers["condition"] = condition;
            await FeaturesOf050.ExpectPushAsync(node.Address, receiver);
        }

        answers["usage"] = await UsageOfKilledNodeAsync(node.Address);
        answers["feed"] = feed;
        answers["notification"] = await Webhooks.NotificationAsync(receiver, end);
        await FeaturesOf021.ExpectAcceptedAsync(node, issued);
        await goOn(node);
        return answers;
    }

    /// <summary>What the application reads, and the content types of the browser SDK's modules at their URLs.</summary>
    public async Task<JsonNode> OfApplicationAsync(JsonNode issued)
    {
        await using var application = await build.StartApplicationAsync(folder, database.Store);
        var answers = await Web.JsonAsync(application.Address, $"GET /stored?text={issued["protected"]}");
        if (release.Has030)
        {
            // Before any call, which would fire the timer without its row.
            const string Events = "SELECT count(*) FROM ac_journal WHERE persistence_id = 'entity/alarm/soon'";
            await Expect.UntilAsync(
                "the stored timer fires",
                () => Task.FromResult(database.Run(Events)),
                count => count == 2,
                seconds: 60
            );
            answers["entities"] = await Web.JsonAsync(application.Address, "GET /entities");
        }

        if (release.Has040)
        {
            await Expect.UntilAsync(
                "the waiting effects are handed over",
                () => Task.FromResult(database.Run("SELECT count(*) FROM ac_effect")),
                count => count == 0,
                seconds: 90
            );
            answers["bookings"] = await Web.JsonAsync(application.Address, "GET /bookings");
            answers["inbox"] = await Web.JsonAsync(application.Address, "GET /inbox");
        }

        if (release.Has050)
            answers["reminders"] = await Web.JsonAsync(application.Address, "GET /reminders");

        foreach (var line in File.ReadLines(Release.Last.At("browser-sdk.txt")))
        {
            if (line.Split(' ') is not ["module", var module])
                continue;
            using var served = await Web.SendAsync(application.Address, $"GET /_content/ActorCluster.Gateway/{module}");
            answers[module] = served.EnsureSuccessStatusCode().Content.Headers.ContentType?.MediaType;
        }

        return answers;
    }

    private static async Task<JsonNode> UsageOfKilledNodeAsync(Uri node)
    {
        var history = (await Web.JsonAsync(node, "GET /cluster/api/history?user=operator"))["history"]!.AsArray();
        var samples = history.Single(row => (string?)row!["name"] == "node2")!.DeepClone().AsObject();
        samples.Remove("at");
        return samples;
    }
}
