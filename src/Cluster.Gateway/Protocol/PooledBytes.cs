using System.Buffers;

namespace ActorCluster.Gateway;

/// <summary>
/// A buffer that grows within the shared pool. A large frame would otherwise leave several times its size on the large
/// object heap, which is rarely collected.
/// </summary>
internal sealed class PooledBytes : IBufferWriter<byte>
{
    private const int InitialBytes = 1024;

    private byte[] _buffer = [];

    public int Length { get; private set; }

    public int Capacity => _buffer.Length;

    public ReadOnlyMemory<byte> Written => _buffer.AsMemory(0, Length);

    public void Advance(int count) => Length += count;

    public Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

    public Memory<byte> GetMemory(int sizeHint = 0)
    {
        var needed = Length + Math.Max(1, sizeHint);
        if (needed > _buffer.Length)
        {
            var larger = ArrayPool<byte>.Shared.Rent(Math.Max(InitialBytes, needed)); // The pool's sizes double.
            Written.CopyTo(larger);
            Replace(larger);
        }

        return _buffer.AsMemory(Length);
    }

    public void Append(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(GetSpan(bytes.Length));
        Length += bytes.Length;
    }

    /// <summary>Empties the buffer, and keeps its memory.</summary>
    public void Clear() => Length = 0;

    /// <summary>Empties the buffer, and returns its memory to the pool. It can be used again.</summary>
    public void Release()
    {
        Clear();
        Replace([]);
    }

    private void Replace(byte[] next)
    {
        if (_buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = next;
    }
}
