using System.Buffers.Binary;

namespace ActorCluster.SignalR;

/// <summary>
/// Reassembles the byte stream from one node, and splits it into length-prefixed entries. Not thread-safe.
/// </summary>
internal sealed class Inbox
{
    // A buffer up to this size is never shrunk.
    private const int RetainedBytes = 4 * Frame.DataBytesMax;

    private byte[] _buffer = [];
    private int _unreadStart;
    private int _unreadEnd;

    /// <summary>The position at which the current stream begins.</summary>
    public long Start { get; private set; }

    /// <summary>The position up to which the stream has arrived without a gap.</summary>
    public long Received { get; private set; }

    public void Restart(long start)
    {
        Start = Received = start;
        _unreadStart = _unreadEnd = 0;
    }

    /// <summary>
    /// Appends the bytes that continue the stream, and ignores duplicate bytes and bytes after a gap.
    /// </summary>
    public void Accept(long offset, ReadOnlySpan<byte> data)
    {
        if (offset > Received || offset + data.Length <= Received)
            return;
        var fresh = data[(int)(Received - offset)..];
        var unread = _buffer.AsSpan(_unreadStart.._unreadEnd);
        var needed = unread.Length + fresh.Length;
        var resizes = needed > _buffer.Length || _buffer.Length > Math.Max(RetainedBytes, 4L * needed);
        if (resizes)
            _buffer = new byte[2 * needed];
        if (resizes || _unreadStart > 0)
            unread.CopyTo(_buffer);
        fresh.CopyTo(_buffer.AsSpan(unread.Length));
        _unreadStart = 0;
        _unreadEnd = needed;
        Received += fresh.Length;
    }

    /// <summary>
    /// Reads the next complete entry, if there is one. The entry is valid until the next <see cref="Accept"/>.
    /// </summary>
    public bool TryRead(out ReadOnlySpan<byte> entry)
    {
        entry = default;
        var unread = _buffer.AsSpan(_unreadStart.._unreadEnd);
        if (!BinaryPrimitives.TryReadUInt32LittleEndian(unread, out var length) || length > unread.Length - sizeof(int))
            return false;
        entry = unread.Slice(sizeof(int), (int)length);
        _unreadStart += sizeof(int) + (int)length;
        return true;
    }
}
