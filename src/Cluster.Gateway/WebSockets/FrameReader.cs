using System.Buffers;
using System.Net.WebSockets;

namespace ActorCluster.Gateway;

/// <summary>
/// Reads frames into pooled buffers. A frame of the client protocol is one complete WebSocket message.
/// </summary>
internal static class FrameReader
{
    private const int InitialBufferBytes = 4 * 1024;

    /// <summary>
    /// Returns the next frame, or null when the client closes. For a frame of more than <paramref name="max"/> bytes it
    /// returns <see cref="ReceivedFrame.TooLong"/>, and leaves the rest unread.
    /// </summary>
    public static async ValueTask<ReceivedFrame?> ReadAsync(
        WebSocket socket,
        int max,
        BufferShare share,
        CancellationToken cancel
    )
    {
        // Wait without a buffer until data arrives, because most clients are idle most of the time.
        var first = await socket.ReceiveAsync(Memory<byte>.Empty, cancel).ConfigureAwait(false);
        if (first.MessageType == WebSocketMessageType.Close)
            return null;
        if (first.EndOfMessage)
            return new ReceivedFrame([], 0); // The frame is empty.
        var buffer = ArrayPool<byte>.Shared.Rent(InitialBufferBytes);
        var length = 0;
        var counted = 0;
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
                    share.Add(buffer.Length - counted);
                    counted = buffer.Length;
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
            if (counted > 0)
                share.Add(-counted);
            if (buffer.Length > 0)
                ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    /// <summary>
    /// Reads and discards the client's data until the client closes too. Closing a socket with unread data resets the
    /// connection, which can lose the server's last frame.
    /// </summary>
    public static async Task DiscardAsync(WebSocket socket, TimeSpan timeout)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(16 * 1024);
        try
        {
            using var timeoutSource = new CancellationTokenSource(timeout);
            while (
                (await socket.ReceiveAsync(buffer.AsMemory(), timeoutSource.Token).ConfigureAwait(false)).MessageType
                != WebSocketMessageType.Close
            )
            {
                // Discard the data.
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }
}
