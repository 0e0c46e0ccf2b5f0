using System.Buffers;
using ActorCluster.Links;

namespace ActorCluster.Tests.Links;

public sealed class FramesTests
{
    [Fact]
    public void Frames_come_out_as_they_went_in_wherever_the_bytes_are_cut()
    {
        var (random, wire) = (new Random(1), new ArrayBufferWriter<byte>());
        var frames = Enumerable
            .Range(0, 2_000)
            .Select(_ => random.GetItems<byte>([0, 1, 255], random.Next(301)))
            .ToList();
        frames.ForEach(frame => Frames.Write(wire, frame));

        var read = new List<byte[]>();
        for (var (from, to) = (0, 0); to < wire.WrittenCount; )
        {
            to = Math.Min(wire.WrittenCount, to + random.Next(1 << random.Next(11)));
            var rest = new ReadOnlySequence<byte>(wire.WrittenMemory[from..to]);
            while (Frames.Take(ref rest, 300) is { } frame)
                read.Add(frame);
            from = to - (int)rest.Length;
        }
        Assert.Equal(frames.Select(Convert.ToHexString), read.Select(Convert.ToHexString));
    }

    [Theory]
    [InlineData("2D010000")]
    [InlineData("FFFFFFFF")]
    public void One_that_is_too_long_is_refused_before_it_has_come(string length)
    {
        var bytes = new ReadOnlySequence<byte>(Convert.FromHexString(length));
        Assert.Throws<InvalidDataException>(() => Frames.Take(ref bytes, 300));
    }
}
