using System.Collections.Immutable;
using System.Diagnostics;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Storage;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Entities;

public sealed class TimerTests(ITestOutputHelper output)
{
    private static readonly DateTimeOffset s_past = DateTimeOffset.FromUnixTimeMilliseconds(1_700_000_000_000);

    [Fact]
    public void A_timer_with_a_part_of_a_millisecond_is_not_due_before_its_time()
    {
        var run = new MemoryRun<int, Tick>(Ticks(_ => s_past.AddTicks(1)));

        run.Send(new Tick(1));

        Assert.Equal(1_700_000_000_001, run.Running.TimerDue);
    }

    [Fact]
    public void The_same_command_fires_again_for_a_later_time_in_the_same_millisecond()
    {
        var run = new MemoryRun<int, Tick>(
            new(0, (round, _) => round + 1)
            {
                Timer = round => round > 0 ? new(s_past.AddTicks(round), new Tick(0)) : null,
            }
        );
        run.Send(new Tick(0));

        run.Journal.AddRange(run.Running.Fire(1_700_000_000_001).Events);

        Assert.All([run.Running, run.Replayed(), run.Restored()], memory =>
            Assert.Equal(1_700_000_000_001, memory.TimerDue)
        );
    }

    [Theory]
    [InlineData(null)]
    [InlineData("No")]
    public void A_fired_timer_that_new_rules_have_moved_survives_other_events(string? rejection)
    {
        var before = new MemoryRun<int, Tick>(RulesFor(s_past));
        before.Send(new Tick(1));
        before.Journal.AddRange(before.Running.Fire(1_700_000_000_001).Events);
        before.Send(new Tick(2));
        var after = new MemoryRun<int, Tick>(RulesFor(DateTimeOffset.FromUnixTimeMilliseconds(1_900_000_000_000)))
        {
            Journal = before.Journal,
        };

        Assert.Null(after.Send(before.Call(new Tick(3))).Error);

        Assert.Equal(0, before.Running.TimerDue);
        Assert.All([after.Running, after.Replayed(), after.Restored()], memory =>
            Assert.Equal(1_900_000_000_000, memory.TimerDue)
        );

        Rules<int, Tick> RulesFor(DateTimeOffset at) =>
            new(0, (count, _) => count + 1)
            {
                Timer = count => count > 0 ? new(at, new Tick(0)) : null,
                Reject = (_, tick) => tick.Round == 0 ? rejection : null,
            };
    }

    [Theory]
    [InlineData(1)]
    [InlineData(5)]
    public void A_timer_fires_once_although_the_sets_of_its_command_change_their_order(int sets)
    {
        var guests = Enumerable.Range(0, 15).Select(number => new[] { number });
        var tables = Enumerable.Range(0, sets).Select(table => guests.Skip(table).ToImmutableHashSet());
        var run = new MemoryRun<int, Seating>(
            new(0, (count, _) => count + 1) { Timer = count => count > 0 ? new(s_past, new([.. tables])) : null }
        );
        run.Send(new Seating([]));

        Assert.Single(run.Running.Fire(1_700_000_000_001).Events);
        run.Send(new Seating([]));

        Assert.All([run.Running, run.Replayed()], memory => Assert.Equal(0, memory.TimerDue));
    }

    [Fact]
    public void Timers_of_one_time_both_fire_if_Equals_overlooks_their_difference()
    {
        var run = new MemoryRun<int, Visit>(
            new(0, (round, _) => round + 1)
            {
                Timer = round => round > 0 ? new(s_past, new(new Uri($"https://example.org/#{round}"))) : null,
            }
        );
        run.Send(new Visit(null));

        Assert.Single(run.Running.Fire(1_700_000_000_001).Events);

        Assert.Equal(1_700_000_000_000, run.Running.TimerDue);
    }

