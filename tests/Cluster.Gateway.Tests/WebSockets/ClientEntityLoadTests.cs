using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Sessions;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>The application's entities over the client protocol, with a second node or a long history.</summary>
[Trait(Needs.Name, Needs.Time)]
[Trait("Duration", "long")]
public sealed class ClientEntityLoadTests : IDisposable
{
    private const string Address = "\"kind\":\"tally\",\"entity\":\"t\"";
    private const string FollowAll = $"\"cmd\":\"follow\",{Address},\"after\":0";

    private readonly TempFolder _folder = new();
    private readonly TallyPolicy _policy = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_command_that_is_resent_to_another_node_takes_effect_once()
    {
        const string Add = $"\"cmd\":\"entityCommand\",{Address},\"name\":\"add\",\"data\":{{\"amount\":3}}";
        await using var one = await StartAsync("node1");
        await using var two = await StartAsync("node2");
        await using var first = await RawClient.GreetAsync(one.Url, "ann");
        await first.AskAsync(4, Add);
        await using var second = await RawClient.GreetAsync(
            two.Url,
            "ann",
            $$"""{"op":"hello","v":1,"token":"{{first.Token}}"}"""
        );

        var again = await second.AskAsync(4, Add);
        var next = await second.AskAsync(5, Add);

        Assert.Equal((1, 2), ((long)again["seq"]!, (long)next["seq"]!));
        await second.AskAsync(6, FollowAll);
        Assert.Equal(1, (long)(await second.NextAsync("event"))["seq"]!);
        _policy.Rules["ann"] = _ => Task.FromResult(false);
        Assert.Equal(1, (await one.Get<IClientSessions>().RecheckUserAsync("ann")).Connections);
    }

    [Fact]
    public async Task The_history_is_not_queued_for_a_client_that_does_not_read()
    {
        const int Events = 500;
        await using var node = await StartAsync("node1");
        var tallies = node.Get<IEntities<Tally, TallyCommand, TallyEvent>>();
        var large = new TallyCommand.Label(new string('x', 30_000), null);
        for (var i = 0; i < Events; i++)
            await tallies.SendAsync("t", large);
        await using var slow = await RawClient.GreetAsync(node.Url, "slow");
        await using var quick = await RawClient.GreetAsync(node.Url, "quick");

        await slow.AskAsync(1, FollowAll);
        await quick.AskAsync(1, FollowAll);
        for (var seq = 1; seq <= Events; seq++)
            Assert.Equal(seq, (long)(await quick.NextAsync("event"))["seq"]!);

        // The end of the stream is queued behind all that the server has taken for this client.
        _policy.Rules["slow"] = _ => Task.FromResult(false);
        await node.Get<IClientSessions>().RecheckUserAsync("slow");
        var queued = 0;
        while ((string?)(await slow.NextAsync())!["op"] == "event")
            queued++;
        Assert.InRange(queued, 1, Events - 100);
    }

    private Task<RealNode> StartAsync(string name) =>
        RealNode.StartAsync(
            _folder,
            name,
            after: services => services.AddSingleton<IEntityPolicy<Tally, TallyCommand, TallyEvent>>(_policy),
            kinds: akka => akka.WithEntities("tally", new TallyRules())
        );
}
