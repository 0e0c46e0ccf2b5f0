using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorCluster.Releases;

/// <summary>What operators and programs rely on: the sample's routes and settings, the OpenAPI document, and the tool's verbs.</summary>
/// <param name="build">Is recorded, or has to offer what was recorded.</param>
/// <param name="folder">For the data of nodes.</param>
internal sealed partial class Surface(Build build, string folder)
{
    private const string OpenApiRoute = "GET /api/chat/openapi.json";

    private static readonly string[] s_routes =
    [
        "GET /",
        "GET /ws",
        "GET /ws/files/none",
        "POST /ws/files/none",
        "OPTIONS /ws/files/none",
        "GET /health/live",
        "GET /health/ready",
        "GET /CAMServer/healthcheck",
        "HEAD /CAMServer/healthcheck",
        "GET /cluster/status",
        "GET /cluster/api/id",
        "GET /account/me",
        "GET /account/oidc",
        "POST /account/sign-in",
        "POST /account/register",
        "POST /account/sign-out",
        "GET /ws/guest",
        "GET /metrics",
        OpenApiRoute,
        .. "centre.css centre-table.js centre-actions.js centre-usage.js look.css language.js centre-de.json centre-fr.json centre-ja.json"
            .Split(' ')
            .Select(file => $"GET /cluster/{file}"),
        .. from route in (string[])
            [
                "GET /cluster",
                "GET /cluster/centre.js",
                "POST /account/users",
                "POST /cluster/nodes/none/drain",
                "DELETE /cluster/nodes/none/drain",
                "POST /cluster/singletons/none/switch",
                "GET /account/own",
                "GET /account/users",
                .. "password display-name end-session".Split(' ').Select(action => $"POST /account/{action}"),
                .. "reset lock unlock promote demote delete"
                    .Split(' ')
                    .Select(action => $"POST /account/users/{action}"),
                .. "nodes rooms conferences jobs events settings audit overview bundle usage history erasures links live export conditions tasks"
                    .Split(' ')
                    .Select(view => $"GET /cluster/api/{view}"),
                .. "drain undrain mode settings switch move submit cancel retry forget erase"
                    .Split(' ')
                    .Select(action => $"POST /cluster/api/{action}"),
            ]
        from query in (string[])["", "?user=operator"]
        select route + query,
    ];

    /// <summary>Settings that the node's own list of its configuration does not have.</summary>
    private static readonly string[] s_otherSettings =
    [
        "SignIn:Accounts=true",
        "SignIn:Register=true",
        "SignIn:Domain=chat.example.com",
        "SignIn:Oidc:Authority=",
        "SignIn:Oidc:ClientId=chat",
        "SignIn:Oidc:ClientSecret=none",
        "SignIn:Oidc:Name=SSO",
        "SignIn:Oidc:Admin=groups=admins",
        "SignIn:Proxy:From=192.0.2.1",
        "SignIn:Proxy:Header=X-User",
        "SignIn:Proxy:Admin=X-Groups=admins",
        "Cluster:Descriptions:node1=The first",
        "Cluster:Controllers:node-controller:Hosts=node1",
        "Cluster:Controllers:node-controller:Mode=Sticky",
        "SignIn:Guests=false",
        "Metrics:Secret=a-secret-for-the-metrics",
    ];

    /// <summary>What the last release had, and for which the changelog has a step.</summary>
    private static readonly string[] s_removed =
    [
        .. "--former reappend recover replay simulate takesOutboxKeys".Split(' '),
        .. "uncommittedRows failingTimers lacksAssentOf poolDelaySeconds".Split(' '),
        .. "about keys people search".Split(' ').Select(name => $"GET /chat-{name}.js"),
    ];

    /// <summary>The defaults that differ from the last release's, for which the changelog has a step too.</summary>
    private static readonly (string Key, string Value)[] s_changedDefaults =
    [
        ("Retention:JournalRows", "0"),
        ("Jobs:Attempts", "100"),
        ("Limits:UserConnections", "100"),
        ("Limits:UserOpenMessages", "20"),
        ("Notify:Mail:Events", "in,out,lost,failover,store,schedule,condition"),
        ("Notify:Webhook:Events", "in,out,lost,failover,store,schedule,condition"),
    ];

    public IEnumerable<Check> Checks(Release release) =>
        [
            new($"The sample has the defaults of {release.Name}, and answers its routes alike", () =>
                DefaultsAsync(release)
            ),
            new($"The sample takes the settings of {release.Name}", () => ConfiguredAsync(release)),
            new($"The tool has the verbs and flags of {release.Name}", async () =>
                Recorded.ExpectIn(await VerbsAsync(), Recorded.Without(release.Read("verbs.json"), s_removed))
            ),
            new($"The OpenAPI document has all that it had in {release.Name}", async () =>
            {
                await using var node = await StartAsync();
                var served = await Web.JsonAsync(node.Address, OpenApiRoute);
                Expect.Contains(OpenApiFacts.Of(served.AsObject()), OpenApiFacts.Of(release.Read("openapi.json.gz")));
            }),
            new($"The browser SDK has the modules, exports, members and attributes of {release.Name}", async () =>
                Expect.Contains(
                    await build.BrowserSdkAsync(),
                    File.ReadLines(release.At("browser-sdk.txt"))
                        .Where(line => !s_removed.Any(name => line.Split('.', ' ')[^1] == name))
                )
            ),
        ];