    [Fact]
    public void Timers_of_one_time_both_fire_if_their_commands_differ_only_outside_JSON()
    {
        var rules = new Rules<int, Alarm>(0, (round, _) => round + 1)
        {
            Timer = round => round > 0 ? new(s_past, new Alarm { Round = round - 1 }) : null,
        };
        var run = new MemoryRun<int, Alarm>(rules);
        run.Send(new Alarm());

        Assert.Single(run.Running.Fire(1_700_000_000_001).Events);

        Assert.Equal(1_700_000_000_000, run.Running.TimerDue);
    }

    [Fact]
    public async Task A_rejected_timer_is_not_decided_again_after_a_restart()
    {
        var decisions = 0;
        var rules = new Rules<int, Tick>(0, (_, tick) => tick.Round)
        {
            Timer = round => round == 1 ? new(s_past, new Tick(2)) : null,
            Reject = (_, tick) => tick.Round == 2 ? $"No {Interlocked.Increment(ref decisions)}" : null,
        };
        await using var net = new TestNet(output) { With = akka => akka.WithEntities("clock", rules) };
        var node = (await net.StartInOrderAsync("ann"))[0];
        var store = new TestStore(node.Node.Store);
        await node.Get<IEntities<int, Tick, Tick>>().SendAsync("c", new Tick(1));
        await TestCluster.UntilAsync("it has fired", () => store.Execute("SELECT 1 FROM ac_entity_timer") is null);

        await node.StopAsync();
        await (node = net.Start("ann")).ServesWithAsync();

        Assert.Equal(1, (await node.Get<IEntities<int, Tick, Tick>>().GetAsync("c")).State);
        Assert.Equal(1, decisions);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_rejected_timer_is_due_again_once_the_rules_give_it_another_command(bool hasLaterEvent)
    {
        var command = new Tick(-1);
        var run = new MemoryRun<int, Tick>(
            new(0, (_, tick) => tick.Round)
            {
                Timer = round => round > 0 ? new(s_past, command) : null,
                Reject = (_, tick) => tick.Round < 0 ? "No" : null,
            }
        );
        run.Send(new Tick(1));
        run.Running.Fire(s_past.ToUnixTimeMilliseconds());
        if (hasLaterEvent)
            run.Send(new Tick(2));
        Func<IJsonMemory> load = hasLaterEvent ? run.Replayed : run.Restored;
        Assert.Equal(0, load().TimerDue);

        command = new Tick(0);

        Assert.Equal(s_past.ToUnixTimeMilliseconds(), load().TimerDue);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)] // It advances, but would need years of events to catch up.
    public async Task A_timer_that_stays_due_is_reported_and_lets_commands_in(int intervalMs)
    {
        var rules = Ticks(round => s_past.AddMilliseconds(round * intervalMs));
        EntityKindFeature? feature = null;
        await using var net = new TestNet(output)
        {
            With = akka => feature = NodeModules.Of(akka.WithEntities("clock", rules)).Get<EntityKindFeature>(),
        };
        var node = (await net.StartInOrderAsync("ann"))[0];
        var clocks = node.Get<IEntities<int, Tick, Tick>>();
        await clocks.SendAsync("c", new Tick(1));

        await net.NotedAsync("stays due");

        Assert.Contains(feature!.Warnings, warning =>
            $"{warning?.Text}".StartsWith("A timer of the kind clock", StringComparison.Ordinal)
        );
        Assert.InRange((await clocks.SendAsync("c", new Tick(0))).Seq, 1_000, 6_000);
        Assert.Equal(0, (await clocks.GetAsync("c")).State);
    }

