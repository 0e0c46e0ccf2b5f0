using System.Buffers.Binary;
using System.Numerics;
using System.Text;

namespace ActorCluster.Upgrades;

/// <summary>A snapshot of the classic engine.</summary>
/// <param name="Entity">The entity's type and id.</param>
/// <param name="Seq">The sequence number of the newest event that the snapshot covers.</param>
/// <param name="Schema">The name of the state's format.</param>
/// <param name="Payload">A serialized <see cref="Wire.Snapshot"/>.</param>
/// <param name="Checksum">The stored checksum.</param>
internal sealed record ClassicSnapshot(string Entity, long Seq, string Schema, byte[] Payload, uint Checksum)
{
    /// <summary>
    /// Whether the checksum matches. It is a CRC-32C over all other fields, as the classic engine computes it.
    /// </summary>
    public bool IsIntact
    {
        get
        {
            Span<byte> seq = stackalloc byte[sizeof(long)];
            BinaryPrimitives.WriteInt64LittleEndian(seq, Seq);
            var sum = Add(uint.MaxValue, Encoding.UTF8.GetBytes(Entity));
            sum = Add(sum, seq);
            sum = Add(sum, Encoding.UTF8.GetBytes(Schema));
            sum = Add(sum, Payload);
            return ~sum == Checksum;
        }
    }

    private static uint Add(uint sum, ReadOnlySpan<byte> bytes)
    {
        foreach (var part in bytes)
            sum = BitOperations.Crc32C(sum, part);
        return sum;
    }
}