    public async Task WriteAsync(Release release)
    {
        await using var node = await StartAsync();
        var openApi = await Web.JsonAsync(node.Address, OpenApiRoute);
        var files = Directory
            .GetFiles(Path.Combine(build.Root, "src/Cluster.Sample/bin/Release/net11.0/wwwroot"))
            .Select(file => $"GET /{Path.GetFileName(file)}");
        Recorded.Write(release.At("settings.json"), await SettingsAsync(node.Address));
        Recorded.Write(
            release.At("routes.json"),
            await RoutesAsync(
                node.Address,
                [.. s_routes, .. ApiRoutes(openApi), .. files.Order(StringComparer.Ordinal)]
            )
        );
        Recorded.Write(release.At("verbs.json"), await VerbsAsync());
        Recorded.Write(release.At("openapi.json.gz"), openApi);
        await File.WriteAllLinesAsync(release.At("browser-sdk.txt"), await build.BrowserSdkAsync());
    }

    /// <summary>Each operation once, for a room of its own that does not exist.</summary>
    private static IEnumerable<string> ApiRoutes(JsonNode openApi) =>
        openApi["paths"]!
            .AsObject()
            .SelectMany(path =>
                path.Value!.AsObject()
                    .Select(operation => $"{operation.Key.ToUpperInvariant()} /api/chat{path.Key}?user=ann")
            )
            .Select(
                (route, i) =>
                    route
                        .Replace("{kind}/{name}", $"rooms/none{i}", StringComparison.Ordinal)
                        .Replace("{seq}", "1", StringComparison.Ordinal)
                        .Replace("{emoji}", "x", StringComparison.Ordinal)
            );

    private Task<ServerProcess> StartAsync(params IEnumerable<string> settings)
    {
        var data = Path.Combine(folder, Path.GetRandomFileName());
        return build.StartAsync("node1", data, $"sqlite:{Path.Combine(data, "cluster.db")}", settings);
    }

    private async Task DefaultsAsync(Release release)
    {
        await using var node = await StartAsync();
        var routes = Recorded.Without(release.Read("routes.json"), s_removed);
        var defaults = release.Read("settings.json");
        foreach (var (key, value) in s_changedDefaults)
            defaults[$"Cluster:{key}"] = value;
        Recorded.ExpectIn(await SettingsAsync(node.Address), defaults);
        Recorded.ExpectIn(await RoutesAsync(node.Address, routes.Select(route => route.Key)), routes);
    }

    private async Task ConfiguredAsync(Release release)
    {
        var recorded = release.Read("settings.json").Select(setting => $"{setting.Key}={setting.Value}");
        await using var node = await StartAsync(recorded.Union(s_otherSettings).Select(setting => $"--{setting}"));
        Recorded.ExpectIn(await SettingsAsync(node.Address), release.Read("settings.json"));
    }

    /// <summary>Status and content type of each route, and the members of a JSON answer.</summary>
    private static async Task<JsonObject> RoutesAsync(Uri node, IEnumerable<string> routes)
    {
        var answers = new JsonObject();
        foreach (var route in routes)
        {
            using var answer = await Web.SendAsync(
                node,
                route,
                route.Split(' ')[0] is "POST" or "PUT" or "PATCH" ? "{}" : null
            );
            var type = answer.Content.Headers.ContentType?.MediaType;
            var found = answers[route] = new JsonObject { ["status"] = (int)answer.StatusCode, ["type"] = type };
            // The keys of a catalog of texts are English sentences, which may be reworded.
            if (
                type is not ("application/json" or "application/problem+json")
                || route.EndsWith(".json", StringComparison.Ordinal)
            )
                continue;
            if (await answer.Content.ReadAsStringAsync() is not { Length: > 0 } text)
                continue;
            found["members"] = new JsonObject(
                JsonNode.Parse(text)!.AsObject().Select(member => KeyValuePair.Create(member.Key, (JsonNode?)true))
            );
        }

        return answers;
    }

    /// <summary>Each setting with its value, without those that differ from start to start or are hidden.</summary>
    private static async Task<JsonObject> SettingsAsync(Uri node)
    {
        var configuration = (await Web.JsonAsync(node, "GET /cluster/api/bundle?user=operator"))[
            "configuration"
        ]!.AsArray();
        return new JsonObject(
            configuration
                .Select(row => KeyValuePair.Create((string)row!["key"]!, row["value"]?.DeepClone()))
                .Where(setting => !OwnToAStart().IsMatch(setting.Key))
        );
    }

    private async Task<JsonObject> VerbsAsync(params string[] verb)
    {
        var help = (await build.ToolAsync([.. verb, "--help"])).Split("Commands:");
        var found = new JsonObject();
        foreach (Match flag in Flag().Matches(help[0]))
            found[flag.Groups[1].Value] = true;
        foreach (Match below in Verb().Matches(help.ElementAtOrDefault(1) ?? ""))
        {
            var name = below.Groups[1].Value;
            found[name] = s_removed.Contains(name) ? [] : await VerbsAsync([.. verb, name]);
        }

        return found;
    }

    [GeneratedRegex("^Cluster:(Data|Secret|Store:Sqlite|Node:Clients|Retention:JournalAge)$")]
    private static partial Regex OwnToAStart();

    [GeneratedRegex(@"^  (--[a-z-]+)", RegexOptions.Multiline)]
    private static partial Regex Flag();

    [GeneratedRegex(@"^  ([a-z-]+) ", RegexOptions.Multiline)]
    private static partial Regex Verb();
}
