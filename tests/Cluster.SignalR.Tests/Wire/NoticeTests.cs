namespace ActorCluster.SignalR.Tests;

public sealed class NoticeTests
{
    private static readonly Payload s_payload = new("json", new byte[] { 1, 2, 3 });

    private static readonly Notice[] s_samples =
    [
        new Notice.Connected(7, "c", null),
        new Notice.Disconnected(7, "c"),
        new Notice.GroupChanged(7, "c", "\ud800", true),
        new Notice.Send(new Target(7, TargetKind.Groups, ["g", ""]) { Except = ["c"] }, [s_payload]),
        new Notice.SetGroup("i", 7, "c", "g", false),
        new Notice.Close("i", new Target(7, TargetKind.Users, ["u"]), "why"),
        new Notice.Invoke("i", 7, "c", [s_payload]),
        new Notice.Cancel("i"),
        new Notice.Reply("i", s_payload, "no"),
        new Notice.Serving(),
    ];

    [Fact]
    public void Every_kind_comes_back_as_it_was()
    {
        Assert.Equal(
            typeof(Notice).GetNestedTypes().Select(type => type.Name).Order(),
            s_samples.Select(notice => notice.GetType().Name).Order()
        );
        Assert.All(s_samples, notice => Assert.Equal(Encode(notice), Encode(NoticeReader.Decode(Encode(notice))!)));
        Assert.Equal(s_samples[2], NoticeReader.Decode(Encode(s_samples[2])));
    }

    [Fact]
    public void The_format_stays_what_other_versions_read() =>
        Assert.Equal("030700000000000000010000006300" + "0100000000D801", Convert.ToHexString(Encode(s_samples[2])));

    [Fact]
    public void Kinds_and_fields_of_a_later_version_are_skipped()
    {
        Assert.Null(NoticeReader.Decode([200, 1, 2]));
        Assert.Equal(s_samples[1], NoticeReader.Decode([.. Encode(s_samples[1]), 9, 9]));
    }

    [Fact]
    public void Damaged_bytes_are_a_notice_or_invalid_data()
    {
        var random = new Random(24);
        var rejected = 0;
        for (var i = 0; i < 20_000; i++)
        {
            var bytes = Encode(s_samples[random.Next(s_samples.Length)]);
            bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
            var length = random.Next(4) == 0 ? random.Next(bytes.Length) : bytes.Length;
            if (Record.Exception(() => NoticeReader.Decode(bytes.AsSpan(0, length))) is not { } failure)
                continue;
            Assert.IsType<InvalidDataException>(failure);
            rejected++;
        }
        Assert.InRange(rejected, 1_000, 19_000);
    }

    private static byte[] Encode(Notice notice) => new NoticeWriter().Encode(notice).ToArray();
}
