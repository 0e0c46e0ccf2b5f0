using ActorCluster.Conferences;
using ActorCluster.Hosting;
using ActorCluster.Media;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Design.Tests;

/// <summary>Conferences are placed on the nodes' media servers by their participants, not by their number.</summary>
public sealed class PlacementTests(ITestOutputHelper output) : ThreeNodes(output)
{
    [Fact]
    public async Task A_conference_goes_to_the_node_with_the_fewest_active_participants()
    {
        await using var cluster = new TestCluster(Output)
        {
            With = akka => akka.WithConferences(),
            Services = (_, services) => services.AddSingleton<IMediaServer, IdleMediaServer>(),
        };
        var conferences = (await StartAsync(cluster))[0].Get<IConferences>();

        string[] first = [await MeetAsync("sales", 8), await MeetAsync("standup", 2), await MeetAsync("board", 6)];

        Assert.Equal(["ann", "bob", "carl"], first.Order());
        Assert.Equal(first[1], await MeetAsync("review", 2));
        Assert.Equal(first[1], await MeetAsync("interview", 2)); // Although that node has the most conferences.

        async Task<string> MeetAsync(string conference, int participants)
        {
            await conferences.ScheduleAsync(conference, "user0", new() { Expected = participants, HasLobby = false });
            for (var user = 0; user < participants; user++)
                await conferences.JoinAsync(conference, $"user{user}");
            _ = conferences
                .ListenAsync(conference, after: 0)
                .FirstAsync(entry => entry.Kind == ConferenceEntryKind.Placed)
                .AsTask()
                .PipeTo(TestActor);
            return (await ExpectMsgAsync<ConferenceEntry>(Patience)).Node;
        }
    }
}
