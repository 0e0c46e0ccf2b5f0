using System.Text.Json;
using System.Text.Json.Serialization;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Tests.Effects;
using ActorCluster.Tests.Entities;

namespace ActorCluster.Tests.Testing;

public sealed class TestEntitiesTests
{
    private readonly TestEntities _kit = new();

    [Fact]
    public void A_clock_before_1970_is_rejected() =>
        Assert.Throws<ArgumentOutOfRangeException>("now", () => new TestEntities(DateTimeOffset.MinValue));

    [Fact]
    public async Task Effects_and_outcomes_are_those_of_a_node()
    {
        var agents = _kit.Add("agent", new AskingAgents());
        await agents.DeleteAsync("gone");

        await agents.SendAsync(
            "a",
            new("", "agent b one", "agent b no", "agent gone x", "room lobby hi", "job shout a", "job shout b")
        );
        _kit.FailJob(_kit.Jobs[1], "hoarse");
        _kit.CompleteJob(Effect.Job("shout", "a"), "A");

        Assert.Equal(
            ["one::one", "no:No:", "x:Deleted:", "hi::", "b:hoarse:", "a::A"],
            (await agents.GetAsync("a")).State.Heard
        );
        Assert.Equal([Effect.Post("lobby", "hi")], _kit.Posts);
        Assert.Throws<ArgumentException>(() => _kit.CompleteJob(Effect.Job("shout", "a")));
    }

    [Theory]
    [InlineData(null, "a::")]
    [InlineData("\0", "a:Its result ")]
    public async Task A_jobs_result_is_judged_as_on_a_node(string? result, string heard)
    {
        var agents = _kit.Add("agent", new AskingAgents());
        await agents.SendAsync("a", new("", "job shout a"));

        _kit.CompleteJob(_kit.Jobs[0], result!);

        Assert.StartsWith(heard, Assert.Single((await agents.GetAsync("a")).State.Heard), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Held_effects_wait_and_an_erasure_runs_the_last_command()
    {
        var agents = _kit.Add("agent", new Agents());
        await agents.SendAsync("a", new("") { Owner = "eve", Keys = ["open"] });
        await agents.SendAsync("b", new("invoice") { Owner = "eve", Keys = ["open"] });
        _kit.HoldEffects();

        _kit.Erase("eve");

        Assert.Equal(["b"], await agents.FindAsync("open"));
        Assert.Empty((await agents.GetAsync("heir")).State.Heard);
        _kit.ReleaseEffects();
        Assert.Equal(["farewell"], (await agents.GetAsync("heir")).State.Heard);
    }

    [Fact]
    public async Task A_timer_fires_at_its_own_time_on_the_clocks_way()
    {
        var wallets = _kit.Add("wallet", new Wallets());
        var until = _kit.Now.AddHours(2);
        await wallets.SendAsync("w", new Pay(5));
        await wallets.SendAsync("w", new Limit(until));

        _kit.Advance(TimeSpan.FromHours(1));
        Assert.Equal(5, (await wallets.GetAsync("w")).State.Balance);
        _kit.Advance(TimeSpan.FromDays(1));

        Assert.Equal([new("w", 3, until, null, new Expired())], await wallets.ListenAsync("w", after: 2).ToListAsync());
    }

    [Fact]
    public async Task The_clock_loses_no_part_of_a_millisecond()
    {
        var start = DateTimeOffset.UnixEpoch.AddTicks(12_345);
        var kit = new TestEntities(start);
        var wallets = kit.Add("wallet", new Wallets());
        await wallets.SendAsync("w", new Pay(5));
        await wallets.SendAsync("w", new Limit(start.AddMilliseconds(3)));

        for (var step = 0; step < 6; step++)
            kit.Advance(TimeSpan.FromMicroseconds(500));

        Assert.Equal((3, 5), ((await wallets.GetAsync("w")).Seq, kit.Now.ToUnixTimeMilliseconds()));
    }

    [Fact]
    public async Task A_cancelled_call_changes_nothing()
    {
        var agents = _kit.Add("agent", new Agents());
        var cancelled = new CancellationToken(canceled: true);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            agents.SendAsync("a", new("x"), cancel: cancelled)
        );
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => agents.DeleteAsync("a", cancelled));

        Assert.Equal(0, (await agents.GetAsync("a")).Seq);
    }

