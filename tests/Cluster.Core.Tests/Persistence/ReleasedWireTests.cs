using ActorCluster.Conferences;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Tests.Persistence;

/// <summary>Journals hold these bytes, and nodes of a released build send and expect them.</summary>
public sealed class ReleasedWireTests
{
    private static readonly WireType[] s_types = [.. RoomWire.Types, .. PresenceWire.Types, .. MediaCallWire.Types];

    /// <summary>Their bytes are held by the tests of their features until a release records them.</summary>
    private static readonly string[] s_addedSince = ["room.pinned.v1", "room.data.v1", "room.blocked.v1", "room.mail.v1", "room.locate.v1", "room.here.v1"];

    /// <summary>Manifest and bytes of each of <see cref="WireSamples.Of54aa57a"/>, as that commit wrote them.</summary>
    private static string[] Recorded => File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "wire.txt"));

    [Fact]
    public void Values_are_written_as_the_release_wrote_them()
    {
        Assert.Equal(Recorded, WireSamples.Of54aa57a.Select(Written));
    }

    [Fact]
    public void What_the_release_wrote_is_read_without_loss() => Assert.Equal(Recorded, Recorded.Select(line =>
    {
        var parts = line.Split(' ');
        return Written(s_types.Single(type => type.Manifests.Contains(parts[0])).Read(parts[0], Convert.FromHexString(parts[1])));
    }));

    [Fact]
    public void Every_manifest_of_rooms_presence_and_media_is_recorded() =>
        Assert.Empty(s_types.SelectMany(type => type.Manifests).Except(Recorded.Concat(s_addedSince).Select(line => line.Split(' ')[0])));

    [Fact]
    public void An_event_without_a_codec_is_not_stored() =>
        Assert.Throws<InvalidOperationException>(() => Written(new StoredEvent(new Unregistered(), 5, default, null)));

    private static string Written(object value)
    {
        var type = s_types.Single(type => type.Type == value.GetType());
        return $"{type.ManifestOf(value)} {Convert.ToHexStringLower(type.Write(value))}";
    }

    private sealed record Unregistered() : RoomEvent("ann")
    {
        public override string Kind => "unregistered";
    }
}
