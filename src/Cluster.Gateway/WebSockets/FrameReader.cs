using System.Buffers;
using System.Net.WebSockets;

namespace ActorCluster.Gateway;

/// <summary>Reads whole text frames into buffers of the pool.</summary>
internal static class FrameReader
{
    private const int UsualBytes = 4 * 1024;

    /// <summary>The next frame; null when the client closes, <see cref="ReceivedFrame.TooLong"/> when it has more than <paramref name="max"/> bytes: the rest of it is unread then.</summary>
    public static async ValueTask<ReceivedFrame?> ReadAsync(WebSocket socket, int max, CancellationToken cancel)
    {
        // Without a buffer until something comes: most clients are silent most of the time.
        var first = await socket.ReceiveAsync(Memory<byte>.Empty, cancel).ConfigureAwait(false);
        if (first.MessageType == WebSocketMessageType.Close)
            return null;
        if (first.EndOfMessage)
            return new ReceivedFrame([], 0); // It was empty.
        var buffer = ArrayPool<byte>.Shared.Rent(UsualBytes);
        var length = 0;
        try
        {
            while (true)
            {
                if (length == buffer.Length)
                {
                    if (length > max)
                        return ReceivedFrame.TooLong;
                    var larger = ArrayPool<byte>.Shared.Rent(Math.Min(buffer.Length * 2, max + 1));
                    buffer.AsSpan(0, length).CopyTo(larger);
                    ArrayPool<byte>.Shared.Return(buffer);
                    buffer = larger;
                }
                var received = await socket.ReceiveAsync(buffer.AsMemory(length), cancel).ConfigureAwait(false);
                if (received.MessageType == WebSocketMessageType.Close)
                    return null;
                length += received.Count;
                if (length > max)
                    return ReceivedFrame.TooLong;
                if (!received.EndOfMessage)
                    continue;
                var frame = new ReceivedFrame(buffer, length);
                buffer = [];
                return frame;
            }
        }
        finally
        {
            if (buffer.Length > 0)
                ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    /// <summary>Takes what the client still sends until it closes as well: a socket that is closed with data unread is reset, and the last frame with it.</summary>
    public static async Task DiscardAsync(WebSocket socket, TimeSpan within)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(16 * 1024);
        try
        {
            using var limit = new CancellationTokenSource(within);
            while (
                (await socket.ReceiveAsync(buffer.AsMemory(), limit.Token).ConfigureAwait(false)).MessageType
                != WebSocketMessageType.Close
            )
            {
                // Nothing of it counts any more.
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }
}
