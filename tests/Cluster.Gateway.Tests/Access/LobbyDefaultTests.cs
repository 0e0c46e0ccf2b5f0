using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway.Tests;

public sealed class LobbyDefaultTests
{
    [Fact]
    public async Task Only_invited_users_pass_into_a_scheduled_conference_unless_its_plan_has_no_lobby()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder);
        await using var ann = await ChatUser.ConnectAsync("ann", node.Url);
        var conferences = node.Get<IConferences>();
        await conferences.ScheduleAsync("by server", "ann");
        await ann.Client.Conference("by client").ScheduleAsync();
        await ann.Client.Conference("open").ScheduleAsync(new() { Lobby = false });
        await conferences.JoinAsync("by join", "ann");

        List<(RoomRefusal, RoomRefusal)> joins = [];
        foreach (var name in (string[])["by server", "by client", "open", "by join"])
        {
            await conferences.DoAsync(name, "ann", ConferenceAct.Invite, whom: "bob");
            joins.Add(
                ((await conferences.JoinAsync(name, "bob")).Refusal, (await conferences.JoinAsync(name, "eve")).Refusal)
            );
        }

        Assert.All(joins[..2], join => Assert.Equal((RoomRefusal.None, RoomRefusal.Waiting), join));
        Assert.All(joins[2..], join => Assert.Equal((RoomRefusal.None, RoomRefusal.None), join));
    }
}
