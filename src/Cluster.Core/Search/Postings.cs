using System.Buffers;
using System.Buffers.Binary;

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

    /// <summary>The offsets of a key in a part; none if it is not there.</summary>
    public static List<long> Read(byte[] part, uint key) => Read(part, listed => listed == key);

    /// <summary>The offsets of all wanted keys, list after list.</summary>
    public static List<long> Read(ReadOnlySpan<byte> part, Func<uint, bool> isWanted)
    {
        List<long> offsets = [];
        while (!part.IsEmpty)
        {
            var list = part.Slice(HeadBytes, BinaryPrimitives.ReadInt32LittleEndian(part[sizeof(uint)..]));
            if (isWanted(BinaryPrimitives.ReadUInt32LittleEndian(part))) Decode(list, offsets);
            part = part[(HeadBytes + list.Length)..];
        }

        return offsets;
    }

    /// <summary>The offsets that two ascending lists share.</summary>
    public static List<long> Intersect(List<long> one, List<long> other)
    {
        List<long> both = [];
        for (int i = 0, k = 0; i < one.Count && k < other.Count;)
        {
            if (one[i] == other[k]) both.Add(one[i]);
            if (one[i] <= other[k]) i++;
            else k++;
        }

        return both;
    }

    /// <summary>Appends an offset above 0, unless it is the last one again. Returns by how many bytes the list has grown.</summary>
    public int Add(long offset)
    {
        if (offset == _last) return 0;
        var before = _bytes is null ? -HeadBytes : _length;
        if (_bytes is null || _length + VarintMax > _bytes.Length) Array.Resize(ref _bytes, 2 * (_length + VarintMax));
        var rest = (ulong)(offset - _last);
        for (; rest >= 0x80; rest >>= 7) _bytes[_length++] = (byte)(rest | 0x80);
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

    private static void Decode(ReadOnlySpan<byte> list, List<long> offsets)
    {
        var (offset, shift) = (0L, 0);
        foreach (var piece in list)
        {
            offset += (long)(piece & 0x7f) << shift;
            shift = piece < 0x80 ? 0 : shift + 7;
            if (shift == 0) offsets.Add(offset);
        }
    }
}
