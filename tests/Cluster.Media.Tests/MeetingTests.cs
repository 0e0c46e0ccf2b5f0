namespace ActorCluster.Media.Tests;

public sealed class MeetingTests(ITestOutputHelper log)
{
    [Fact]
    [Trait("Duration", "long")]
    public async Task Two_browsers_see_each_other_also_after_Janus_was_killed()
    {
        var (code, output) = await OwnNetwork.RunAsync("meeting");
        log.WriteLine(output);
        Assert.True(code == 0, output);
        Assert.Contains("the room has ended", output, StringComparison.Ordinal);
    }
}
