using ActorCluster.Media;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Tests.Media;

public sealed class SessionDescriptionTests
{
    [Fact]
    public void An_offer_keeps_its_lines_but_for_addresses_that_are_of_no_use()
    {
        var sdp = Read(
            Sdp.Offer(
                more: "a=candidate:1 1 udp 5 192.0.2.1 50000 typ host generation 0\r\na=candidate:1 1 udp 5 127.0.0.1 50000 typ host\r\na=remote-candidates:1 127.0.0.1 22"
            )
        );

        Assert.Equal(Sdp.Offer(more: "a=candidate:1 1 udp 5 192.0.2.1 50000 typ host"), sdp.Text);
        Assert.Equal([("audio", "0"), ("video", "1")], sdp.Sections.ToArray());
    }

    [Fact]
    public void Offers_of_one_connection_are_known_by_their_session()
    {
        Assert.Equal(Read(Sdp.Offer("7")).Session, Read(Sdp.Offer("7", sections: 3)).Session);
        Assert.NotEqual(Read(Sdp.Offer("7")).Session, Read(Sdp.Offer("8")).Session);
    }

    [Theory]
    [InlineData("", "does not begin with v=0")]
    [InlineData("v=0\r\n", "has no origin or no media section")]
    [InlineData(
        "v=0\r\no=- 1 1 IN IP4 127.0.0.1\r\nm=application 9 UDP/DTLS/SCTP webrtc-datachannel\r\na=mid:0\r\n",
        "neither audio nor video"
    )]
    [InlineData("v=0\r\no=- 1 1 IN IP4 127.0.0.1\r\nm=audio 9 UDP/TLS/RTP/SAVPF 111\r\n", "without a unique mid")]
    [InlineData(
        "v=0\r\no=- 1 1 IN IP4 127.0.0.1\r\nm=audio 9 X 1\r\na=mid:0\r\nm=video 9 X 2\r\na=mid:0\r\n",
        "without a unique mid"
    )]
    [InlineData("v=0\r\n{\"janus\":\"destroy\"}\r\n", "a line that is not valid SDP")]
    [InlineData("v=0\r\ns=\u0001\r\n", "a line that is not valid SDP")]
    public void What_is_no_offer_is_refused_with_the_reason(string sdp, string reason) =>
        Refused(reason, () => Read(sdp));

    [Fact]
    public void An_offer_beyond_60_000_characters_is_refused_with_its_length() =>
        Refused("has 60,001 characters; 60,000 are allowed", () => Read("v=0\r\n" + new string('a', 59_996)));

    [Fact]
    public void Each_section_is_of_one_kind_that_fits_it()
    {
        var sdp = Read(Sdp.Offer(sections: 3));
        Assert.Equal(
            [("0", MediaKind.Audio), ("1", MediaKind.Screen), ("2", MediaKind.Camera)],
            sdp.AssignKinds([MediaKind.Audio, MediaKind.Screen, MediaKind.Camera]).ToArray()
        );

        Refused("has 3 media sections, and 2 kinds were given", () => sdp.AssignKinds(Sdp.Kinds));
        Refused("has audio in section 1, which cannot be Camera", () =>
            sdp.AssignKinds([MediaKind.Camera, MediaKind.Camera, MediaKind.Screen])
        );
        Refused("which cannot be 9", () => sdp.AssignKinds([MediaKind.Audio, (MediaKind)9, MediaKind.Screen]));
    }

    private static SessionDescription Read(string sdp) =>
        SessionDescription.Read(sdp, new CandidateFilter(allowsLoopback: false));

    private static void Refused(string reason, Func<object> call)
    {
        var refused = Assert.Throws<MediaException>(call);
        Assert.Equal(MediaFailure.Refused, refused.Kind);
        Assert.Contains(reason, refused.Message, StringComparison.Ordinal);
    }
}
