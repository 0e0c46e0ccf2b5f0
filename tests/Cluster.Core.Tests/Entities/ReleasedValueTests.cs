using System.Collections.Immutable;
using System.ComponentModel;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Entities;

/// <summary>Values that lose nothing public work, as they did in release 0.3.0.</summary>
public sealed class ReleasedValueTests
{
    [Fact]
    public async Task A_subclass_without_data_works_in_the_initial_state_and_in_a_command()
    {
        var carts = Add<Discount, Box<Discount>>(new NoDiscount(), (_, given) => given.Value);

        await carts.SendAsync("a", new(new Discount(5)));
        await carts.SendAsync("b", new(new NoDiscount()));

        Assert.Equal([new(5), new(0)], [(await carts.GetAsync("a")).State, (await carts.GetAsync("b")).State]);
    }

    [Fact]
    public async Task A_form_with_a_private_flag_and_a_subscriber_works_in_a_command()
    {
        var names = Add<string, Box<Form>>("", (_, given) => given.Value.Name);
        var form = new Form { Name = "Ann" };
        form.PropertyChanged += (_, _) => { };
        form.Validate();

        await names.SendAsync("a", new(form));

        Assert.Equal("Ann", (await names.GetAsync("a")).State);
    }

    [Fact]
    public async Task A_comparer_that_Apply_chooses_works_while_no_item_is_lost()
    {
        var tags = Add<ImmutableSortedSet<string>, Box<string>>([], (all, tag) =>
            all.Append(tag.Value).ToImmutableSortedSet(StringComparer.Ordinal)
        );

        foreach (var tag in (string[])["b", "B", "a"])
            await tags.SendAsync("a", new(tag));

        Assert.Equal(["B", "a", "b"], (await tags.GetAsync("a")).State.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_getter_that_rounds_and_a_private_cache_work()
    {
        var tills = Add<Till, Box<decimal>>(new(), (till, paid) => new Till { Sum = till.Sum + paid.Value }.Warm());

        await tills.SendAsync("a", new(1.004m));
        await tills.SendAsync("a", new(2.004m));

        Assert.Equal(3.00m, (await tills.GetAsync("a")).State.Sum);
    }

    [Fact]
    public async Task A_deep_tree_works_although_its_notes_would_not_fit_a_message()
    {
        var tree = new Question();
        for (var depth = 1; depth < 40; depth++)
            tree = new(tree, depth < 9 ? tree : null, Points: null);
        var depths = Add<int, Question>(0, (_, question) => question.Depth());

        await depths.SendAsync("a", tree);

        Assert.Equal(40, (await depths.GetAsync("a")).State);
    }

    [Fact]
    public void Private_state_is_reset_alike_when_running_replayed_and_restored_and_is_one_finding()
    {
        var run = new MemoryRun<Gate, Box<string>>(Gate.Rules);

        Assert.All((string[])["close", "close"], word => Assert.Null(run.Send(new Box<string>(word)).Rejection));

        Assert.All([run.Running, run.Replayed(), run.Restored()], memory => Assert.Equal(2, run.StateOf(memory).Count));
        Assert.Contains("Gate._isClosed", Assert.Single(run.Kind.Changes.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task TestEntities_fail_once_rules_depend_on_private_state()
    {
        var gates = new TestEntities().Add("gate", Gate.Rules);
        await gates.SendAsync("a", new("close"));

        var failure = await Assert.ThrowsAsync<EntityException>(() => gates.SendAsync("a", new("enter")));

        Assert.Contains("decides a command otherwise", failure.Message, StringComparison.Ordinal);
        Assert.Contains("Gate._isClosed", failure.Message, StringComparison.Ordinal);
    }

    private static IEntities<TState, TEvent, TEvent> Add<TState, TEvent>(
        TState initial,
        Func<TState, TEvent, TState> apply
    )
        where TState : notnull
        where TEvent : class => new TestEntities().Add("thing", new Rules<TState, TEvent>(initial, apply));

    private sealed record Box<T>(T Value);

    private record Discount(int Percent);

    private sealed record NoDiscount() : Discount(0);

    private sealed record Question(Question? IfTheAnswerIsYes = null, Question? IfTheAnswerIsNo = null, int? Points = 1)
    {
        public int Depth() => 1 + (IfTheAnswerIsYes?.Depth() ?? 0);
    }

    private sealed class Form : INotifyPropertyChanged
    {
        private bool _isValid;

        public event PropertyChangedEventHandler? PropertyChanged;

        public string Name { get; set; } = "";

        public void Validate()
        {
            _isValid = !_isValid;
            PropertyChanged?.Invoke(this, new(nameof(Name)));
        }
    }

    private sealed class Till
    {
        private string? _text;

        public decimal Sum
        {
            get => Math.Round(field, 2);
            init;
        }

        public Till Warm()
        {
            _text ??= $"{Sum}";
            return this;
        }
    }

    private sealed record Gate(int Count)
    {
        private bool _isClosed;

        public static Rules<Gate, Box<string>> Rules =>
            new(new(0), (gate, word) => new(gate.Count + 1) { _isClosed = word.Value == "close" })
            {
                Reject = (gate, _) => gate._isClosed ? "Closed" : null,
            };
    }
}
