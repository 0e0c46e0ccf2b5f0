using System.Buffers;
using System.Buffers.Binary;
using System.Numerics;

namespace ActorCluster.Files;

/// <summary>
/// Computes the CRC-32C of each <see cref="ForwardStream.PieceBytes"/> of a file. Unlike its hash, they tell whether a part is sound.
/// </summary>
internal sealed class PieceChecksums
{
    /// <summary>The size of one, which is stored big-endian.</summary>
    public const int BytesEach = sizeof(uint);

    private readonly ArrayBufferWriter<byte> _ofFullPieces = new();
    private uint _ofLastPiece;
    private int _lastPieceBytes;

    /// <summary>Whether a piece has the first of these checksums.</summary>
    public static bool Match(ReadOnlySpan<byte> piece, ReadOnlySpan<byte> checksums) =>
        checksums.StartsWith(Stored(Continue(0, piece)));

    public void Append(ReadOnlySpan<byte> content)
    {
        while (!content.IsEmpty)
        {
            var count = Math.Min(content.Length, ForwardStream.PieceBytes - _lastPieceBytes);
            _ofLastPiece = Continue(_ofLastPiece, content[..count]);
            _lastPieceBytes += count;
            content = content[count..];
            if (_lastPieceBytes < ForwardStream.PieceBytes)
                continue;
            _ofFullPieces.Write(Stored(_ofLastPiece));
            (_ofLastPiece, _lastPieceBytes) = (0, 0);
        }
    }

    /// <summary>Those of the bytes so far, in their order.</summary>
    public byte[] ToArray() => [.. _ofFullPieces.WrittenSpan, .. _lastPieceBytes > 0 ? Stored(_ofLastPiece) : []];

    private static uint Continue(uint checksum, ReadOnlySpan<byte> content)
    {
        var crc = ~checksum;
        for (; content.Length >= sizeof(ulong); content = content[sizeof(ulong)..])
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(content));
        foreach (var last in content)
            crc = BitOperations.Crc32C(crc, last);
        return ~crc;
    }

    private static byte[] Stored(uint checksum)
    {
        var bytes = new byte[BytesEach];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, checksum);
        return bytes;
    }
}
