using System.Collections.Immutable;

namespace ActorCluster.Media.Janus;

/// <summary>The connection by which a person sends.</summary>
internal sealed class JanusSender(JanusRoom room, string person, Candidates candidates)
    : JanusEnd(room, person, MediaWay.Sending, candidates)
{
    private string _session = "";
    private ImmutableArray<(string Mid, MediaKind Kind)> _streams = [];
    private RtpFormat _format;

    /// <summary>What Janus calls the newest connection; empty for none so far.</summary>
    public string Feed { get; private set; } = "";

    /// <summary>Of the streams, only the camera has the sizes of simulcast.</summary>
    public RtpFormat FormatOf(MediaKind kind) =>
        _format with
        {
            IsSimulcast = _format.IsSimulcast && kind == MediaKind.Camera,
        };

    /// <summary>The media section of what he sends; null where he does not, or has not begun to.</summary>
    public string? MidOf(MediaKind kind) => Handle is null ? null : _streams.FirstOrDefault(s => s.Kind == kind).Mid;

    public async Task<string> PublishAsync(string offer, IReadOnlyList<MediaKind> kinds, CancellationToken cancel)
    {
        var sdp = SessionDescription.Read(offer, Candidates);
        var (streams, answer) = (sdp.Name(kinds), "");
        await InTurnAsync(
                async () =>
                {
                    var answered =
                        Handle is { } known && _session == sdp.Session
                            ? await known
                                .AskAsync(VideoRoom.Configure(streams), "offer", sdp.Text, cancel)
                                .ConfigureAwait(false)
                            // Another RTCPeerConnection, as after a reload: the former one cannot go on.
                            : await BeginAsync(
                                    handle =>
                                    {
                                        (_session, Feed) = (sdp.Session, FeedName.Of(Person, Room.NextNumber()));
                                        return handle.AskAsync(
                                            Room.Plugin.Publish(Feed, streams),
                                            "offer",
                                            sdp.Text,
                                            cancel
                                        );
                                    },
                                    cancel
                                )
                                .ConfigureAwait(false);
                    answer = answered.NewSdp();
                    _streams = streams;
                    _format = SessionDescription.FormatOf(answer);
                },
                cancel
            )
            .ConfigureAwait(false);
        return answer;
    }
}
