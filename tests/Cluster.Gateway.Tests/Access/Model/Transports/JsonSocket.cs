using System.Buffers;
using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>A WebSocket of JSON messages, which is read in the background.</summary>
/// <param name="separator">What follows each message; null if each frame is one.</param>
internal abstract class JsonSocket(char? separator) : IAsyncDisposable
{
    private readonly ClientWebSocket _socket = new();
    private readonly ConcurrentDictionary<long, TaskCompletionSource<JsonObject>> _pending = [];
    private Task _reading = Task.CompletedTask;
    private long _lastId;

    /// <summary>By the room's label on a WebSocket, and by the invocation's id on the hub.</summary>
    public ConcurrentDictionary<string, Inbox> Inboxes { get; } = [];

    public async ValueTask DisposeAsync()
    {
        _socket.Abort();
        await _reading;
        _socket.Dispose();
    }

    /// <summary>Returns the answer to the greeting, which <see cref="Receive"/> completes under the id 0.</summary>
    protected async Task<JsonObject> OpenAsync(Uri url, string token, JsonObject greeting)
    {
        _socket.Options.SetRequestHeader("Authorization", $"Bearer {token}");
        _socket.Options.Proxy = null;
        await _socket
            .ConnectAsync(new UriBuilder(url) { Scheme = "ws" }.Uri, CancellationToken.None)
            .WaitAsync(ModelRun.Patience);
        _reading = ReadAsync();
        return await AskAsync(0, greeting);
    }

    protected long NextId() => ++_lastId;

    protected async Task<JsonObject> AskAsync(long id, JsonObject message)
    {
        var answer = _pending[id] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await SendAsync(message);
        await Task.WhenAny(answer.Task, _reading).WaitAsync(ModelRun.Patience);
        if (answer.Task.IsCompleted)
            return await answer.Task;
        await _reading;
        throw new IOException("The connection was closed.");
    }

    protected Task SendAsync(JsonObject message) =>
        _socket.SendAsync(
            Encoding.UTF8.GetBytes(message.ToJsonString() + separator),
            WebSocketMessageType.Text,
            endOfMessage: true,
            CancellationToken.None
        );

    /// <summary>False if nobody waits for that answer.</summary>
    protected bool Complete(long id, JsonObject answer) =>
        _pending.TryRemove(id, out var pending) && pending.TrySetResult(answer);

    protected abstract void Receive(JsonObject message);

    private async Task ReadAsync()
    {
        var buffer = new ArrayBufferWriter<byte>();
        try
        {
            while (
                await _socket.ReceiveAsync(buffer.GetMemory(4_096), CancellationToken.None)
                    is { MessageType: not WebSocketMessageType.Close } part
            )
            {
                buffer.Advance(part.Count);
                if (!part.EndOfMessage)
                    continue;
                var messages = Encoding
                    .UTF8.GetString(buffer.WrittenSpan)
                    .Split(separator ?? '\0', StringSplitOptions.RemoveEmptyEntries);
                foreach (var message in messages)
                    Receive(JsonNode.Parse(message)!.AsObject());
                buffer.ResetWrittenCount();
            }
        }
        catch (Exception cause)
            when (cause is WebSocketException or OperationCanceledException or ObjectDisposedException)
        {
            // Those who wait for an answer see this task end.
        }

        foreach (var inbox in Inboxes.Values)
            inbox.Add(Signal.Closed);
    }
}
