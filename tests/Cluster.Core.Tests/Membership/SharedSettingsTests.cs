using System.Collections.Immutable;
using ActorCluster.Membership;

namespace ActorCluster.Tests.Membership;

public sealed class SharedSettingsTests
{
    private static readonly SharedSettings s_own = new(
        ImmutableSortedDictionary<string, string>.Empty.Add("Strategy", "keep-majority").Add("Shards", "256")
    );

    [Fact]
    public void They_are_kept_as_text_that_says_no_difference() => Assert.Null(s_own.DifferenceTo(s_own.ToString()));

    [Theory]
    [InlineData("")] // No cluster before.
    [InlineData("Shards=256")] // Written by a release that did not know the other one.
    [InlineData("Shards=256;Later=a=b")] // Written by a later release.
    public void A_key_that_one_side_does_not_know_says_nothing(string cluster) =>
        Assert.Null(s_own.DifferenceTo(cluster));

    [Fact]
    public void A_difference_is_told_with_its_mend() =>
        Assert.Equal(
            "Shards is 256 on this node and 128 in the cluster, but all nodes must have the same value. Give this node 128.",
            s_own.DifferenceTo("Shards=128;Strategy=keep-majority")
        );
}
