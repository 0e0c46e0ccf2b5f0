using ActorCluster.Conferences;
using ActorCluster.Hosting;
using ActorCluster.Presence;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Commands;

public sealed class TimeoutTextTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_timeout_names_what_was_called_and_only_a_command_may_have_taken_effect()
    {
        await using var net = new TestNet(output)
        {
            With = akka => akka.WithConferences(),
            Settings = (name, options) => options.Limits.AskTimeout = TimeSpan.FromSeconds(name == "bob" ? 1 : 30),
        };
        var nodes = await net.StartInOrderAsync("ann", "bob");
        var bob = nodes[1];
        await nodes[0].FreezeAsync(); // It has the coordinators, so no new shard is located.

        var texts = await Task.WhenAll(
            TextOf(bob.Rooms.JoinAsync("lobby", "eve")),
            TextOf(bob.Get<IConferences>().ViewAsync("standup")),
            TextOf(bob.Get<IPresence>().IsOnlineAsync("eve"))
        );

        Assert.Equal(
            [
                "There was no reply from room lobby. Timed out after 1 s; the call may have taken effect.",
                "There was no reply from conference standup. Timed out after 1 s.",
                "There was no reply from presence. Timed out after 1 s.",
            ],
            texts
        );

        static async Task<string> TextOf(Task call) => (await Assert.ThrowsAnyAsync<Exception>(() => call)).Message;
    }
}
