using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>Released servers and this build in one cluster, as during a rolling update and its way back.</summary>
/// <param name="build">This build.</param>
/// <param name="released">The last release.</param>
/// <param name="older">The release before that.</param>
/// <param name="folder">For the data of nodes.</param>
internal sealed class Beside(Build build, Build released, Build older, string folder)
{
    public IEnumerable<Check> Checks() =>
        [
            new(
                "On SQLite, a node of the last release works beside a new one, and starts again on the migrated file",
                () => RunAsync("sqlite", $"sqlite:{folder}/cluster.db")
            ),
            new("On PostgreSQL, it does the same", async () =>
                await RunAsync("postgres", $"postgres:{await SharedPostgres.NewDatabaseAsync()}")
            ),
            new("A new node refuses to start beside an older one, and starts once that has stopped", RefuseAsync),
        ];

    private async Task RefuseAsync()
    {
        var data = Path.Combine(folder, "older");
        var store = $"sqlite:{data}/cluster.db";
        await using var old = await older.StartAsync("old", data, store);
        await SayAsync(old.Address, 2);

        var refusal = await Expect.ThrowsAsync<InvalidOperationException>(() => build.StartAsync("new", data, store));

        Expect.True(refusal.Message.Contains("ended with 64", StringComparison.Ordinal), refusal.Message);
        Expect.True(refusal.Message.Contains("older than 0.5.0", StringComparison.Ordinal), refusal.Message);
        await SayAsync(old.Address, 3);
        await old.StopAsync();
        await using var current = await build.StartAsync("new", data, store);
        await SayAsync(current.Address, 4);
    }

    private static async Task SayAsync(Uri node, long expected)
    {
        using var ann = await RawUser.ConnectAsync(node, "ann");
        for (var room = 0; room < 20; room++)
        {
            await ann.DoAsync($"'cmd':'join','room':'room{room}'");
            Expect.Equal(
                expected,
                (long)(await ann.DoAsync($"'cmd':'say','room':'room{room}','text':'hello'"))["seq"]!
            );
        }
    }

    private static async Task<string?> UserAsync(Uri node, string cookie) =>
        (string?)(await Web.JsonAsync(node, "GET /account/me", cookie: cookie))["user"];

    /// <summary>This tool repairs the store from the released one's backup, and the released node serves the file again.</summary>
    private async Task ExpectFilesPutBackAsync(string data, string store, Uri old)
    {
        var before = await FeaturesOf030.ReadAsync(old);
        var backups = Path.Combine(data, "backups");
        string[] options = ["--store", store, .. Build.FilesOption(data)];
        await released.ToolAsync(["backup", backups, .. options]);
        var objects = Directory
            .GetFiles(Build.FilesIn(data), "*", SearchOption.AllDirectories)
            .Where(path => Path.GetFileName(path).Length == 32)
            .ToList();
        Expect.True(objects.Count > 0, "The folder has files");
        foreach (var path in objects)
            await File.WriteAllBytesAsync(path, new byte[new FileInfo(path).Length]);

        await build.ToolAsync(["files", "put-back", backups, .. options]);

        Recorded.ExpectIn(await FeaturesOf030.ReadAsync(old), before);
        await build.ToolAsync(["backup", backups, "--keep", "1", .. options]);
        await released.ToolAsync("verify", Directory.GetDirectories(backups).Single());
    }

    private async Task RunAsync(string kind, string store)
    {
        var data = Path.Combine(folder, kind);
        Directory.CreateDirectory(Build.FilesIn(data));
        await using var old = await released.StartAsync("old", data, store, FeaturesOf050.Settings);
        var cookie = await Web.CookieAsync(old.Address, "register", "wilma");
        await SayAsync(old.Address, 2);

        await using var current = await build.StartAsync(
            "new",
            data,
            store,
            ["--Cluster:Files:Store=folder", .. FeaturesOf050.Settings]
        );
        await SayAsync(current.Address, 3);
        var members = JsonNode.Parse(await build.ToolAsync("status", "--json", "--store", store))![
            "members"
        ]!.AsArray();
        var roles = members.ToDictionary(member => $"{member!["name"]}", member => $"{member!["roles"]}".Split(','));

        // The released node turns off what a member does not announce. The default retention differs.
        Expect.Contains(
            roles["new"],
            roles["old"].Where(role => !role.Contains(":retention=", StringComparison.Ordinal))
        );
        await FeaturesOf020.UseAsync(old.Address);
        await Expect.UntilAsync(
            "the released node's cache knows of the first admin",
            () => Web.JsonAsync(old.Address, "GET /account/me"),
            me => !$"{me}".Contains("\"code\"", StringComparison.Ordinal)
        );
        var ofOld = await FeaturesOf020.ReadAsync(old.Address);
        ofOld["job"]!.AsObject().Remove("node"); // The node that answers.
        Recorded.ExpectIn(await FeaturesOf020.ReadAsync(current.Address), ofOld);

        // Written through the new node, into rooms of both.
        var issued = await FeaturesOf021.UseAsync(current.Address);

        // The released one first: a few seconds after a user has left, the export gains when that user was last seen.
        var ofReleased = await FeaturesOf021.ReadAsync(old.Address);
        Recorded.ExpectIn(await FeaturesOf021.ReadAsync(current.Address), ofReleased);
        await FeaturesOf021.ExpectAcceptedAsync(old, issued);

        await FeaturesOf030.UseAsync(current.Address);
        Recorded.ExpectIn(await FeaturesOf030.ReadAsync(current.Address), await FeaturesOf030.ReadAsync(old.Address));
        await ExpectFilesPutBackAsync(data, store, old.Address);
        await FeaturesOf040.UseAsync(current.Address);
        Recorded.ExpectIn(await FeaturesOf040.ReadAsync(current.Address), await FeaturesOf040.ReadAsync(old.Address));

        // Through the released node, which offers these only while all members announce what it asks for.
        await FeaturesOf050.UseAsync(old.Address, archive => released.ImportAsync(archive, store, data), data);
        Recorded.ExpectIn(await FeaturesOf050.ReadAsync(current.Address), await FeaturesOf050.ReadAsync(old.Address));

        Expect.Equal("wilma", await UserAsync(current.Address, cookie));
        Expect.Equal("wilma", await UserAsync(old.Address, await Web.CookieAsync(current.Address, "sign-in", "wilma")));

        await old.StopAsync();
        await using var again = await released.StartAsync("old", data, store);
        await Web.JsonAsync(current.Address, "POST /account/sign-out", "{}", cookie);
        Expect.Equal(null, await UserAsync(current.Address, cookie));
        await current.StopAsync();
        await SayAsync(again.Address, 4);
    }
}
