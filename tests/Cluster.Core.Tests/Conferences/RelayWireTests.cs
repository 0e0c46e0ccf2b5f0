using ActorCluster.Conferences;
using ActorCluster.Media;
using ActorCluster.Rooms;
using ActorCluster.Tests.Persistence;

namespace ActorCluster.Tests.Conferences;

public sealed class RelayWireTests
{
    private static readonly MediaStream s_camera = new("ann", MediaKind.Camera);

    private static readonly object[] s_samples =
    [
        new StoredEvent(new ConferenceEvent.Did("ann", ConferenceAct.Unstage, "bob", MediaKinds.None) { IsListed = false }, 3, default, 4),
        new StoredEvent(new ConferenceEvent.Placed(new("n", 2, "why") { HasRelays = true }), 3, default, 4),
        new RelayCall("c", 5, [s_camera], [new RelayTarget("s", "::1", 6, 7, 8) { IsSmall = true }], ["k"]),
        new RelayReply([new RelaySource(s_camera, "s", new RtpFormat(true, 9, 10))], MediaFailure.Full, "t"),
        new ServerWanted("c", "ann", "rome"),
        new RelayFailed("c", 11, 12),
    ];

    private static readonly string[] s_lines =
    [
        "conference.did.v1 0a03616e6e18033804520908121203626f622000",
        "conference.placed.v1 180338045a0c0a016e10021a037768792001",
        "media.relay-call.v1 0a016310051a070a03616e6e100122100a017312033a3a3118062007280830012a016b",
        "media.relay-reply.v1 0a120a070a03616e6e100112017318012009280a10031a0174",
        "media.server-wanted.v1 0a01631203616e6e1a04726f6d65",
        "media.relay-failed.v1 0a0163100b180c",
    ];

    [Fact]
    public void Relays_and_webinars_keep_their_bytes() => Assert.Equal(s_lines, s_samples.Select(WireSamples.LineOf));

    [Fact]
    public void They_are_read_without_loss() => Assert.All(s_lines, line =>
    {
        var (manifest, bytes) = (line.Split(' ')[0], Convert.FromHexString(line.Split(' ')[1]));
        Assert.Equal(line, WireSamples.LineOf(WireSamples.Types.Single(type => type.Manifests.Contains(manifest)).Read(manifest, bytes)));
    });
}
