using System.Buffers;

namespace ActorCluster.Gateway;

/// <summary>
/// Builds an <c>items</c> frame in a pooled buffer. The buffer is held only while a frame is written or sent, because
/// most sessions are idle most of the time.
/// </summary>
internal sealed class ItemsFrame
{
    private const int InitialBufferBytes = 1024;

    private byte[] _buffer = [];

    /// <summary>The number of bytes written so far; 0 before the first item.</summary>
    public int Length { get; private set; }

    public ReadOnlyMemory<byte> Bytes => _buffer.AsMemory(0, Length);

    /// <summary>Appends an item to the frame.</summary>
    /// <param name="prefix">The start of the room's frames, which is written before the first item.</param>
    /// <param name="item">The item, encoded as JSON.</param>
    public void Add(byte[] prefix, byte[] item)
    {
        if (Length == 0)
            Append(prefix);
        else
            Append(","u8);
        Append(item);
    }

    /// <summary>Completes the frame's JSON. No item may be added afterwards.</summary>
    public void Close() => Append("]}"u8);

    /// <summary>Returns the buffer to the pool, and empties the frame for reuse.</summary>
    public void Release()
    {
        if (_buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = [];
        Length = 0;
    }

    private void Append(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > _buffer.Length - Length)
            Enlarge(bytes.Length);
        bytes.CopyTo(_buffer.AsSpan(Length));
        Length += bytes.Length;
    }

    private void Enlarge(int bytes)
    {
        var larger = ArrayPool<byte>.Shared.Rent(Math.Max(InitialBufferBytes, 2 * (Length + bytes)));
        _buffer.AsSpan(0, Length).CopyTo(larger);
        if (_buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = larger;
    }
}
