using System.Buffers.Binary;

namespace ActorCluster.SignalR;

/// <summary>The stream to one node, from the first byte that it has not acknowledged. Each entry follows its length.</summary>
/// <remarks>Not thread-safe. Written bytes never change, so frames can refer to them.</remarks>
internal sealed class Outbox
{
    private const int SegmentBytes = Frame.DataBytesMax;

    private readonly List<byte[]> _segments = [];
    private long _firstSegmentAt;

    public long Start { get; private set; }

    public long Acknowledged { get; private set; }

    public long Sent { get; private set; }

    public long End { get; private set; }

    public void Write(ReadOnlySpan<byte> entry)
    {
        Span<byte> length = stackalloc byte[sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(length, entry.Length);
        Append(length);
        Append(entry);
    }

    /// <summary>The next bytes for one frame; empty if all are sent.</summary>
    public ReadOnlyMemory<byte> TakeUnsent()
    {
        if (Sent == End)
            return default;
        var (segment, at) = Math.DivRem(Sent - _firstSegmentAt, SegmentBytes);
        var length = Math.Min(End - Sent, SegmentBytes - at);
        Sent += length;
        return _segments[(int)segment].AsMemory((int)at, (int)length);
    }

    public void Acknowledge(long position)
    {
        Acknowledged = Math.Clamp(position, Acknowledged, End);
        Sent = Math.Max(Sent, Acknowledged);
        var done = (int)((Acknowledged - _firstSegmentAt) / SegmentBytes);
        _segments.RemoveRange(0, done);
        _firstSegmentAt += (long)done * SegmentBytes;
    }

    public void Rewind() => Sent = Acknowledged;

    /// <summary>Forgets all bytes. The receiver is not told until <see cref="Restart"/>.</summary>
    public void Drop()
    {
        _segments.Clear();
        _firstSegmentAt = Acknowledged = Sent = End;
    }

    /// <summary>Begins a stream beyond all positions of the former one.</summary>
    public void Restart()
    {
        Start = ++End;
        Drop();
    }

    private void Append(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var at = (int)((End - _firstSegmentAt) % SegmentBytes);
            if (at == 0)
                _segments.Add(GC.AllocateUninitializedArray<byte>(SegmentBytes));
            var length = Math.Min(bytes.Length, SegmentBytes - at);
            bytes[..length].CopyTo(_segments[^1].AsSpan(at));
            bytes = bytes[length..];
            End += length;
        }
    }
}
