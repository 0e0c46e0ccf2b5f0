using System.Buffers;

namespace ActorCluster.Gateway;

/// <summary>A frame from the client, in a pooled buffer. Disposing it returns the buffer to the pool.</summary>
internal sealed class ReceivedFrame(byte[] buffer, int length) : IDisposable
{
    /// <summary>The sentinel for a frame that exceeds the size limit.</summary>
    public static readonly ReceivedFrame TooLong = new([], 0);

    public ReadOnlyMemory<byte> Memory => buffer.AsMemory(0, length);

    public void Dispose()
    {
        if (buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(buffer);
    }
}
