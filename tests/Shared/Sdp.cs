using ActorCluster.Media;

namespace ActorCluster.Tests.Shared;

/// <summary>Session descriptions as small as they may be, and as Janus takes them.</summary>
internal static class Sdp
{
    /// <summary>Sends audio, and video for each further section; nobody is behind it.</summary>
    public static string Offer(string session = "1", int sections = 2, string more = "") =>
        string.Join(
            "\r\n",
            [
                "v=0",
                $"o=- {session} 2 IN IP4 127.0.0.1",
                "s=-",
                "t=0 0",
                $"a=group:BUNDLE {string.Join(' ', Enumerable.Range(0, sections))}",
                .. Enumerable.Range(0, sections).SelectMany(i => Section(i)),
                more.Length == 0 ? "a=sendonly" : more,
                "",
            ]
        );

    public static readonly MediaKind[] Kinds = [MediaKind.Audio, MediaKind.Camera];

    private static IEnumerable<string> Section(int i) =>
        [
            i == 0 ? "m=audio 9 UDP/TLS/RTP/SAVPF 111" : "m=video 9 UDP/TLS/RTP/SAVPF 96",
            "c=IN IP4 0.0.0.0",
            "a=ice-ufrag:abcd",
            "a=ice-pwd:abcdefghijklmnopqrstuvwx",
            "a=fingerprint:sha-256 " + string.Join(':', Enumerable.Repeat("AB", 32)),
            "a=setup:actpass",
            $"a=mid:{i}",
            "a=rtcp-mux",
            i == 0 ? "a=rtpmap:111 opus/48000/2" : "a=rtpmap:96 VP8/90000",
            $"a=ssrc:{i + 1000} cname:x",
        ];
}
