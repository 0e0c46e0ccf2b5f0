using ActorCluster.Entities;

namespace ActorCluster.Tests.Effects;

public sealed class EffectChainTests
{
    private readonly TestEntities _kit = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_queue_of_independent_commands_is_no_loop(bool isReloaded)
    {
        var desks = _kit.Add("desk", new Desks());
        _kit.HoldEffects();
        for (var i = 0; i < 1_500; i++)
            await desks.SendAsync($"caller{i}", new("call"));
        if (isReloaded)
            _kit.ReleaseEffects();

        await desks.SendAsync("clerk", new("work"));
        _kit.ReleaseEffects();

        Assert.Equal(-1, (await desks.GetAsync("queue")).State);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(300)] // More chains than an entity remembers.
    public void Loops_do_not_keep_each_other_going(int loops)
    {
        var clock = new ChainClock(earlierEvents: 1_000_000);
        NewEffect[] answer = [new("desk/a", new())];
        var chains = new Queue<EffectChain>(Enumerable.Range(1, loops).Select(id => new EffectChain(id * 100, 1)));

        for (var left = 50_000 + (loops * 10_001); left > 0 && chains.TryDequeue(out var chain); left--)
        {
            if (!chain.IsTooLong)
                chains.Enqueue(clock.Number(answer, chain)[0].Chain);
        }

        Assert.Empty(chains);
    }

    private sealed record Step(string Name, int Left = 0);

    /// <summary>The state counts the waiting callers. The clerk needs eight effects for each.</summary>
    private sealed class Desks : IEntityRules<int, Step, Step>
    {
        public int Initial => 0;

        public Decision<Step> Decide(int state, Step command, CommandContext context) => command;

        public int Apply(int state, Step happened) =>
            happened.Name switch
            {
                "wait" => state + 1,
                "next" => state - 1,
                _ => state,
            };

        public IEnumerable<Effect> EffectsOf(int state, Step happened, CommandContext context) =>
            happened switch
            {
                ("call", _) => [Effect.Send("desk", "queue", new Step("wait"))],
                ("next", _) when state >= 0 => [Effect.Send("desk", "clerk", new Step("work", 6))],
                ("work", 0) => [Effect.Send("desk", "queue", new Step("next"))],
                ("work", var left) => [Effect.Send("desk", "clerk", new Step("work", left - 1))],
                _ => [],
            };
    }
}
