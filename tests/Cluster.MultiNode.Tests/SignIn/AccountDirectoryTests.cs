using System.Text.Json.Nodes;
using ActorCluster.Cli;
using ActorCluster.Client;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.SignIn;

[Trait(Needs.Name, Needs.Processes)]
public sealed class AccountDirectoryTests(SharedSample sample) : IClassFixture<SharedSample>
{
    private readonly SampleCluster _cluster = sample.Cluster;

    [Fact]
    public async Task Names_are_resolved_as_the_sign_in_resolves_them_and_user_in_the_query_names_anybody()
    {
        using Browser lena = new(),
            rene = new(),
            local = new();
        await CallAsync(lena, "POST /account/register", """{"name":"Lena","password":"correct horse"}""");
        await CallAsync(rene, "POST /account/register", """{"name":"Ren\u00e9","password":"correct horse"}""");

        await CallAsync(lena, "PUT /api/chat/direct/rene%CC%81/members/me");
        await CallAsync(lena, "POST /api/chat/direct/RENE/messages", """{"text":"call me"}""");

        var conversation = Assert.Single((await CallAsync(rene, "GET /api/chat/rooms"))["rooms"]!.AsArray())!;
        Assert.Equal(("Lena", 1), ((string?)conversation["direct"], (int)conversation["unread"]!));
        Assert.Equal("UnknownUser", (string?)(await CallAsync(lena, "PUT /api/chat/direct/omar/members/me"))["code"]);
        Assert.Equal(
            "Ren\u00e9",
            (string?)(await CallAsync(lena, "GET /api/chat/users?text=REN"))["profiles"]![0]!["user"]
        );
        Assert.Equal(1, (int?)(await CallAsync(local, "PUT /api/chat/direct/omar/members/me?user=ann"))["seq"]);
        Assert.Equal(2, (await CallAsync(local, "GET /api/chat/all-rooms?user=operator"))["rooms"]!.AsArray().Count);

        await CallAsync(rene, "POST /account/display-name", """{"displayName":"R. Müller"}""");
        Assert.Equal(
            "Ren\u00e9",
            (string?)(await CallAsync(lena, "GET /api/chat/users?users=r.%20muller"))["profiles"]![0]!["user"]
        );
        await CallAsync(lena, "POST /account/display-name", """{"displayName":"R. Müller"}""");
        Assert.Empty((await CallAsync(lena, "GET /api/chat/users?users=r.%20muller"))["profiles"]!.AsArray());

        await SeeChangesAsync(local);
        await ModerateAsync();
    }

    [Fact]
    public async Task An_imported_author_is_shown_by_name()
    {
        using Browser mia = new(),
            local = new();
        await CallAsync(mia, "POST /account/register", """{"name":"Mia","password":"correct horse"}""");
        var archive = Directory.CreateDirectory(_cluster.Folder.At("archive")).FullName;
        await File.WriteAllLinesAsync(
            Path.Combine(archive, "history.jsonl"),
            [
                """{"kind":"archive","version":1}""",
                """{"kind":"user","user":"U1","name":"Bo Ek"}""",
                """{"kind":"end"}""",
            ]
        );
        string[] import = ["history", "import", archive, "--store", $"sqlite:{_cluster.Store}"];
        Assert.Equal(0, await Tool.RunAsync(import, TextWriter.Null, TextWriter.Null));

        foreach (var (browser, caller) in new[] { (mia, ""), (local, "&user=ann") })
            Assert.Equal(
                "Bo Ek",
                (string?)
                    (await CallAsync(browser, $"GET /api/chat/users?users=U1{caller}"))["profiles"]![0]!["displayName"]
            );
    }

    private async Task SeeChangesAsync(Browser local)
    {
        await using var ann = await ConnectAsync("ann");
        var changed = new TaskCompletionSource<IReadOnlyList<string>>(
            TaskCreationOptions.RunContinuationsAsynchronously
        );
        ann.ProfilesChanged += users => changed.TrySetResult(users);
        Assert.Equal(new("Lena", "R. Müller") { IsAmbiguous = true }, Assert.Single(await ann.UsersAsync(["Lena"])));

        await CallAsync(local, "POST /account/users/lock?user=operator", """{"name":"Lena"}""");

        Assert.Equal(["Lena"], await changed.Task.WaitAsync(TimeSpan.FromSeconds(30)));
        Assert.True(Assert.Single(await ann.UsersAsync(["Lena"])).IsLocked);
    }

    private async Task ModerateAsync()
    {
        await using var owner = await ConnectAsync("olga");
        await using var admin = await ConnectAsync("operator");
        await owner.JoinAsync("yard");
        var spam = await owner.SayAsync("yard", "spam");
        await admin.JoinAsync("yard");

        Assert.Equal((false, true), ((await owner.InfoAsync("yard")).IsAdmin, (await admin.InfoAsync("yard")).IsAdmin));
        await admin.PinMessageAsync("yard", spam);
        await admin.DeleteAsync("yard", spam);
        await admin.DoAsync("yard", "ban", "olga");
        Assert.Equal(
            ErrorCodes.Removed,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => owner.JoinAsync("yard"))).Code
        );
    }

    private async Task<ClusterClient> ConnectAsync(string user)
    {
        var client = new ClusterClient(new ClusterClientOptions { Hosts = [_cluster[0].Clients], User = user });
        await client.ConnectAsync();
        return client;
    }

    private async Task<JsonNode> CallAsync(Browser browser, string route, string? body = null)
    {
        using var answer = await browser.SendAsync(
            new HttpMethod(route.Split(' ')[0]),
            new Uri(_cluster[0].Clients, route.Split(' ')[1]),
            body
        );
        return JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
    }
}
