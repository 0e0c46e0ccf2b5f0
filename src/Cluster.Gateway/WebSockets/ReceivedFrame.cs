using System.Buffers;

namespace ActorCluster.Gateway;

/// <summary>A frame of the client in a buffer of the pool, which it gives back.</summary>
internal sealed class ReceivedFrame(byte[] buffer, int length) : IDisposable
{
    /// <summary>Stands for a frame that is longer than it may be.</summary>
    public static readonly ReceivedFrame TooLong = new([], 0);

    public ReadOnlyMemory<byte> Memory => buffer.AsMemory(0, length);

    public void Dispose()
    {
        if (buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(buffer);
    }
}
