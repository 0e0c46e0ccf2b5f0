using ActorCluster.ChatRooms;

namespace ActorCluster.Tests.Persistence;

/// <summary>Journals hold these bytes, and nodes of a released build send and expect them.</summary>
public sealed class ReleasedWireTests
{
    private static readonly string[] s_releases = ["54aa57a", "e811d33", "5bcfbd38", "4d68e22b", "acea21bf"];

    public static TheoryData<string> Releases => [.. s_releases];

    [Theory]
    [MemberData(nameof(Releases))]
    public void Values_are_written_as_the_release_wrote_them(string release) =>
        Assert.Equal(Recorded(release), WireSamples.LinesOf(release));

    [Theory]
    [MemberData(nameof(Releases))]
    public void What_the_release_wrote_is_read_without_loss(string release) =>
        Assert.Equal(
            Recorded(release),
            Recorded(release)
                .Select(line =>
                {
                    var parts = line.Split(' ');
                    return WireSamples.LineOf(
                        WireSamples
                            .Types.Single(type => type.Manifests.Contains(parts[0]))
                            .Read(parts[0], Convert.FromHexString(parts[1]))
                    );
                })
        );

    [Fact]
    public void Every_manifest_of_rooms_presence_media_and_entities_has_a_sample() =>
        Assert.Empty(
            WireSamples
                .Types.SelectMany(type => type.Manifests)
                .Except(
                    Recorded(s_releases[^1])
                        .Concat(WireSamples.Unreleased.Select(WireSamples.LineOf))
                        .Select(line => line.Split(' ')[0])
                )
        );

    [Fact]
    public void An_event_without_a_codec_is_not_stored() =>
        Assert.Throws<InvalidOperationException>(() =>
            WireSamples.LineOf(new StoredEvent(new Unregistered(), 5, default, null))
        );

    private static string[] Recorded(string release) =>
        File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "releases", release, "wire.txt"));

    private sealed record Unregistered() : RoomEvent("ann")
    {
        public override string Kind => "unregistered";

        public override EventFacts Describe() => new(ActorCluster.ChatRooms.RoomEntryKind.Did);
    }
}
