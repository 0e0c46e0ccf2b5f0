using System.Collections.Immutable;

namespace ActorCluster.Media.Janus;

/// <summary>The peer connection over which a participant sends.</summary>
internal sealed class JanusSender(JanusRoom room, string user, CandidateFilter candidates)
    : JanusPeer(room, user, MediaWay.Sending, candidates)
{
    private string _sdpSession = "";
    private ImmutableArray<(string Mid, MediaKind Kind)> _streams = [];
    private RtpFormat _format;

    /// <summary>The <see cref="FeedName"/> of the newest connection; empty before the first.</summary>
    public string Feed { get; private set; } = "";

    /// <summary>Returns the RTP format of one stream. Only a camera uses simulcast.</summary>
    public RtpFormat FormatOf(MediaKind kind) =>
        _format with
        {
            IsSimulcast = _format.IsSimulcast && kind == MediaKind.Camera,
        };

    /// <summary>
    /// Returns the <c>mid</c> of the media section with this kind; null if the participant does not send it.
    /// </summary>
    public string? MidOf(MediaKind kind) => Handle is null ? null : _streams.FirstOrDefault(s => s.Kind == kind).Mid;

    public async Task<string> PublishAsync(string offer, IReadOnlyList<MediaKind> kinds, CancellationToken cancel)
    {
        var sdp = SessionDescription.Read(offer, Candidates);
        var streams = sdp.AssignKinds(kinds);
        var answer = "";
        await RunExclusiveAsync(
                async () =>
                {
                    // An offer from another RTCPeerConnection, as after a page reload, needs a new connection.
                    var negotiating =
                        Handle is { } existing && _sdpSession == sdp.Session
                            ? existing.AskAsync(VideoRoom.Configure(streams), "offer", sdp.Text, cancel)
                            : BeginAsync(JoinAsync, cancel);
                    answer = (await negotiating.ConfigureAwait(false)).NewSdp();
                    _streams = streams;
                    _format = SessionDescription.FormatOf(answer);
                },
                cancel
            )
            .ConfigureAwait(false);
        return answer;

        Task<JanusMessage> JoinAsync(JanusHandle handle)
        {
            _sdpSession = sdp.Session;
            Feed = FeedName.Of(User, Room.NextConnectionNumber());
            return handle.AskAsync(Room.Plugin.Publish(Feed, streams), "offer", sdp.Text, cancel);
        }
    }
}
