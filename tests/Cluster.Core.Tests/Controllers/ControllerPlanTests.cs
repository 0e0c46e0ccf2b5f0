using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Membership;
using ActorCluster.Settings;

namespace ActorCluster.Tests.Controllers;

public sealed class ControllerPlanTests
{
    /// <summary>Nodes by age; behind a name * is controller mode, ^ a front end, ~ without LAN.</summary>
    [Theory]
    [InlineData("a b c", "", "Prefer=c,x", "c a b")]
    [InlineData("a b c~", "", "Prefer=c,b", "b a c")]
    [InlineData("a^ b c*", "", "Prefer=a,b", "c b a")]
    [InlineData("a* b* c", "", "Mode=LastOnline", "b a c")]
    [InlineData("a b^ c*", "b,a", "Prefer=a", "b a")] // Its own hosts count alone.
    public void Who_comes_next(string nodes, string hosts, string failover, string succession)
    {
        var incarnations = nodes
            .Split(' ')
            .Select(
                (node, i) =>
                    new Incarnation
                    {
                        Id = i + 1,
                        Ordinal = i,
                        Name = node[..1],
                        Address = "",
                        Uid = 0,
                        State = IncarnationState.Up,
                        Roles = node[^1] == '~' ? Incarnation.NoLan : "",
                        Mode = node[^1] switch
                        {
                            '*' => NodeMode.Controller,
                            '^' => NodeMode.FrontEnd,
                            _ => NodeMode.Worker,
                        },
                    }
            );
        var snapshot = MembershipSnapshot.Empty with
        {
            Incarnations = [.. incarnations],
            Live = LiveSettings.First.WithChanges([new($"Failover:{failover.Split('=')[0]}", failover.Split('=')[1])]),
        };
        var plan = new ControllerPlan("c", CommaList.Split(hosts), SingletonMode.Sticky);
        Assert.Equal(
            succession,
            string.Join(
                ' ',
                plan.Succession(snapshot, new ControllerRow("c") { Hosts = [1, 2, 3] }).Select(row => row.Name)
            )
        );
    }
}
