using System.Buffers.Binary;
using System.Numerics;
using System.Text;

namespace ActorCluster.Legacy;

/// <summary>A snapshot of the former engine.</summary>
/// <param name="Entity">Whose.</param>
/// <param name="Seq">The newest event that it holds.</param>
/// <param name="Schema">What its state is.</param>
/// <param name="Payload">A <see cref="Wire.Snapshot"/>.</param>
/// <param name="Check">What <see cref="IsSound"/> compares with.</param>
internal sealed record FormerSnapshot(string Entity, long Seq, string Schema, byte[] Payload, uint Check)
{
    /// <summary>It is as it was written: CRC-32C over all of it, as the former engine sums it.</summary>
    public bool IsSound
    {
        get
        {
            Span<byte> seq = stackalloc byte[sizeof(long)];
            BinaryPrimitives.WriteInt64LittleEndian(seq, Seq);
            var sum = Add(
                Add(Add(Add(uint.MaxValue, Encoding.UTF8.GetBytes(Entity)), seq), Encoding.UTF8.GetBytes(Schema)),
                Payload
            );
            return ~sum == Check;
        }
    }

    private static uint Add(uint sum, ReadOnlySpan<byte> bytes)
    {
        foreach (var part in bytes)
            sum = BitOperations.Crc32C(sum, part);
        return sum;
    }
}
