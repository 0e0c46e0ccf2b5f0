using ActorCluster.Common;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Common;

public sealed class SweepPaceTests
{
    [Fact]
    public void A_sweep_rests_between_its_passes_and_not_between_their_slices()
    {
        var time = new FakeTimeProvider();
        var pace = new SweepPace(TimeSpan.FromSeconds(10), time);
        List<int> slicedAt = [];

        for (var second = 0; second < 3_600; second++, time.Advance(TimeSpan.FromSeconds(1)))
        {
            if (!pace.IsDue)
                continue;
            slicedAt.Add(second);
            pace.Record(hasMore: slicedAt.Count % 2 == 1);
        }

        Assert.Equal([10, 20, 1_820, 1_830], slicedAt);
    }
}
