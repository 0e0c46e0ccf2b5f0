using System.Globalization;

namespace ActorCluster.Media.Janus;

/// <summary>A stand-in for senders on other servers: Janus reads packets at its port, and offers them as this publisher's streams.</summary>
/// <remarks>
/// Each relay gets a stream of its own, which is never reused. Janus derives the SSRC from the stream's index, and renumbers the
/// packets for a subscriber only when the SSRC changes. With the same SSRC for two senders, the browser would drop the second's.
/// </remarks>
/// <param name="Port">For RTP; the next one is for RTCP.</param>
internal sealed record RemotePublisher(int Port)
{
    /// <summary>Janus cannot remove a stream, and sends the whole list to every sender when one is added.</summary>
    public const int StreamsMax = 200;

    /// <summary>No feed of a participant begins so and lacks a second <c>#</c>.</summary>
    private const string Prefix = "#relay";
    private const uint FirstSsrc = 1_000,
        SsrcStep = 10;

    public string Feed => string.Create(CultureInfo.InvariantCulture, $"{Prefix}{Port}");

    public int RtcpPort => Port + 1;

    public static bool Is(string feed) =>
        feed.StartsWith(Prefix, StringComparison.Ordinal) && feed.LastIndexOf('#') == 0;

    public static uint SsrcOf(int index) => FirstSsrc + (SsrcStep * (uint)index);

    /// <summary>Janus repeats the description in each subscription.</summary>
    public static string Describe(MediaStream stream) => $"{stream.Kind} {stream.Person}";

    public static MediaStream? StreamOf(string? description) =>
        description?.Split(' ', 2) is [var name, var person] && RoomFeeds.TryReadKind(name, out var kind)
            ? new MediaStream(person, kind)
            : null;

    public FeedStream StreamAt(int index) => new(Feed, index.ToString(CultureInfo.InvariantCulture));
}
