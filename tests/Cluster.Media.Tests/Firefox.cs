using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.Media.Tests;

/// <summary>
/// The distribution's Firefox with one tab, by WebDriver BiDi. Playwright drives only a Firefox of its own build.
/// </summary>
internal sealed class Firefox : IAsyncDisposable
{
    private const int Port = 9_222;

    private const string Preferences = """
        user_pref("media.navigator.streams.fake", true);
        user_pref("media.navigator.permission.disabled", true);
        user_pref("media.cubeb.force_null_context", true);
        user_pref("network.manage-offline-status", false);
        """;

    private readonly DirectoryInfo _profile = Directory.CreateTempSubdirectory("actorcluster-firefox-");
    private readonly NodeProcess _process;
    private ClientWebSocket _socket = new();
    private string _tab = "";
    private int _asked;

    /// <param name="preferences">Further lines of user.js.</param>
    public Firefox(string preferences = "")
    {
        File.WriteAllText(Path.Combine(_profile.FullName, "user.js"), $"{Preferences}\n{preferences}");
        _process = NodeProcess.Start(
            "env",
            [
                $"HOME={_profile.FullName}",
                "firefox-esr",
                "--headless",
                "--profile",
                _profile.FullName,
                "--remote-debugging-port",
                $"{Port}",
            ],
            Path.Combine(_profile.FullName, "firefox.log")
        );
    }

    /// <param name="script">Runs before each page's own.</param>
    public async Task StartAsync(string script)
    {
        await CallSteps.UntilAsync("Firefox listens", ConnectsAsync, seconds: 60);
        await AskAsync("session.new", new() { ["capabilities"] = new JsonObject() });
        _tab = (string)(await AskAsync("browsingContext.create", new() { ["type"] = "tab" }))["context"]!;
        await AskAsync("script.addPreloadScript", new() { ["functionDeclaration"] = $"() => {{ {script} }}" });
    }

    public Task GoToAsync(string address) =>
        AskAsync(
            "browsingContext.navigate",
            new()
            {
                ["context"] = _tab,
                ["url"] = address,
                ["wait"] = "complete",
            }
        );

    /// <summary>The value of an expression, as text. It counts as an action of the user.</summary>
    public async Task<string> EvaluateAsync(string expression)
    {
        var answer = await AskAsync(
            "script.evaluate",
            new()
            {
                ["expression"] = $"(async () => String(await ({expression})))()",
                ["target"] = new JsonObject { ["context"] = _tab },
                ["awaitPromise"] = true,
                ["userActivation"] = true,
            }
        );
        return (string?)answer["result"]?["value"] ?? throw new InvalidOperationException($"{expression}: {answer}");
    }

    public async ValueTask DisposeAsync()
    {
        _socket.Dispose();
        await _process.KillAsync();
        _profile.Delete(recursive: true);
    }

    private async Task<bool> ConnectsAsync()
    {
        try
        {
            await _socket.ConnectAsync(new Uri($"ws://127.0.0.1:{Port}/session"), default);
            return true;
        }
        catch (WebSocketException)
        {
            _socket.Dispose();
            _socket = new();
            return false;
        }
    }

    private async Task<JsonNode> AskAsync(string method, JsonObject parameters)
    {
        var command = new JsonObject
        {
            ["id"] = ++_asked,
            ["method"] = method,
            ["params"] = parameters,
        };
        await _socket.SendAsync(
            Encoding.UTF8.GetBytes(command.ToJsonString()),
            WebSocketMessageType.Text,
            endOfMessage: true,
            default
        );
        await using var message = WebSocketStream.CreateReadableMessageStream(_socket);
        var answer = (await JsonNode.ParseAsync(message))!;
        return answer["result"] ?? throw new InvalidOperationException($"{method}: {answer}");
    }
}
