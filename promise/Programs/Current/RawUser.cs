using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;

namespace Promise.Current;

/// <summary>Speaks the client protocol without the client library, so that answers are compared as the server sends them.</summary>
internal sealed class RawUser : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly ClientWebSocket _socket = new();
    private long _id;

    public static async Task<RawUser> ConnectAsync(Uri node, string name)
    {
        var user = new RawUser();
        await user._socket.ConnectAsync(new Uri($"ws://{node.Authority}/ws?user={Uri.EscapeDataString(name)}"), default).WaitAsync(Patience);
        await user.SendAsync("""{"op":"hello","v":1}""");
        Expect.Equal("welcome", (string?)(await user.ReceiveAsync())["op"]);
        return user;
    }

    /// <summary>Sends a command, again while the server asks for a retry, and returns the answer without its id.</summary>
    /// <param name="fields">JSON members, with single quotes in place of double quotes.</param>
    public async Task<JsonObject> AskAsync(string fields)
    {
        var id = ++_id;
        JsonObject frame = [];
        await Expect.UntilAsync($"a final answer to {fields}", async () =>
        {
            await SendAsync($$"""{"op":"cmd","id":{{id}},{{fields.Replace('\'', '"')}}}""");
            do frame = await ReceiveAsync();
            while ((long?)frame["id"] != id);
            return (bool?)frame["retry"] != true;
        });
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

    public void Dispose() => _socket.Dispose();

    private Task SendAsync(string frame) => _socket.SendAsync(Encoding.UTF8.GetBytes(frame), WebSocketMessageType.Text, true, default);

    private async Task<JsonObject> ReceiveAsync()
    {
        using var text = new MemoryStream();
        using var limit = new CancellationTokenSource(Patience);
        var buffer = new byte[16_384];
        while (true)
        {
            var part = await _socket.ReceiveAsync(buffer.AsMemory(), limit.Token);
            text.Write(buffer, 0, part.Count);
            if (part.EndOfMessage) return JsonNode.Parse(text.ToArray())!.AsObject();
        }
    }
}
