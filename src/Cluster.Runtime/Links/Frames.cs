using System.Buffers;
using System.Buffers.Binary;

namespace ActorCluster.Links;

/// <summary>What goes over a link: four bytes of length, the lowest first, and so many bytes. Akka.Remote's own transport speaks the same.</summary>
internal static class Frames
{
    public static void Write(IBufferWriter<byte> to, ReadOnlySpan<byte> frame)
    {
        BinaryPrimitives.WriteInt32LittleEndian(to.GetSpan(sizeof(int)), frame.Length);
        to.Advance(sizeof(int));
        to.Write(frame);
    }

    /// <summary>Takes the first frame off the bytes; null while it is not whole.</summary>
    /// <exception cref="InvalidDataException">It is too long.</exception>
    public static byte[]? Take(ref ReadOnlySequence<byte> bytes, long bytesMax)
    {
        var reader = new SequenceReader<byte>(bytes);
        if (!reader.TryReadLittleEndian(out int length))
            return null;
        if (length < 0 || length > bytesMax)
            throw new InvalidDataException($"a frame has {(uint)length} bytes, more than maximum-frame-size");
        if (!reader.TryReadExact(length, out var frame))
            return null;
        bytes = reader.UnreadSequence;
        return frame.ToArray();
    }
}
