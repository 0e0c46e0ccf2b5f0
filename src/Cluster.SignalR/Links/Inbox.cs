using System.Buffers.Binary;

namespace ActorCluster.SignalR;

/// <summary>Puts the stream from one node together again, and cuts it into its entries. Not thread-safe.</summary>
internal sealed class Inbox
{
    private const int KeptBytes = 4 * Frame.DataBytesMax;

    private byte[] _buffer = [];
    private int _from;
    private int _to;

    public long Start { get; private set; }

    public long Received { get; private set; }

    public void Restart(long start)
    {
        Start = Received = start;
        _from = _to = 0;
    }

    /// <summary>Takes the bytes that continue the stream, and ignores repeated ones and those after a gap.</summary>
    public void Accept(long offset, ReadOnlySpan<byte> data)
    {
        if (offset > Received || offset + data.Length <= Received)
            return;
        var fresh = data[(int)(Received - offset)..];
        var unread = _buffer.AsSpan(_from.._to);
        var needed = unread.Length + fresh.Length;
        var resizes = needed > _buffer.Length || _buffer.Length > Math.Max(KeptBytes, 4L * needed);
        if (resizes)
            _buffer = new byte[2 * needed];
        if (resizes || _from > 0)
            unread.CopyTo(_buffer);
        fresh.CopyTo(_buffer.AsSpan(unread.Length));
        _from = 0;
        _to = needed;
        Received += fresh.Length;
    }

    /// <summary>The entry is valid until the next <see cref="Accept"/>.</summary>
    public bool TryRead(out ReadOnlySpan<byte> entry)
    {
        entry = default;
        var unread = _buffer.AsSpan(_from.._to);
        if (!BinaryPrimitives.TryReadUInt32LittleEndian(unread, out var length) || length > unread.Length - sizeof(int))
            return false;
        entry = unread.Slice(sizeof(int), (int)length);
        _from += sizeof(int) + (int)length;
        return true;
    }
}
