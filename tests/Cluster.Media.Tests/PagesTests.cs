namespace ActorCluster.Media.Tests;

public sealed class PagesTests(ITestOutputHelper log)
{
    [Fact]
    public async Task A_conference_on_the_page_goes_on_when_the_node_that_carries_it_is_killed()
    {
        var (code, output) = await OwnNetwork.RunAsync("pages");
        log.WriteLine(output);
        Assert.True(code == 0, output);
        Assert.Contains("pictures again", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task People_chat_on_the_page_and_go_on_when_a_node_is_killed()
    {
        var (code, output) = await OwnNetwork.RunAsync("chat");
        log.WriteLine(output);
        Assert.True(code == 0, output);
        Assert.Contains("goes on at another node", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_operator_sees_and_changes_the_cluster_in_the_control_centre()
    {
        var (code, output) = await OwnNetwork.RunAsync("centre");
        log.WriteLine(output);
        Assert.True(code == 0, output);
        Assert.Contains("100 nodes", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task People_sign_in_and_chat_over_HTTPS_and_read_why_they_are_refused()
    {
        var (code, output) = await OwnNetwork.RunAsync("sign-in");
        log.WriteLine(output);
        Assert.True(code == 0, output);
        Assert.Contains("is told why", output, StringComparison.Ordinal);
    }
}
