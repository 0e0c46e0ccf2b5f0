using System.Buffers.Binary;

namespace ActorCluster.SignalR;

/// <summary>
/// Buffers the byte stream to one node, starting at the first unacknowledged byte. Each entry is prefixed with its
/// length.
/// </summary>
/// <remarks>Not thread-safe. Written bytes never change, so frames can refer to them.</remarks>
internal sealed class Outbox
{
    private const int SegmentBytes = Frame.DataBytesMax;

    private readonly List<byte[]> _segments = [];
    private long _firstSegmentAt;

    /// <summary>The position at which the current stream begins.</summary>
    public long Start { get; private set; }

    /// <summary>The position up to which the receiver has acknowledged the stream.</summary>
    public long Acknowledged { get; private set; }

    /// <summary>The position of the next byte to send.</summary>
    public long Sent { get; private set; }

    /// <summary>The position after the last written byte.</summary>
    public long End { get; private set; }

    public void Write(ReadOnlySpan<byte> entry)
    {
        Span<byte> length = stackalloc byte[sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(length, entry.Length);
        Append(length);
        Append(entry);
    }

    /// <summary>
    /// Returns the bytes for the next frame and counts them as sent. The result is empty if everything is sent.
    /// </summary>
    public ReadOnlyMemory<byte> TakeUnsent()
    {
        if (Sent == End)
            return default;
        var (segment, offset) = Math.DivRem(Sent - _firstSegmentAt, SegmentBytes);
        var length = Math.Min(End - Sent, SegmentBytes - offset);
        Sent += length;
        return _segments[(int)segment].AsMemory((int)offset, (int)length);
    }

    public void Acknowledge(long position)
    {
        Acknowledged = Math.Clamp(position, Acknowledged, End);
        Sent = Math.Max(Sent, Acknowledged);
        var acknowledgedSegments = (int)((Acknowledged - _firstSegmentAt) / SegmentBytes);
        _segments.RemoveRange(0, acknowledgedSegments);
        _firstSegmentAt += (long)acknowledgedSegments * SegmentBytes;
    }

    /// <summary>Marks the unacknowledged bytes as unsent, so that they are resent.</summary>
    public void Rewind() => Sent = Acknowledged;

    /// <summary>Discards all bytes. The receiver does not learn of this until <see cref="Restart"/>.</summary>
    public void Drop()
    {
        _segments.Clear();
        _firstSegmentAt = Acknowledged = Sent = End;
    }

    /// <summary>
    /// Starts a new stream one position after the end of the previous one. The higher <see cref="Start"/> shows the
    /// receiver that bytes were discarded.
    /// </summary>
    public void Restart()
    {
        Start = ++End;
        Drop();
    }

    private void Append(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var offset = (int)((End - _firstSegmentAt) % SegmentBytes);
            if (offset == 0)
                _segments.Add(GC.AllocateUninitializedArray<byte>(SegmentBytes));
            var length = Math.Min(bytes.Length, SegmentBytes - offset);
            bytes[..length].CopyTo(_segments[^1].AsSpan(offset));
            bytes = bytes[length..];
            End += length;
        }
    }
}
