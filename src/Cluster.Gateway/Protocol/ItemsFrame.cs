using System.Buffers;

namespace ActorCluster.Gateway;

/// <summary>An items frame that is being written or sent, in a buffer of the pool: most sessions are silent most of the time, and hold none.</summary>
internal sealed class ItemsFrame
{
    private const int UsualBytes = 1024;

    private byte[] _buffer = [];

    /// <summary>Bytes so far, 0 before the first item.</summary>
    public int Length { get; private set; }

    public ReadOnlyMemory<byte> Bytes => _buffer.AsMemory(0, Length);

    /// <param name="prefix">Beginning of the room's frames, written before the first item.</param>
    /// <param name="item">JSON of an item.</param>
    public void Add(byte[] prefix, byte[] item)
    {
        if (Length == 0)
            Put(prefix);
        else
            Put(","u8);
        Put(item);
    }

    /// <summary>No item follows.</summary>
    public void Close() => Put("]}"u8);

    /// <summary>Gives the buffer back: the frame is empty again.</summary>
    public void Release()
    {
        if (_buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(_buffer);
        (_buffer, Length) = ([], 0);
    }

    private void Put(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > _buffer.Length - Length)
            Enlarge(bytes.Length);
        bytes.CopyTo(_buffer.AsSpan(Length));
        Length += bytes.Length;
    }

    private void Enlarge(int bytes)
    {
        var larger = ArrayPool<byte>.Shared.Rent(Math.Max(UsualBytes, 2 * (Length + bytes)));
        _buffer.AsSpan(0, Length).CopyTo(larger);
        if (_buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = larger;
    }
}
