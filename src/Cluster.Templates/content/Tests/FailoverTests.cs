using ActorCluster.Testing;
using Xunit;
using Xunit.Abstractions;

namespace Tests;

public sealed class FailoverTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_message_survives_the_crash_of_its_node()
    {
        // Set TestCluster.With and TestCluster.Services to add your own filters, jobs and entities.
        await using var cluster = new TestCluster(output);
        var nodes = await cluster.StartInOrderAsync("first", "second");
        await nodes[0].Rooms.JoinAsync("lobby", "ann");
        await nodes[0].Rooms.SayAsync("lobby", "ann", "before");

        await nodes[0].CrashAsync();
        await nodes[1].ServesWithAsync();
        await nodes[1].Rooms.SayAsync("lobby", "ann", "after");

        Assert.Equal(
            ["before", "after"],
            (await nodes[1].Rooms.MessagesAsync("lobby")).Select(message => message.Text)
        );
    }
}
