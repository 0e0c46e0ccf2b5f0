using System.Buffers;
using System.Buffers.Binary;

namespace ActorCluster.Links;

/// <summary>
/// The wire format of a link. A frame is a four-byte little-endian length followed by that many bytes, as in
/// Akka.Remote's own transport.
/// </summary>
internal static class Frames
{
    public static void Write(IBufferWriter<byte> to, ReadOnlySpan<byte> frame)
    {
        BinaryPrimitives.WriteInt32LittleEndian(to.GetSpan(sizeof(int)), frame.Length);
        to.Advance(sizeof(int));
        to.Write(frame);
    }

    /// <summary>Removes the first frame from the bytes and returns it; null if the frame is incomplete.</summary>
    /// <exception cref="InvalidDataException">The frame is too long.</exception>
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
