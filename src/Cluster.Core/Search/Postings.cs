using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace ActorCluster.Search;

/// <summary>The messages that have one key, as ascending offsets from the start of their segment.</summary>
/// <remarks>
/// A stored format. A part is a sequence of lists: the key and the list's length in bytes, both 32 bits little-endian, then the distance
/// of each offset from the one before as a varint.
/// </remarks>
internal struct Postings
{
    public const int HeadBytes = 8;

    private const int VarintMax = 10;

    private byte[]? _bytes;
    private int _length;
    private long _last;

    /// <summary>The list of a key in a part; empty if it is not there.</summary>
    public static ReadOnlyMemory<byte> Find(ReadOnlyMemory<byte> part, uint key)
    {
        while (!part.IsEmpty)
        {
            var list = part.Slice(HeadBytes, BinaryPrimitives.ReadInt32LittleEndian(part.Span[sizeof(uint)..]));
            if (BinaryPrimitives.ReadUInt32LittleEndian(part.Span) == key)
                return list;
            part = part[(HeadBytes + list.Length)..];
        }

        return default;
    }

    /// <summary>Keeps those of some ascending offsets that a list has too. Null stands for all offsets.</summary>
    public static List<long> Narrow(List<long>? offsets, ReadOnlySpan<byte> list)
    {
        var (at, listed, kept) = (0, 0L, 0);
        if (offsets is null)
        {
            offsets = new(list.Length);
            while (at < list.Length)
                offsets.Add(listed += Next(list, ref at));
            return offsets;
        }

        var span = CollectionsMarshal.AsSpan(offsets);
        foreach (var offset in span)
        {
            while (listed < offset && at < list.Length)
                listed += Next(list, ref at);
            if (listed == offset)
                span[kept++] = offset;
        }

        CollectionsMarshal.SetCount(offsets, kept);
        return offsets;
    }

    /// <summary>Those of some offsets that are in a list of one of the keys, in any order. Null stands for all offsets.</summary>
    public static List<long> InAny(ReadOnlySpan<byte> part, HashSet<uint> keys, List<long>? offsets)
    {
        var wanted = offsets?.ToHashSet();
        List<long> found = [];
        while (!part.IsEmpty)
        {
            var list = part.Slice(HeadBytes, BinaryPrimitives.ReadInt32LittleEndian(part[sizeof(uint)..]));
            var isOfAKey = keys.Contains(BinaryPrimitives.ReadUInt32LittleEndian(part));
            for (var (at, listed) = (0, 0L); isOfAKey && at < list.Length; )
            {
                listed += Next(list, ref at);
                if (wanted is null || wanted.Contains(listed))
                    found.Add(listed);
            }

            part = part[(HeadBytes + list.Length)..];
        }

        return found;
    }

    /// <summary>Appends an offset above 0, unless it is the last one again. Returns by how many bytes the list has grown.</summary>
    public int Add(long offset)
    {
        if (offset == _last)
            return 0;
        var before = _bytes is null ? -HeadBytes : _length;
        if (_bytes is null || _length + VarintMax > _bytes.Length)
            Array.Resize(ref _bytes, 2 * (_length + VarintMax));
        var rest = (ulong)(offset - _last);
        for (; rest >= 0x80; rest >>= 7)
            _bytes[_length++] = (byte)(rest | 0x80);
        _bytes[_length++] = (byte)rest;
        _last = offset;
        return _length - before;
    }

    public readonly void WriteTo(ArrayBufferWriter<byte> part, uint key)
    {
        var head = part.GetSpan(HeadBytes);
        BinaryPrimitives.WriteUInt32LittleEndian(head, key);
        BinaryPrimitives.WriteInt32LittleEndian(head[sizeof(uint)..], _length);
        part.Advance(HeadBytes);
        part.Write(_bytes.AsSpan(0, _length));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static long Next(ReadOnlySpan<byte> list, ref int at)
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
