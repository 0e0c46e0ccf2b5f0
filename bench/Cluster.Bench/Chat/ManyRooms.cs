using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;

namespace ActorCluster.Bench.Chat;

/// <summary>
/// One WebSocket client in many rooms. It repeats a command when the server asks for that, as the real clients do.
/// </summary>
internal sealed class ManyRooms : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private readonly ConcurrentDictionary<long, TaskCompletionSource<Reply>> _waiting = new();
    private readonly ClientWebSocket _socket = new();
    private readonly string[] _rooms;
    private long _id;

    private ManyRooms(string[] rooms) => _rooms = rooms;

    public static async Task<ManyRooms> ConnectAsync(Uri node, string user, string[] rooms)
    {
        var client = new ManyRooms(rooms);
        await client
            ._socket.ConnectAsync(new Uri($"ws://{node.Authority}{Dialect.Ours.Path}?user={user}"), default)
            .ConfigureAwait(false);
        await client.SendAsync(Dialect.Ours.Hello).ConfigureAwait(false);
        _ = Task.Run(client.ReadAsync);
        return client;
    }

    public Task JoinAsync() =>
        Task.WhenAll(
            _rooms.Select(room => AskAsync(id => $$"""{"op":"cmd","id":{{id}},"cmd":"join","room":"{{room}}"}"""))
        );

    /// <summary>One message to each of some rooms, all at once.</summary>
    public Task<Reply[]> SayAsync(Func<string, bool> inRoom) =>
        Task.WhenAll(
            _rooms.Where(inRoom).Select(room => AskAsync(id => Dialect.Ours.Say(id, room, "Is anybody there?")))
        );

    public void Dispose() => _socket.Dispose();

    private async Task<Reply> AskAsync(Func<long, string> frame)
    {
        var id = Interlocked.Increment(ref _id);
        for (var started = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(started) < Limit; )
        {
            var answer = _waiting[id] = new TaskCompletionSource<Reply>();
            await SendAsync(frame(id)).ConfigureAwait(false);
            var reply = await answer.Task.WaitAsync(Limit).ConfigureAwait(false);
            if (reply.RetryAfterMs is not { } pause)
                return reply;
            await Task.Delay(pause).ConfigureAwait(false);
        }
        throw new TimeoutException($"No room answered within {Limit.TotalSeconds} s: {frame(id)}");
    }

    private ValueTask SendAsync(string frame) =>
        _socket.SendAsync(Encoding.UTF8.GetBytes(frame).AsMemory(), WebSocketMessageType.Text, true, default);

    private async Task ReadAsync()
    {
        for (var buffer = new byte[16_384]; _socket.State == WebSocketState.Open; )
        {
            var frame = buffer.AsMemory(
                0,
                (await _socket.ReceiveAsync(buffer.AsMemory(), default).ConfigureAwait(false)).Count
            );
            if (frame.Span.StartsWith("{\"op\":\"ok\""u8) || frame.Span.StartsWith("{\"op\":\"err\""u8))
                Take(frame);
        }
    }

    private void Take(ReadOnlyMemory<byte> frame)
    {
        using var json = JsonDocument.Parse(frame);
        var fields = json.RootElement;
        if (!_waiting.TryRemove(fields.GetProperty("id").GetInt64(), out var answer))
            return;
        if (fields.TryGetProperty("seq", out var seq))
            answer.SetResult(new Reply(seq.GetInt64(), Stopwatch.GetTimestamp(), null));
        else if (!fields.GetProperty("retry").GetBoolean())
            answer.SetException(new InvalidOperationException(fields.GetRawText()));
        else
            answer.SetResult(new Reply(0, 0, fields.TryGetProperty("afterMs", out var after) ? after.GetInt32() : 100));
    }

    /// <summary>The event's sequence number and when it was acknowledged, or when to ask again.</summary>
    internal readonly record struct Reply(long Seq, long At, int? RetryAfterMs);
}
