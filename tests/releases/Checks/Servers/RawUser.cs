using System.Buffers.Text;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>Speaks the client protocol without the client library, so that answers are compared as the server sends them.</summary>
internal sealed class RawUser : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly ClientWebSocket _socket = new();
    private long _id;

    /// <summary>The server's first frame.</summary>
    public JsonObject Greeting { get; private set; } = [];

    public static async Task<RawUser> ConnectAsync(Uri node, string name)
    {
        var user = new RawUser();
        await user.GreetAsync(node, $"/ws?user={Uri.EscapeDataString(name)}");
        Expect.Equal("welcome", (string?)user.Greeting["op"]);
        return user;
    }

    /// <summary>Connects with a guest link. <see cref="Greeting"/> says whether it was accepted.</summary>
    public static async Task<RawUser> ConnectAsGuestAsync(Uri node, string link)
    {
        var guest = new RawUser();
        guest._socket.Options.SetRequestHeader(
            "Authorization",
            $"Bearer {link}.the-secret-of-this-guest.{Base64Url.EncodeToString("Gil"u8)}"
        );
        await guest.GreetAsync(node, "/ws/guest");
        return guest;
    }

    /// <summary>Sends each command as its user, and returns the answers by user and command.</summary>
    /// <param name="node">Its address.</param>
    /// <param name="script">Users, and commands as <see cref="AskAsync"/> takes them.</param>
    /// <param name="mustSucceed">Whether a rejection is a failure.</param>
    public static async Task<JsonObject> RunAsync(
        Uri node,
        IEnumerable<(string User, string Command)> script,
        bool mustSucceed = false
    )
    {
        var users = new Dictionary<string, RawUser>();
        var answers = new JsonObject();
        foreach (var (name, command) in script)
        {
            if (!users.TryGetValue(name, out var user))
                users[name] = user = await ConnectAsync(node, name);
            answers[$"{name}: {command}"] = await (mustSucceed ? user.DoAsync(command) : user.AskAsync(command));
        }

        foreach (var user in users.Values)
            user.Dispose();
        return answers;
    }

    /// <summary>Sends a command, again while the server asks for a retry, and returns the answer without its id.</summary>
    /// <param name="fields">JSON members, with single quotes in place of double quotes.</param>
    public async Task<JsonObject> AskAsync(string fields)
    {
        var id = ++_id;
        JsonObject frame = [];
        await Expect.UntilAsync(
            $"a final answer to {fields}",
            async () =>
            {
                await SendAsync($$"""{"op":"cmd","id":{{id}},{{fields.Replace('\'', '"')}}}""");
                do frame = await ReceiveAsync();
                while ((long?)frame["id"] != id);
                return frame;
            },
            answer => (bool?)answer["retry"] != true
        );
        frame.Remove("id");
        frame.Remove("message"); // Texts for people may be reworded.
        return frame;
    }

    /// <summary>Like <see cref="AskAsync"/>, for a command that must succeed.</summary>
    public async Task<JsonObject> DoAsync(string fields)
    {
        var answer = await AskAsync(fields);
        Expect.Equal("ok", (string?)answer["op"], $"{fields}, answered by {answer}");
        return answer;
    }

    /// <summary>Uploads a file for a room, and returns its id.</summary>
    public async Task<string> UploadAsync(Uri node, string room, byte[] content, string name = "plan.bin")
    {
        var address = await DoAsync($"'cmd':'attach',{room},'name':'{name}','bytes':{content.Length}");
        using var body = new ByteArrayContent(content);
        using var stored = await Web.Http.PostAsync(new Uri(node, (string)address["url"]!), body);
        return (string)JsonNode.Parse(await stored.Content.ReadAsStringAsync())!["id"]!;
    }

    public void Dispose() => _socket.Dispose();

    private async Task GreetAsync(Uri node, string path)
    {
        await _socket.ConnectAsync(new Uri($"ws://{node.Authority}{path}"), default).WaitAsync(Patience);
        await SendAsync("""{"op":"hello","v":1}""");
        Greeting = await ReceiveAsync();
    }

    private Task SendAsync(string frame) =>
        _socket.SendAsync(Encoding.UTF8.GetBytes(frame), WebSocketMessageType.Text, true, default);

    private async Task<JsonObject> ReceiveAsync()
    {
        using var text = new MemoryStream();
        using var limit = new CancellationTokenSource(Patience);
        var buffer = new byte[16_384];
        while (true)
        {
            var part = await _socket.ReceiveAsync(buffer.AsMemory(), limit.Token);
            text.Write(buffer, 0, part.Count);
            if (part.EndOfMessage)
                return JsonNode.Parse(text.ToArray())!.AsObject();
        }
    }
}