    [Fact]
    public async Task Many_failing_timers_do_not_flood_the_log()
    {
        const int Timers = 50;
        var rules = new Rules<int, Tick>(0, (_, tick) => tick.Round == 1 ? 1 : throw new FormatException("a\eb"))
        {
            Timer = round => round == 1 ? new(s_past, new Tick(2)) : null,
        };
        await using var net = new TestNet(output) { With = akka => akka.WithEntities("clock", rules) };
        var node = (await net.StartInOrderAsync("ann"))[0];
        var store = new TestStore(node.Node.Store);
        var clock = Stopwatch.StartNew();

        for (var i = 0; i < Timers; i++)
            await node.Get<IEntities<int, Tick, Tick>>().SendAsync($"c{i}", new Tick(1));

        var postponed = $"SELECT count(*) FROM ac_entity_timer WHERE due > {s_past.ToUnixTimeMilliseconds()}";
        await TestCluster.UntilAsync("all have failed", () => (long)store.Execute(postponed)!, n => n == Timers);
        var logged = net.Notes.Where(note => note.Contains("retried in a minute", StringComparison.Ordinal)).ToList();
        Assert.InRange(logged.Count, 1, 1 + (int)(clock.Elapsed.TotalSeconds / 10));
        Assert.DoesNotContain("a\eb", logged[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_timer_that_replaces_a_failed_one_at_the_same_time_is_not_postponed()
    {
        var rules = new Rules<int, Tick>(0, (_, tick) => tick.Round == 2 ? throw new FormatException() : tick.Round)
        {
            Timer = round => round is 1 or 3 ? new(s_past, new Tick(round + 1)) : null,
        };
        await using var net = new TestNet(output) { With = akka => akka.WithEntities("clock", rules) };
        var node = (await net.StartInOrderAsync("ann"))[0];
        var store = new TestStore(node.Node.Store);
        var clocks = node.Get<IEntities<int, Tick, Tick>>();
        var postponed = $"SELECT count(*) FROM ac_entity_timer WHERE due > {s_past.ToUnixTimeMilliseconds()}";
        await clocks.SendAsync("c", new Tick(1));
        await TestCluster.UntilAsync("the timer has failed", () => store.Execute(postponed) is 1L);

        await clocks.SendAsync("c", new Tick(3));

        Assert.Equal(0L, store.Execute(postponed));
    }

    [Fact]
    public async Task A_timer_of_new_rules_is_stored_although_the_first_attempt_fails()
    {
        var rules = new Rules<int, Tick>(0, (_, tick) => tick.Round);
        await using var net = new TestNet(output) { With = akka => akka.WithEntities("clock", rules) };
        var node = (await net.StartInOrderAsync("ann"))[0];
        var store = new TestStore(node.Node.Store);
        await node.Get<IEntities<int, Tick, Tick>>().SendAsync("c", new Tick(1));
        await node.StopAsync();
        rules = Ticks(_ => s_past.AddYears(100));
        await (node = net.Start("ann")).ServesWithAsync();
        store.Execute("CREATE TRIGGER full BEFORE INSERT ON ac_entity_timer BEGIN SELECT RAISE(ABORT, 'full'); END");

        await node.Get<IEntities<int, Tick, Tick>>().GetAsync("c");
        await net.NotedAsync("could not store its timer");
        store.Execute("DROP TRIGGER full");

        await TestCluster.UntilAsync("it is stored", () => store.Execute("SELECT 1 FROM ac_entity_timer") is not null);
    }

    [Fact]
    public void A_replay_asks_only_for_the_timer_of_the_last_state()
    {
        var before = new MemoryRun<int, Tick>(Ticks(_ => s_past));
        before.Send(new Tick(1));
        before.Send(new Tick(2));

        var run = new MemoryRun<int, Tick>(Ticks(round => round == 2 ? s_past : throw new InvalidOperationException()))
        {
            Journal = before.Journal,
        };

        Assert.Equal(s_past.ToUnixTimeMilliseconds(), run.Replayed().TimerDue);
    }

    private static Rules<int, Tick> Ticks(Func<int, DateTimeOffset> at) =>
        new(0, (_, tick) => tick.Round) { Timer = round => round > 0 ? new(at(round), new Tick(round + 1)) : null };

    private sealed record Tick(int Round);

    private sealed record Alarm
    {
        internal int Round { get; init; }
    }

    private sealed record Visit(Uri? Page);

    private sealed record Seating(ImmutableHashSet<ImmutableHashSet<int[]>> Tables);
}
