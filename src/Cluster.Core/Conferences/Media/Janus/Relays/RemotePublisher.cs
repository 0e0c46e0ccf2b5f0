using System.Globalization;

namespace ActorCluster.Media.Janus;

/// <summary>
/// A Janus publisher that represents senders on other servers. Janus reads RTP packets at its port, and offers them as
/// this publisher's streams.
/// </summary>
/// <remarks>
/// Each relay gets its own stream, which is never reused. Janus derives the SSRC from the stream's index, and renumbers
/// the packets for a subscriber only when the SSRC changes. If two senders used the same SSRC in turn, the browser
/// would drop the second sender's packets.
/// </remarks>
/// <param name="Port">The RTP port. The next port is for RTCP.</param>
internal sealed record RemotePublisher(int Port)
{
    /// <summary>
    /// The maximum number of streams of one publisher. A limit is needed because Janus cannot remove a stream, and
    /// sends the whole list to every sender in the room when one is added.
    /// </summary>
    public const int StreamsMax = 200;

    /// <summary>
    /// The start of a remote publisher's feed name. A participant's <see cref="FeedName"/> can begin with it too, but
    /// then has a second <c>#</c>.
    /// </summary>
    private const string Prefix = "#relay";

    // Janus expects the SSRC of a remote publisher's stream to be FirstSsrc + SsrcStep * index.
    private const uint FirstSsrc = 1_000;
    private const uint SsrcStep = 10;

    public string Feed => string.Create(CultureInfo.InvariantCulture, $"{Prefix}{Port}");

    public int RtcpPort => Port + 1;

    public static bool IsRemoteFeed(string feed) =>
        feed.StartsWith(Prefix, StringComparison.Ordinal) && feed.LastIndexOf('#') == 0;

    public static uint SsrcOf(int index) => FirstSsrc + (SsrcStep * (uint)index);

    /// <summary>
    /// Returns the description that identifies a relayed stream. Janus repeats it in each subscription, where
    /// <see cref="StreamOf"/> parses it.
    /// </summary>
    public static string Describe(MediaStream stream) => $"{stream.Kind} {stream.Person}";

    public static MediaStream? StreamOf(string? description) =>
        description?.Split(' ', 2) is [var name, var user] && RoomFeeds.TryReadKind(name, out var kind)
            ? new MediaStream(user, kind)
            : null;

    public FeedStream StreamAt(int index) => new(Feed, index.ToString(CultureInfo.InvariantCulture));
}
