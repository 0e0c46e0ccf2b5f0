namespace ActorCluster.SignalR.Tests;

/// <summary>Backplanes of a released build send and expect these bytes.</summary>
public sealed class ReleasedWireTests
{
    private const string Release = "acea21bf";

    private static readonly string[] s_recorded = Recorded(Release);

    private static IEnumerable<string> FrameLines =>
        s_recorded.Where(line => line.StartsWith("f1 ", StringComparison.Ordinal));

    [Fact]
    public void Frames_are_written_as_the_release_wrote_them() =>
        Assert.Equal(s_recorded, WireSamples.LinesOf(Release));

    [Fact]
    public void Frames_of_the_release_are_read_without_loss() =>
        Assert.Equal(FrameLines, FrameLines.Select(line => WireSamples.LineOf(Read(line))));

    [Fact]
    public void Notices_of_the_release_are_read_without_loss()
    {
        var lines = FrameLines.Where(line => !Read(line).Data.IsEmpty).ToList();
        Assert.Equal(WireSamples.Notices.Length, lines.Count);
        Assert.All(lines, line =>
        {
            var stream = new Inbox();
            stream.Accept(0, Read(line).Data.Span);
            Assert.True(stream.TryRead(out var entry));
            Assert.Equal(line, WireSamples.LineOf(WireSamples.FrameOf(NoticeReader.Decode(entry)!)));
        });
    }

    [Fact]
    public void Every_kind_of_notice_is_recorded() =>
        Assert.Empty(typeof(Notice).GetNestedTypes().Except(WireSamples.Notices.Select(notice => notice.GetType())));

    private static string[] Recorded(string release) =>
        File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "releases", release, "backplane.txt"));

    private static Frame Read(string line) =>
        (Frame)WireSamples.Serializer.FromBinary(Convert.FromHexString(line.Split(' ')[1]), line.Split(' ')[0]);
}
