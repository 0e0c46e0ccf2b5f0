using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Entities;

/// <summary>What a rule changes in place reaches no other entity, and makes no replay differ.</summary>
public sealed class MutableStateTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void New_entities_do_not_see_each_others_pending_events(bool isOneObject)
    {
        var kind = KindOf(new Carts { Constant = isOneObject ? new() : null });

        Send(kind, "ann", 1);

        Assert.Equal([2], Send(kind, "bob", 2).Running);
        Assert.Equal(isOneObject, kind.InitialWarning is not null);
    }

    [Fact]
    public void New_entities_do_not_use_one_initial_object_at_the_same_time()
    {
        var kind = KindOf(new Carts { Constant = new(), ClearsPending = true });

        Parallel.For(1, 3_000, new() { MaxDegreeOfParallelism = 4 }, item =>
            Assert.Equal([item], Send(kind, $"{item}", item).Running)
        );
    }

    [Fact]
    public void A_member_that_only_looks_immutable_is_not_shared()
    {
        AssertOwn<Memory<int>>(new int[1], (seats, number) => seats.Span[0] += number);
        AssertOwn(new Draft(new()), (draft, number) => draft.Text.Append('x', number).Length);
        AssertOwn<ICounter>(new Counter(), (counter, number) => counter.Count += number);

        static void AssertOwn<T>(T initial, Func<T, int, int> add)
            where T : notnull
        {
            Rules<(T Part, int Sum), Item> rules = new((initial, 0), (state, item) =>
                (state.Part, add(state.Part, item.Number))
            );
            var ann = new MemoryRun<(T Part, int Sum), Item>(rules);
            var bob = new MemoryRun<(T Part, int Sum), Item>(rules) { Kind = ann.Kind };

            Assert.Null(ann.Send(new Item(1)).Error ?? bob.Send(new Item(2)).Error);

            Assert.All([bob.Running, bob.Replayed()], memory => Assert.Equal(2, bob.StateOf(memory).Sum));
        }
    }

    [Fact]
    public void EffectsOf_does_not_change_the_state_through_its_event()
    {
        var run = new MemoryRun<IReadOnlyList<int>, Plan>(new([], (state, _) => state))
        {
            Kind = new("thing", new SortedPosts(), new EntityOptions().Json),
        };

        Assert.Null(run.Send(new Plan([2, 1])).Error);

        Assert.All([run.Running, run.Replayed()], memory => Assert.Equal([2, 1], run.StateOf(memory)));
    }

    [Fact]
    public void A_timer_has_fired_although_Decide_changes_its_command()
    {
        var run = new MemoryRun<int, Plan>(
            new(0, (count, _) => count + 1)
            {
                Timer = count => count > 0 ? new(DateTimeOffset.UnixEpoch.AddDays(1), new Plan([2, 1])) : null,
                Reject = (_, plan) => plan.Turns.Remove(2) ? null : "NoTurn",
            }
        );
        run.Send(new Plan([2]));

        Assert.Single(run.Running.Fire(MemoryRun<int, Plan>.Now).Events);

        Assert.Equal(0, run.Running.TimerDue);
    }

    [Fact]
    public void A_constant_that_one_event_returns_is_not_changed_by_the_next()
    {
        var kind = KindOf(new Carts());

        Send(kind, "ann", Carts.Reset, 100);
        var (running, replayed) = Send(kind, "bob", Carts.Reset, 5);

        Assert.Equal([5, 5], [.. running, .. replayed]);
    }

    [Fact]
    public void A_replay_does_not_change_a_constant_with_value_equality()
    {
        var empty = new Tab();
        var run = new MemoryRun<Tab, Item>(new(new(), (tab, item) => item.Number == 0 ? empty : tab.Add(item.Number)));
        run.Send(new Item(0));
        run.Send(new Item(5));

        Assert.Equal([5, 5], [run.StateOf(run.Replayed()).Sum, run.StateOf(run.Replayed()).Sum]);
    }

    [Fact]
    public void The_rules_for_timers_and_keys_get_copies()
    {
        var kind = KindOf(new Carts { Sorts = true });

        var (running, replayed) = Send(kind, "ann", 9, 3);

        Assert.Equal([9, 3, 9, 3], [.. running, .. replayed]);
    }

    [Fact]
    public void Apply_can_compare_a_state_with_an_initial_one_whose_arrays_are_empty()
    {
        var initial = new Fill([]);
        var run = new MemoryRun<Fill, Item>(
            new(initial, (state, item) => state == initial ? new([item.Number]) : state)
        );

        run.Send(new Item(4));

        Assert.Equal([4, 4], [.. run.StateOf(run.Running).Items, .. run.StateOf(run.Replayed()).Items]);
    }

    [Fact]
    public void A_state_in_the_middle_of_a_command_need_not_be_serializable() =>
        Assert.Equal([-1, 3], Send(KindOf(new Carts()), "ann", -1, 3).Replayed);

    private static EntityKind<Cart, Fill, Item> KindOf(Carts rules) => new("cart", rules, new EntityOptions().Json);

    private static (List<int> Running, List<int> Replayed) Send(
        EntityKind<Cart, Fill, Item> kind,
        string id,
        params int[] items
    )
    {
        var key = kind.KeyOf(id);
        var running = kind.NewMemory(key);
        var replayed = kind.NewMemory(key);
        var turn = running.Handle(
            new(key, 1, new(new ClientId(1), 1), kind.Commands.Write(new(items)).Written, null),
            1
        );
        foreach (var stored in turn.Events)
            replayed.Replay(stored, replayed.Head + 1);
        Assert.Equal(replayed.Keys(), turn.Keys);
        replayed.EndReplay();
        return (ItemsOf(running), ItemsOf(replayed));

        List<int> ItemsOf(IJsonMemory memory) => kind.ReadState(memory.Query(withState: true).State!).Items;
    }

    private sealed record Draft([property: JsonConverter(typeof(AsText))] StringBuilder Text);

    private sealed class AsText : JsonConverter<StringBuilder>
    {
        public override StringBuilder Read(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) => new(reader.GetString());

        public override void Write(Utf8JsonWriter writer, StringBuilder value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.ToString());
    }

    [JsonConverter(typeof(AsNumber))]
    private interface ICounter
    {
        int Count { get; set; }
    }

    private sealed class Counter : ICounter
    {
        public int Count { get; set; }
    }

    private sealed class AsNumber : JsonConverter<ICounter>
    {
        public override ICounter Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new Counter { Count = reader.GetInt32() };

        public override void Write(Utf8JsonWriter writer, ICounter value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(value.Count);
    }

    private sealed record Fill(int[] Items);

    private sealed record Item(int Number);

    private sealed record Tab
    {
        public int Sum { get; set; }

        public Tab Add(int amount)
        {
            Sum += amount;
            return this;
        }
    }

    private sealed class Cart
    {
        public List<int> Items { get; init; } = [];

        public uint Total => checked((uint)Items.Sum());

        [JsonIgnore]
        public List<Item> Pending { get; } = [];
    }

    private sealed record Plan(List<int> Turns);

    private sealed class SortedPosts : IEntityRules<IReadOnlyList<int>, Plan, Plan>
    {
        public IReadOnlyList<int> Initial => [];

        public Decision<Plan> Decide(IReadOnlyList<int> state, Plan command, CommandContext context) => command;

        public IReadOnlyList<int> Apply(IReadOnlyList<int> state, Plan happened) => happened.Turns;

        public IEnumerable<Effect> EffectsOf(IReadOnlyList<int> state, Plan happened, CommandContext context)
        {
            happened.Turns.Sort();
            return [Effect.Post("news", string.Join(' ', happened.Turns))];
        }
    }

    private sealed class Carts : IEntityRules<Cart, Fill, Item>
    {
        public const int Reset = 0;

        private readonly Cart _empty = new();

        public Cart? Constant { get; init; }

        public bool ClearsPending { get; init; }

        public bool Sorts { get; init; }

        public Cart Initial => Constant ?? new();

        public Decision<Item> Decide(Cart state, Fill command, CommandContext context)
        {
            state.Pending.AddRange(command.Items.Select(number => new Item(number)));
            Thread.Yield();
            var decision = Decision.Accept<Item>(state.Pending);
            if (ClearsPending)
                state.Pending.Clear();
            return decision;
        }

        public Cart Apply(Cart state, Item happened)
        {
            state.Items.Add(happened.Number);
            return happened.Number == Reset ? _empty : state;
        }

        public EntityTimer<Fill>? TimerOf(Cart state)
        {
            if (Sorts)
                state.Items.Sort();
            return null;
        }

        public IEnumerable<string> KeysOf(Cart state) => [$"first/{state.Items.FirstOrDefault()}"];
    }
}
