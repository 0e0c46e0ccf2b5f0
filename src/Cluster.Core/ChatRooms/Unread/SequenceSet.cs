using System.Numerics;
using System.Runtime.InteropServices;

namespace ActorCluster.ChatRooms;

/// <summary>A set of one room's sequence numbers, as a bitmap for each block of 64. Not thread-safe.</summary>
internal sealed class SequenceSet
{
    public const int BlockLength = 64;

    private readonly Dictionary<long, long> _blocks = [];

    /// <summary>
    /// The bitmaps by the number of their block. The lowest bit is the block's first sequence number.
    /// </summary>
    public IReadOnlyDictionary<long, long> Blocks => _blocks;

    public void Add(long seq) => AddBlock(seq / BlockLength, 1L << (int)(seq % BlockLength));

    public void AddBlock(long block, long bits) =>
        CollectionsMarshal.GetValueRefOrAddDefault(_blocks, block, out _) |= bits;

    /// <summary>Counts the elements that are greater than a sequence number.</summary>
    public long CountAfter(long seq)
    {
        var count = 0L;
        foreach (var (block, bits) in _blocks)
        {
            var skipped = Math.Max(0, seq + 1 - (block * BlockLength));
            if (skipped < BlockLength)
                count += BitOperations.PopCount((ulong)bits >> (int)skipped);
        }

        return count;
    }
}
