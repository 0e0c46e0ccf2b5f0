using System.Buffers;
using System.Buffers.Binary;
using System.Numerics;

namespace ActorCluster.Files;

/// <summary>
/// Computes the CRC-32C of each piece (<see cref="ForwardStream.PieceBytes"/> bytes) of a file. Unlike the file's hash,
/// these checksums can verify a byte range.
/// </summary>
internal sealed class PieceChecksums
{
    /// <summary>The size of one checksum, which is stored big-endian.</summary>
    public const int BytesEach = sizeof(uint);

    private readonly ArrayBufferWriter<byte> _fullPieceChecksums = new();
    private uint _lastPieceChecksum;
    private int _lastPieceBytes;

    /// <summary>Returns whether a piece matches the first of the given checksums.</summary>
    public static bool Match(ReadOnlySpan<byte> piece, ReadOnlySpan<byte> checksums) =>
        checksums.StartsWith(Encode(UpdateChecksum(0, piece)));

    public void Append(ReadOnlySpan<byte> content)
    {
        while (!content.IsEmpty)
        {
            var count = Math.Min(content.Length, ForwardStream.PieceBytes - _lastPieceBytes);
            _lastPieceChecksum = UpdateChecksum(_lastPieceChecksum, content[..count]);
            _lastPieceBytes += count;
            content = content[count..];
            if (_lastPieceBytes < ForwardStream.PieceBytes)
                continue;
            _fullPieceChecksums.Write(Encode(_lastPieceChecksum));
            _lastPieceChecksum = 0;
            _lastPieceBytes = 0;
        }
    }

    /// <summary>Returns the checksums of all bytes appended so far, in order.</summary>
    public byte[] ToArray() =>
        [.. _fullPieceChecksums.WrittenSpan, .. _lastPieceBytes > 0 ? Encode(_lastPieceChecksum) : []];

    private static uint UpdateChecksum(uint checksum, ReadOnlySpan<byte> content)
    {
        var crc = ~checksum;
        for (; content.Length >= sizeof(ulong); content = content[sizeof(ulong)..])
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(content));
        foreach (var last in content)
            crc = BitOperations.Crc32C(crc, last);
        return ~crc;
    }

    private static byte[] Encode(uint checksum)
    {
        var bytes = new byte[BytesEach];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, checksum);
        return bytes;
    }
}
