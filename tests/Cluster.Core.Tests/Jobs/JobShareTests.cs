using ActorCluster.Jobs;

namespace ActorCluster.Tests.Jobs;

/// <summary>Life 1 has the controller, life 2 is a worker; a node runs 16 jobs at a time.</summary>
public sealed class JobShareTests
{
    [Theory]
    [InlineData(true, 0, 0, 0, "12", 0, 16)] // Delegated at once.
    [InlineData(true, 0, 0, 0, "1", 16, 0)] // To nobody.
    [InlineData(true, 10, 0, 9, "12", 10, 0)]
    [InlineData(true, 10, 0, 10, "12", 10, 16)] // From the eleventh on.
    [InlineData(true, 10, 0, 0, "2", 0, 16)]
    [InlineData(true, 10, 501, 0, "12", 10, 0)]
    [InlineData(true, 10, 500, 0, "12", 0, 16)]
    [InlineData(false, 0, 0, 16, "12", 16, 0)]
    public void Who_takes_jobs_of_half_a_second(
        bool spreads,
        int size,
        int threshold,
        int onController,
        string takers,
        int controller,
        int worker
    )
    {
        var share = new JobShare(
            new()
            {
                EnableLoadbalance = spreads,
                ControllerRequestSize = size,
                ControllerThreshold = threshold,
            },
            1,
            onController
        );
        var kind = new JobKind("k", 500, [.. takers.Select(life => (long)(life - '0'))]);
        Assert.Equal((controller, worker), (share.LimitFor(1, kind), share.LimitFor(2, kind)));
    }
}
