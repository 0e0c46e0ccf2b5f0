namespace ActorCluster.SignalR.Tests;

/// <summary>Frames and notices with every field set, and the names by which backplanes find each other.</summary>
/// <remarks>
/// <c>tests/releases/record.sh</c> compiles this file against a release, so it uses nothing else of the tests.
/// </remarks>
internal static class WireSamples
{
    public static readonly FrameSerializer Serializer = new(null!);

    private static readonly Payload[] s_forms =
    [
        new("json", new byte[] { 1, 2, 3 }),
        new("messagepack", new byte[] { 4, 5 }),
    ];

    /// <summary>Never changed: <c>tests/releases/recorded/acea21bf/backplane.txt</c> has a line for each.</summary>
    public static readonly Notice[] Notices =
    [
        new Notice.Serving(),
        new Notice.Connected(11, "connection", "ann"),
        new Notice.Connected(12, "connection", null),
        new Notice.Disconnected(13, "connection"),
        new Notice.GroupChanged(14, "connection", "会議", true),
        .. ((TargetKind[])[TargetKind.All, TargetKind.Groups, TargetKind.Users, TargetKind.Connections]).Select(
            kind => new Notice.Send(new Target(15, kind, ["one", "two"]) { Except = ["three"] }, s_forms)
        ),
        new Notice.SetGroup("call", 16, "connection", "group", true),
        new Notice.Close("call", new Target(17, TargetKind.Users, ["bob"]), "why"),
        new Notice.Invoke("call", 18, "connection", s_forms),
        new Notice.Cancel("call"),
        new Notice.Reply("call", s_forms[0], "why"),
        new Notice.Reply("call"),
    ];

    /// <summary>The lines of a release's <c>backplane.txt</c>, as this build writes them.</summary>
    public static IEnumerable<string> LinesOf(string release) =>
        release is "acea21bf"
            ?
            [
                $"actor {BackplaneActor.Name}",
                $"serializer {Serializer.Identifier}",
                $"hub-key {HubKey<Microsoft.AspNetCore.SignalR.Hub>.Value}",
                LineOf(
                    new Frame(1, 2)
                    {
                        Ping = 3,
                        Echo = 4,
                        Start = 5,
                        Offset = 6,
                        End = 7,
                        Received = 8,
                        HasGap = true,
                    }
                ),
                LineOf(new Frame(9, 10) { End = Frame.Suspended, WantsReply = true }),
                .. Notices.Select(notice => LineOf(FrameOf(notice))),
            ]
            : throw new ArgumentException($"There are no samples for {release}.", nameof(release));

    /// <summary>The first frame of a stream that has only this notice.</summary>
    public static Frame FrameOf(Notice notice)
    {
        var stream = new Outbox();
        stream.Write(new NoticeWriter().Encode(notice));
        return new Frame(1, 2) { End = stream.End, Data = stream.TakeUnsent() };
    }

    /// <summary>The manifest and the bytes.</summary>
    public static string LineOf(Frame frame) =>
        $"{Serializer.Manifest(frame)} {Convert.ToHexStringLower(Serializer.ToBinary(frame))}";
}
