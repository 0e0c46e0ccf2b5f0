using ActorCluster.Common;

namespace ActorCluster.Tests.Common;

public sealed class BackoffTests
{
    [Theory]
    [InlineData(2, 0, 3)]
    [InlineData(2, 3, 24)]
    [InlineData(4, 2, 48)]
    [InlineData(2, 5, 70)]
    [InlineData(4, int.MaxValue, 70)]
    public void A_pause_grows_by_its_factor_up_to_the_longest(int factor, int earlierFailures, int seconds) =>
        Assert.Equal(
            TimeSpan.FromSeconds(seconds),
            new Backoff(TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(70), factor).After(earlierFailures)
        );
}
