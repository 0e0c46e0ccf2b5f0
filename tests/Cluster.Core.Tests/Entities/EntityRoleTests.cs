using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Tests.Effects;
using ActorCluster.Tests.Hosting;
using ActorCluster.Users;
using Akka.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Entities;

/// <summary>Kinds that only the nodes with a role host, while the nodes run different builds.</summary>
public sealed class EntityRoleTests(ITestOutputHelper output)
{
    private Action<AkkaConfigurationBuilder> _with = _ => { };

    [Theory]
    [InlineData(null, "back")]
    [InlineData("back", null)]
    public async Task A_node_that_would_host_a_kind_under_another_role_does_not_start(string? before, string? after)
    {
        await using var net = NewNet();
        await Start(net, "back1", new Agents(), before).ServesWithAsync();

        Start(net, "back2", new Agents(), after);

        await net.NotedAsync("node back1 hosts the kind 'agent' with another Role");
    }

    [Fact]
    public async Task A_member_that_has_the_role_but_lacks_the_kind_is_named()
    {
        await using var net = NewNet();
        await net.StartInOrderAsync("back1");

        Start(net, "back2", new Agents(), "back");

        await net.NotedAsync("Node back1 has the role 'back', but lacks the kind 'agent'");
    }

    [Fact]
    public async Task An_erasure_goes_by_the_owners_that_the_hosts_name()
    {
        await using var net = NewNet();
        var rules = new Agents();
        var front = Start(net, "front", new Rules<Agent, Say>(rules.Initial, rules.Apply), "back");
        await front.ServesWithAsync();
        var back = Start(net, "back1", rules, "back");
        await back.ServesWithAsync(front);
        var agents = back.Get<IEntities<Agent, Say, Say>>();
        await agents.SendAsync("diary", new("") { Owner = "eve" });

        await back.Get<IUserData>().EraseAsync("eve").WaitAsync(TestCluster.DefaultTimeout);

        Assert.True((await agents.GetAsync("diary")).IsDeleted);
    }

    private TestNet NewNet() =>
        new(output)
        {
            With = akka => _with(akka),
            Settings = (name, options) => options.Node.Roles = name.TrimEnd('1', '2'),
        };

    private TestNode Start(TestNet net, string name, IEntityRules<Agent, Say, Say> rules, string? role)
    {
        _with = akka => akka.WithEntities("agent", rules, new() { Role = role });
        return net.Start(name);
    }
}
