using ActorCluster.Media;

namespace ActorCluster.Tests.Media;

public sealed class MediaLoadTests
{
    [Fact]
    public void A_room_of_four_with_cameras_costs_senders_times_receivers()
    {
        var forwarded = Enumerable
            .Repeat(MediaKind.Audio, 12)
            .Concat(Enumerable.Repeat(MediaKind.Camera, 12))
            .Append(MediaKind.Screen);
        Assert.Equal((8 * 10) + 12 + 24 + 3, MediaLoad.Of(connections: 8, forwarded));
    }
}
