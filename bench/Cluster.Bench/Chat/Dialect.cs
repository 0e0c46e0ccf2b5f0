using System.Net.WebSockets;
using System.Text;

namespace ActorCluster.Bench.Chat;

/// <summary>
/// The few frames of a chat server that a bench needs: the same client speaks to ours and to its peer, and parses
/// neither's JSON.
/// </summary>
/// <param name="Path">Of its WebSocket.</param>
/// <param name="Hello">The first frame, which is answered.</param>
/// <param name="Join">Of a room.</param>
/// <param name="Joined">What stands in the answer to that.</param>
/// <param name="Say">Of a number from 2 on, a room and a text.</param>
internal sealed record Dialect(
    string Path,
    string Hello,
    Func<string, string> Join,
    string Joined,
    Func<long, string, string, string> Say
)
{
    public static readonly Dialect Ours = new(
        "/ws",
        """{"op":"hello","v":1,"rooms":[]}""",
        room => $$"""{"op":"cmd","id":1,"cmd":"join","room":"{{room}}","newest":0}""",
        "\"ok\"",
        (id, room, text) => $$"""{"op":"cmd","id":{{id}},"cmd":"say","room":"{{room}}","text":"{{text}}"}"""
    );

    public static readonly Dialect SignalR = new(
        "/hub",
        """{"protocol":"json","version":1}""" + End,
        room => $$"""{"type":1,"invocationId":"1","target":"Join","arguments":["{{room}}"]}{{End}}""",
        "\"type\":3",
        (id, room, text) =>
            $$"""{"type":1,"invocationId":"{{id}}","target":"Say","arguments":["{{room}}","{{text}}"]}{{End}}"""
    );

    /// <summary>A WebSocket that sends back what it gets.</summary>
    public static readonly Dialect Bare = Ours with { Path = "/bare", Joined = "join" };

    private const char End = '\u001e';

    /// <summary>Returns once the user is in the room.</summary>
    public async Task<WebSocket> ConnectAsync(Uri node, string user, string room)
    {
        var socket = new ClientWebSocket();
        try
        {
            await JoinAsync(socket, node, user, room).ConfigureAwait(false);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private async Task JoinAsync(ClientWebSocket socket, Uri node, string user, string room)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        var buffer = new byte[16_384];
        await socket
            .ConnectAsync(new Uri($"ws://{node.Authority}{Path}?user={user}"), limit.Token)
            .ConfigureAwait(false);
        foreach (var (frame, answer) in ((string, string)[])[(Hello, ""), (Join(room), Joined)])
        {
            await socket
                .SendAsync(Encoding.UTF8.GetBytes(frame), WebSocketMessageType.Text, true, limit.Token)
                .ConfigureAwait(false);
            while (
                !Encoding
                    .UTF8.GetString(
                        buffer,
                        0,
                        (await socket.ReceiveAsync(buffer, limit.Token).ConfigureAwait(false)).Count
                    )
                    .Contains(answer, StringComparison.Ordinal)
            ) { }
        }
    }
}