    [Fact]
    public async Task An_entity_at_its_size_limit_can_be_erased()
    {
        var agents = _kit.Add("agent", new PartingAgents());
        for (var size = 16_384; size > 0; )
        {
            var filling = new Say(new string('x', size)) { Owner = "eve" };
            if (await Record.ExceptionAsync(() => agents.SendAsync("a", filling)) is EntityException)
                size /= 2;
        }

        _kit.Erase("eve");

        Assert.True((await agents.GetAsync("a")).IsDeleted);
    }

    [Fact]
    public void A_JsonElement_without_a_value_is_named_as_the_cause() =>
        Assert.Contains(
            "declare it as nullable",
            Assert
                .Throws<ClusterStartException>(() =>
                    _kit.Add("doc", new Rules<JsonElement, Say>(default, (state, _) => state))
                )
                .Message,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task An_erasure_that_fails_for_one_entity_deletes_the_others()
    {
        var agents = _kit.Add("agent", new Agents { Poison = "no" });
        await agents.SendAsync("a", new("invoice") { Owner = "eve" });
        await agents.SendAsync("b", new("tea") { Owner = "eve" });

        var failure = Assert.Throws<EntityException>(() => _kit.Erase("eve"));

        Assert.Contains("agent/a", failure.Message, StringComparison.Ordinal);
        Assert.True((await agents.GetAsync("b")).IsDeleted);
    }

    [Theory]
    [InlineData("agent b poison", "from agent/a to agent/b would be stuck: The rules threw")]
    [InlineData("agnet b x", "The kind 'agnet' was not added")]
    [InlineData("agent b echo", "answering each other for ever")]
    public async Task What_would_be_stuck_fails_the_call(string effect, string cause)
    {
        var agents = _kit.Add("agent", new Agents());

        var failure = await Assert.ThrowsAsync<EntityException>(() => agents.SendAsync("a", new("", effect)));

        Assert.Contains(cause, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stuck_effect_stays_ahead_of_the_later_ones()
    {
        var rules = new Agents();
        var agents = _kit.Add("agent", rules);
        await Assert.ThrowsAsync<EntityException>(() =>
            agents.SendAsync("a", new("", "agent b poison", "agent b next"))
        );

        rules.Poison = "fixed";
        _kit.Advance(TimeSpan.Zero);

        Assert.Equal(["poison", "next"], (await agents.GetAsync("b")).State.Heard);
    }

    [Fact]
    public async Task A_stored_effect_keeps_the_spelling_of_its_kind()
    {
        var agents = _kit.Add("agent", new AskingAgents());

        await agents.SendAsync("a", new("", "job chargeCard x", "Agent b hi"));

        Assert.Equal("chargeCard", Assert.Single(_kit.Jobs).Kind);
        Assert.Equal(["hi::hi"], (await agents.GetAsync("a")).State.Heard);
    }

    [Theory]
    [InlineData(101, "agent b x", 1, "", "more than 100 effects")]
    [InlineData(1, "agent b x", 33, "", "more than 32 keys")]
    [InlineData(1, "agent b x", 1, "\n", "invalid key")]
    [InlineData(1, "agent  x", 1, "", "Use 1 to 128 characters")]
    [InlineData(1, "job shout \0", 1, "", "is not valid text")]
    public async Task A_command_with_bad_effects_or_keys_stores_nothing(
        int effects,
        string effect,
        int keys,
        string keyEnd,
        string cause
    )
    {
        var agents = _kit.Add("agent", new Agents());
        var command = new Say("x", [.. Enumerable.Repeat(effect, effects)])
        {
            Keys = [.. Enumerable.Range(0, keys).Select(i => $"{i}{keyEnd}")],
        };

        var failure = await Assert.ThrowsAsync<EntityException>(() => agents.SendAsync("a", command));

        Assert.Contains(cause, failure.Message, StringComparison.Ordinal);
        Assert.Equal((0, 0), ((await agents.GetAsync("a")).Seq, (await agents.GetAsync("b")).Seq));
        Assert.Empty(await agents.FindAsync("0"));
    }

    [Fact]
    public async Task The_replay_reveals_a_rule_that_is_not_pure()
    {
        var wallets = _kit.Add("wallet", new Rules<Wallet, Say>(new(0), (_, _) => new(1, Note: $"{Guid.NewGuid()}")));

        var failure = await Assert.ThrowsAsync<EntityException>(() => wallets.SendAsync("w", new("x")));

        Assert.Contains("another value for Wallet.Note", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_method_that_only_looks_like_a_rule_is_named()
    {
        foreach (
            var (rules, name) in new (Agents, string)[]
            {
                (new Unlisted(), "Unlisted.OnOutcome"),
                (new Misdeclared(), "Misdeclared.StateVersion"),
                (new Inheriting(), "Inheriting.StateVersion"),
                (new InheritingPrivate(), "InheritingPrivate.StateVersion"),
            }
        )
            Assert.Contains(
                name,
                Assert.Throws<ClusterStartException>(() => _kit.Add("agent", rules)).Message,
                StringComparison.Ordinal
            );
    }

    [Fact]
    public async Task The_replay_may_differ_in_what_a_node_does_not_compare()
    {
        var traces = _kit.Add(
            "trace",
            new Rules<Traced, Say>(new(null), (_, say) => new(JsonDocument.Parse(say.Text)))
        );

        await traces.SendAsync("t", new("7"));

        Assert.Equal(7, (await traces.GetAsync("t")).State.Document!.RootElement.GetInt32());
    }

    [Fact]
    public void A_posts_data_is_compared_by_value_and_must_be_storable()
    {
        var deep = new string('[', 1_000) + new string(']', 1_000);

        Assert.Equal(PostOf("""{"a":"é"}"""), PostOf("""{ "a": "\u00e9" }"""));
        Assert.NotEqual(PostOf("1"), PostOf("2"));
        Assert.All(["\"\\ud83d\"", """{"\ud83d":1}""", deep], json =>
            Assert.Throws<ArgumentException>(() => PostOf(json))
        );

        static Effect PostOf(string json) =>
            Effect.Post("lobby", "hi", data: JsonElement.Parse(json, JsonRow.ReadOptions));
    }

    [Fact]
    public void An_initial_state_that_differs_each_time_is_named() =>
        Assert.Contains(
            "Initial",
            Assert.Throws<ClusterStartException>(() => _kit.Add("token", new Tokens())).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task The_outcome_for_a_deleted_entity_is_dropped()
    {
        var agents = _kit.Add("agent", new AskingAgents());
        await agents.SendAsync("a", new("", "job shout riddle"));
        await agents.DeleteAsync("a");

        Assert.Null(Record.Exception(() => _kit.CompleteJob(_kit.Jobs[0])));
    }

    private sealed class Tokens : IEntityRules<Guid, Say, Say>
    {
        public Guid Initial => Guid.NewGuid();

        public Decision<Say> Decide(Guid state, Say command, CommandContext context) => command;

        public Guid Apply(Guid state, Say happened) => state;
    }

    private sealed record Traced(JsonDocument? Document)
    {
        [JsonIgnore]
        public Lazy<int> Highest { get; } = new(() => Array.Empty<int>().Max());

        [JsonIgnore]
        public Guid Trace { get; } = Guid.NewGuid();
    }

    private sealed class Unlisted : Agents
    {
        public Say? OnOutcome(EffectOutcome outcome) => new(outcome.Rejection ?? Poison);
    }

    private abstract class WithConstant : Agents
    {
        public const int StateVersion = 2;
    }

    private sealed class Inheriting : WithConstant;

    private abstract class WithPrivate : Agents
    {
        private int StateVersion => KeysVersion;

        public override string ToString() => $"{StateVersion}";
    }

    private sealed class InheritingPrivate : WithPrivate;

    private sealed class Misdeclared : Agents, IEntityRules<Agent, Say, Say>
    {
        public static int StateVersion => 2;
    }

    private sealed class PartingAgents : Agents, IEntityRules<Agent, Say, Say>
    {
        public new Say? OnErasure(Agent state) => new("goodbye");
    }
}
