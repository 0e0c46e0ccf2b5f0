using ActorCluster.Placement;

namespace ActorCluster.Tests.Placement;

public sealed class MediaUseTests
{
    [Theory]
    [InlineData(0, 470)]
    [InlineData(80, 390)]
    [InlineData(500, 380)] // Reports of receivers may be ahead of those of the conference.
    public void A_small_picture_weighs_half_of_a_large_one(int small, double units) =>
        Assert.Equal(units, (MediaUse.Expected(10) with { SmallPictures = small }).Units);
}
