using System.Security.Cryptography;
using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>Uses every feature of the 0.2.0 sample server that stores something, and reads all of it back.</summary>
internal static class FeaturesOf020
{
    private const string Lobby = "'room':'lobby'";
    private const string Busy = "'room':'会議 busy'";
    private const string Team = "'private':'team-0123456789abcdef'";
    private const string Board = "'conference':'board'";
    private const string Job = "0190f3a0-0000-7000-8000-000000000001";

    private static readonly (string User, string Command)[] s_script =
    [
        ("ann", $"'cmd':'create',{Lobby},'title':'The lobby','topic':'Be kind'"),
        ("bob", $"'cmd':'join',{Lobby}"),
        ("eve", $"'cmd':'join',{Lobby}"),
        ("ann", $"'cmd':'say',{Lobby},'text':'first needle'"),
        ("bob", $"'cmd':'say',{Lobby},'text':'a reply','reply':4"),
        ("bob", $"'cmd':'say',{Lobby},'text':'a mistake'"),
        ("ann", $"'cmd':'edit',{Lobby},'seq':4,'text':'edited needle'"),
        ("bob", $"'cmd':'delete',{Lobby},'seq':6"),
        ("bob", $"'cmd':'react',{Lobby},'seq':4,'text':'👍'"),
        ("ann", $"'cmd':'do',{Lobby},'act':'moderator','whom':'bob'"),
        ("ann", $"'cmd':'do',{Lobby},'act':'ban','whom':'eve'"),
        ("ann", $"'cmd':'do',{Lobby},'act':'topic','text':'Be brief'"),
        ("bob", $"'cmd':'read',{Lobby},'seq':4"),
        ("ann", $"'cmd':'create',{Team},'title':'Team'"),
        ("ann", $"'cmd':'say',{Team},'text':'needle before bob'"),
        ("ann", $"'cmd':'do',{Team},'act':'invite','whom':'bob'"),
        ("ann", $"'cmd':'do',{Team},'act':'invite','whom':'eve'"),
        ("bob", $"'cmd':'join',{Team}"),
        ("ann", $"'cmd':'say',{Team},'text':'needle for bob'"),
        ("ann", $"'cmd':'do',{Team},'act':'close'"),
        ("ann", "'cmd':'join','direct':'bob'"),
        ("ann", "'cmd':'say','direct':'bob','text':'between us'"),
        ("ann", $"'cmd':'schedule',{Board},'lobby':true,'expected':5,'peopleMax':9,'media':[]"),
        ("ann", $"'cmd':'join',{Board}"),
        ("bob", $"'cmd':'join',{Board}"),
        ("ann", $"'cmd':'do',{Board},'act':'admit','whom':'bob'"),
        ("bob", $"'cmd':'join',{Board}"),
        ("bob", $"'cmd':'say',{Board},'text':'thank you'"),
        ("ann", $"'cmd':'do',{Board},'act':'host','whom':'bob'"),
        ("ann", $"'cmd':'do',{Board},'act':'lock'"),
        ("bob", $"'cmd':'leave',{Board}"),
        ("ann", $"'cmd':'leave',{Board}"),
        ("ann", "'cmd':'create','conference':'over'"),
        ("ann", "'cmd':'do','conference':'over','act':'end'"),
        ("bob", "'cmd':'status','show':'busy','text':'writing'"),
        ("ann", $"'cmd':'join',{Busy}"),
        .. Enumerable.Range(0, 1_100).Select(i => ("ann", $"'cmd':'say',{Busy},'text':'line {i}'")),
    ];

    private static readonly (string User, string Command)[] s_questions =
    [
        .. from user in (string[])["ann", "bob", "eve"]
        from command in (string[])
            [
                "'cmd':'rooms'",
                "'cmd':'search','text':'needle','limit':20",
                $"'cmd':'state',{Board}",
                $"'cmd':'members',{Lobby},'limit':9",
                $"'cmd':'history',{Lobby},'after':0,'limit':99",
                $"'cmd':'history',{Team},'after':0,'limit':99",
            ]
        select (user, command),
        ("bob", "'cmd':'history','direct':'ann','after':0,'limit':99"),
        .. ((int[])[0, 500, 1_000]).Select(after => ("ann", $"'cmd':'history',{Busy},'after':{after},'limit':500")),
        ("eve", $"'cmd':'join',{Lobby}"),
        ("eve", $"'cmd':'join',{Board}"),
        ("eve", "'cmd':'join','conference':'over'"),
        ("bob", $"'cmd':'say',{Team},'text':'it is closed'"),
    ];

    public static async Task UseAsync(Uri node)
    {
        await RawUser.RunAsync(node, s_script);
        using var ann = await RawUser.ConnectAsync(node, "ann");
        var content = new byte[300_000]; // Two pieces.
        content.AsSpan(262_000, 300).Fill(7);
        var file = await ann.UploadAsync(node, Lobby, content);
        await ann.DoAsync($"'cmd':'say',{Lobby},'text':'the plan','files':['{file}']");

        await Web.CookieAsync(node, "register", "Nora");
        await Web.JsonAsync(
            node,
            "POST /account/users?user=operator",
            "{'name':'Omar','password':'a long password','admin':true}"
        );
        await Web.JsonAsync(node, "POST /cluster/api/settings?user=operator", "{'Jobs:Attempts':'7'}");
        await Web.JsonAsync(
            node,
            "POST /cluster/api/submit?user=operator",
            $"{{'kind':'announce','input':'news: hello','id':'{Job}'}}"
        );
        await Expect.UntilAsync(
            "the job is done",
            async () => (await JobAsync(node)).ToJsonString(),
            job => job.Contains("message 2", StringComparison.Ordinal)
        );
    }

    /// <summary>Reads everything that <see cref="UseAsync"/> has stored. Changes no room.</summary>
    public static async Task<JsonObject> ReadAsync(Uri node)
    {
        var answers = await RawUser.RunAsync(node, s_questions);
        using var ann = await RawUser.ConnectAsync(node, "ann");
        var message = await ann.DoAsync($"'cmd':'history',{Lobby},'before':999,'limit':1");
        var address = await ann.DoAsync($"'cmd':'file',{Lobby},'file':'{message["items"]![0]!["files"]![0]!["id"]}'");
        answers["file"] = Convert.ToHexStringLower(
            SHA256.HashData(await Web.Http.GetByteArrayAsync(new Uri(node, (string)address["url"]!)))
        );
        foreach (var name in (string[])["nora", "Omar"])
            answers[name] = await Web.JsonAsync(
                node,
                "GET /account/me",
                cookie: await Web.CookieAsync(node, "sign-in", name)
            );
        answers["job"] = await JobAsync(node);
        foreach (var view in (string[])["settings", "audit"])
            answers[view] = await Web.JsonAsync(node, $"GET /cluster/api/{view}?user=operator");
        answers["settings"] = answers["settings"]!["settings"]!
            .AsArray()
            .Single(row => $"{row!["key"]}".EndsWith("Attempts", StringComparison.Ordinal))!
            .DeepClone();
        answers["audit"] = answers["audit"]!["audit"]!.AsArray()[^1]!.DeepClone();
        return answers;
    }

    private static Task<JsonNode> JobAsync(Uri node) =>
        Web.JsonAsync(node, $"GET /cluster/api/jobs?user=operator&id={Job}");
}
