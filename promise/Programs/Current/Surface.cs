using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Promise.Current;

/// <summary>What operators have in scripts and files: the sample's routes and settings, and the tool's verbs.</summary>
/// <param name="build">Is recorded, or has to offer what was recorded.</param>
/// <param name="release">The folder of the release.</param>
/// <param name="folder">For a node's data.</param>
internal sealed partial class Surface(Build build, string release, string folder)
{
    private static readonly string[] s_routes =
    [
        "GET /", "GET /ws", "GET /ws/files/none", "POST /ws/files/none", "OPTIONS /ws/files/none", "GET /health/live", "GET /health/ready",
        "GET /CAMServer/healthcheck", "HEAD /CAMServer/healthcheck", "GET /cluster/status", "GET /cluster/api/id", "GET /account/me", "GET /account/oidc",
        "POST /account/sign-in", "POST /account/register", "POST /account/sign-out",
        .. from route in (string[])
           [
               "GET /cluster", "GET /cluster/centre.js", "POST /account/users", "POST /cluster/nodes/none/drain", "DELETE /cluster/nodes/none/drain",
               "POST /cluster/singletons/none/switch",
               .. "nodes rooms conferences jobs events settings audit overview bundle".Split(' ').Select(view => $"GET /cluster/api/{view}"),
               .. "drain undrain mode settings switch move submit cancel retry".Split(' ').Select(action => $"POST /cluster/api/{action}"),
           ]
           from query in (string[])["", "?user=operator"]
           select route + query,
    ];

    /// <summary>Settings that the node's own list of its configuration does not have.</summary>
    private static readonly string[] s_otherSettings =
    [
        "SignIn:Accounts=true", "SignIn:Register=true", "SignIn:Domain=chat.example.com", "SignIn:Oidc:Authority=", "SignIn:Oidc:ClientId=chat",
        "SignIn:Oidc:ClientSecret=none", "SignIn:Oidc:Name=SSO", "SignIn:Oidc:Admin=groups=admins", "SignIn:Proxy:From=192.0.2.1",
        "SignIn:Proxy:Header=X-User", "SignIn:Proxy:Admin=X-Groups=admins", "Cluster:Descriptions:node1=The first", "Cluster:AllowPlaintext=true",
        "Cluster:Controllers:node-controller:Hosts=node1", "Cluster:Controllers:node-controller:Mode=Sticky",
    ];

    private string Store => $"sqlite:{Path.Combine(folder, "cluster.db")}";

    public IEnumerable<Check> Checks() =>
    [
        new($"The sample takes the settings of {Path.GetFileName(release)}, has their defaults, and answers its routes alike", SampleAsync),
        new($"The tool has the verbs and flags of {Path.GetFileName(release)}", async () => Recorded.ExpectIn(await VerbsAsync(), Read("verbs"))),
    ];

    public async Task WriteAsync()
    {
        await using var node = await build.StartAsync("node1", folder, Store);
        var files = Directory.GetFiles(Path.Combine(build.Root, "src/Cluster.Sample/bin/Release/net10.0/wwwroot"))
            .Select(file => $"GET /{Path.GetFileName(file)}");
        Recorded.Write(Path.Combine(release, "routes.json"), await RoutesAsync(node.Address, [.. s_routes, .. files.Order(StringComparer.Ordinal)]));
        Recorded.Write(Path.Combine(release, "settings.json"), await SettingsAsync(node.Address));
        Recorded.Write(Path.Combine(release, "verbs.json"), await VerbsAsync());
    }

    private JsonObject Read(string name) => Recorded.Read(Path.Combine(release, $"{name}.json"));

    private async Task SampleAsync()
    {
        var settings = Read("settings");
        await using (var node = await build.StartAsync("node1", folder, Store))
        {
            Recorded.ExpectIn(await SettingsAsync(node.Address), settings);
            Recorded.ExpectIn(await RoutesAsync(node.Address, Read("routes").Select(route => route.Key)), Read("routes"));
            await node.StopAsync();
        }

        string[] all = [.. settings.Select(setting => $"{setting.Key}={setting.Value}"), .. s_otherSettings];
        await using var configured = await build.StartAsync("node1", folder, Store, all.Select(setting => $"--{setting}"));
        Recorded.ExpectIn(await SettingsAsync(configured.Address), settings);
    }

    /// <summary>Status and content type of each route, and the members of a JSON answer.</summary>
    private static async Task<JsonObject> RoutesAsync(Uri node, IEnumerable<string> routes)
    {
        var answers = new JsonObject();
        foreach (var route in routes)
        {
            using var answer = await Web.SendAsync(node, route, route.StartsWith("POST", StringComparison.Ordinal) ? "{}" : null);
            var type = answer.Content.Headers.ContentType?.MediaType;
            var found = answers[route] = new JsonObject { ["status"] = (int)answer.StatusCode, ["type"] = type };
            if (type != "application/json" || await answer.Content.ReadAsStringAsync() is not { Length: > 0 } text) continue;
            found["members"] = new JsonObject(JsonNode.Parse(text)!.AsObject().Select(member => KeyValuePair.Create(member.Key, (JsonNode?)true)));
        }

        return answers;
    }

    /// <summary>Each setting with its value, without those that differ from start to start or are hidden.</summary>
    private static async Task<JsonObject> SettingsAsync(Uri node)
    {
        var configuration = (await Web.JsonAsync(node, "GET /cluster/api/bundle?user=operator"))["configuration"]!.AsArray();
        return new JsonObject(configuration.Select(row => KeyValuePair.Create((string)row!["key"]!, row["value"]?.DeepClone()))
            .Where(setting => !OwnToAStart().IsMatch(setting.Key)));
    }

    private async Task<JsonObject> VerbsAsync(params string[] verb)
    {
        var help = (await build.ToolAsync([.. verb, "--help"])).Split("Commands:");
        var found = new JsonObject();
        foreach (Match flag in Flag().Matches(help[0])) found[flag.Groups[1].Value] = true;
        foreach (Match below in Verb().Matches(help.ElementAtOrDefault(1) ?? ""))
        {
            var name = below.Groups[1].Value;
            found[name] = name is "reappend" or "recover" or "replay" or "simulate" ? [] : await VerbsAsync([.. verb, name]); // Tool/Verbs.cs runs these.
        }

        return found;
    }

    [GeneratedRegex("^Cluster:(Data|Secret|Store:Sqlite|Node:Clients|Retention:JournalAge)$")]
    private static partial Regex OwnToAStart();

    [GeneratedRegex(@"^  (--[a-z-]+)", RegexOptions.Multiline)]
    private static partial Regex Flag();

    [GeneratedRegex(@"^  ([a-z]+) ", RegexOptions.Multiline)]
    private static partial Regex Verb();
}
