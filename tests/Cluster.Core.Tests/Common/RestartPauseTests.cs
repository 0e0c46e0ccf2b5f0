using ActorCluster.Common;

namespace ActorCluster.Tests.Common;

public sealed class RestartPauseTests
{
    [Fact]
    public void It_doubles_up_to_its_bound_and_begins_anew_after_a_good_run()
    {
        var pause = new RestartPause(TimeSpan.FromSeconds(0.1));
        var pauses = Enumerable.Range(0, 12).Select(_ => pause.After(TimeSpan.Zero).TotalSeconds).ToList();

        Assert.Equal([0.1, 0.2, 0.4], pauses[..3]);
        Assert.Equal(30, pauses[^1]);
        Assert.Equal(0.1, pause.After(TimeSpan.FromHours(1)).TotalSeconds);
        Assert.Equal(0.2, pause.After(TimeSpan.Zero).TotalSeconds);
    }
}
