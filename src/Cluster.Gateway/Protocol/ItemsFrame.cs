namespace ActorCluster.Gateway;

/// <summary>
/// Builds an <c>items</c> frame in a pooled buffer. The buffer is held only while a frame is written or sent, because
/// most sessions are idle most of the time.
/// </summary>
internal sealed class ItemsFrame
{
    private readonly PooledBytes _buffer = new();

    /// <summary>The number of bytes written so far; 0 before the first item.</summary>
    public int Length => _buffer.Length;

    public ReadOnlyMemory<byte> Bytes => _buffer.Written;

    /// <summary>Appends an item to the frame.</summary>
    /// <param name="prefix">The start of the room's frames, which is written before the first item.</param>
    /// <param name="item">The item, encoded as JSON.</param>
    public void Add(byte[] prefix, byte[] item)
    {
        _buffer.Append(Length == 0 ? prefix : ","u8);
        _buffer.Append(item);
    }

    /// <summary>Completes the frame's JSON. No item may be added afterwards.</summary>
    public void Close() => _buffer.Append("]}"u8);

    /// <summary>Returns the buffer to the pool, and empties the frame for reuse.</summary>
    public void Release() => _buffer.Release();
}
