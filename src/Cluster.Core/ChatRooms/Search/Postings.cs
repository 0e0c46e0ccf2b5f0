using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace ActorCluster.Search;

/// <summary>
/// A posting list: the messages that have one search key, as ascending offsets from the start of their segment.
/// </summary>
/// <remarks>
/// This is a stored format. A part of a <see cref="Segment"/> is a sequence of lists. Each list begins with the key and
/// the list's length in bytes, both 32 bits little-endian. Then follows each offset's distance from the previous one,
/// as a varint.
/// </remarks>
internal struct Postings
{
    public const int HeaderBytes = 8;

    private const int MaxVarintBytes = 10;

    private byte[]? _bytes;
    private int _length;
    private long _last;

    /// <summary>Returns the list of a key in a part, or an empty list if the part does not have the key.</summary>
    public static ReadOnlyMemory<byte> Find(ReadOnlyMemory<byte> part, uint key)
    {
        while (!part.IsEmpty)
        {
            var list = part.Slice(HeaderBytes, BinaryPrimitives.ReadInt32LittleEndian(part.Span[sizeof(uint)..]));
            if (BinaryPrimitives.ReadUInt32LittleEndian(part.Span) == key)
                return list;
            part = part[(HeaderBytes + list.Length)..];
        }

        return default;
    }

    /// <summary>Intersects ascending offsets with a list, in place. Null stands for all offsets.</summary>
    public static List<long> Intersect(List<long>? offsets, ReadOnlySpan<byte> list)
    {
        var at = 0;
        var listed = 0L;
        var kept = 0;
        if (offsets is null)
        {
            offsets = new(list.Length);
            while (at < list.Length)
                offsets.Add(listed += ReadVarint(list, ref at));
            return offsets;
        }

        var span = CollectionsMarshal.AsSpan(offsets);
        foreach (var offset in span)
        {
            while (listed < offset && at < list.Length)
                listed += ReadVarint(list, ref at);
            if (listed == offset)
                span[kept++] = offset;
        }

        CollectionsMarshal.SetCount(offsets, kept);
        return offsets;
    }

    /// <summary>
    /// Returns, in no particular order, those of the offsets that are in the list of any of the keys. Null stands for
    /// all offsets.
    /// </summary>
    public static List<long> InAny(ReadOnlySpan<byte> part, HashSet<uint> keys, List<long>? offsets)
    {
        var wanted = offsets?.ToHashSet();
        List<long> found = [];
        while (!part.IsEmpty)
        {
            var list = part.Slice(HeaderBytes, BinaryPrimitives.ReadInt32LittleEndian(part[sizeof(uint)..]));
            var isWantedKey = keys.Contains(BinaryPrimitives.ReadUInt32LittleEndian(part));
            for (var (at, listed) = (0, 0L); isWantedKey && at < list.Length; )
            {
                listed += ReadVarint(list, ref at);
                if (wanted is null || wanted.Contains(listed))
                    found.Add(listed);
            }

            part = part[(HeaderBytes + list.Length)..];
        }

        return found;
    }

    /// <summary>
    /// Appends a positive offset, unless it equals the last one. Returns the number of bytes by which the stored list
    /// has grown.
    /// </summary>
    public int Add(long offset)
    {
        if (offset == _last)
            return 0;
        var before = _bytes is null ? -HeaderBytes : _length;
        if (_bytes is null || _length + MaxVarintBytes > _bytes.Length)
            Array.Resize(ref _bytes, 2 * (_length + MaxVarintBytes));
        var rest = (ulong)(offset - _last);
        for (; rest >= 0x80; rest >>= 7)
            _bytes[_length++] = (byte)(rest | 0x80);
        _bytes[_length++] = (byte)rest;
        _last = offset;
        return _length - before;
    }

    public readonly void WriteTo(ArrayBufferWriter<byte> part, uint key)
    {
        var header = part.GetSpan(HeaderBytes);
        BinaryPrimitives.WriteUInt32LittleEndian(header, key);
        BinaryPrimitives.WriteInt32LittleEndian(header[sizeof(uint)..], _length);
        part.Advance(HeaderBytes);
        part.Write(_bytes.AsSpan(0, _length));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static long ReadVarint(ReadOnlySpan<byte> list, ref int at)
    {
        var distance = 0L;
        for (var shift = 0; ; shift += 7)
        {
            var piece = list[at++];
            distance |= (long)(piece & 0x7f) << shift;
            if (piece < 0x80)
                return distance;
        }
    }
}
