using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using Akka.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Entities;

/// <summary>Stored events whose types have changed since.</summary>
public sealed partial class ChangedEventTests(ITestOutputHelper output)
{
    private TestNode? _node;

    [Fact]
    public async Task An_entity_whose_event_has_a_renamed_property_is_not_loaded()
    {
        await using var net = await RestartedAsync<Deposit, Renamed>(new(100), new());

        var failure = await Assert.ThrowsAsync<EntityException>(() =>
            _node!.Get<IEntities<int, Renamed, Renamed>>().GetAsync("a")
        );

        Assert.False(failure.IsTransient);
        Assert.Matches("the stored property 'amount'.*Upgrade", failure.Message);
    }

    [Fact]
    public async Task An_event_of_a_newer_build_is_a_transient_error_and_is_still_streamed()
    {
        await using var net = await RestartedAsync<Extended, Deposit>(new(100, 5), new());
        var accounts = _node!.Get<IEntities<int, Deposit, Deposit>>();

        var failure = await Assert.ThrowsAsync<EntityException>(() => accounts.GetAsync("a"));

        Assert.True(failure.IsTransient);
        Assert.Contains("retry once all nodes are updated", failure.Message, StringComparison.Ordinal);
        var newer = new MemoryRun<int, Extended>(Counting<Extended>());
        newer.Send(new Extended(100, 5));
        Assert.Equal(new Deposit(100), Strict<Deposit>().ReadEvent(newer.Journal[0].Content));
    }

    [Fact]
    public async Task A_kind_that_accepts_changed_events_reports_them()
    {
        await using var net = await RestartedAsync<Deposit, Renamed>(new(100), new() { RejectChangedEvents = false });

        Assert.Equal(1, (await _node!.Get<IEntities<int, Renamed, Renamed>>().GetAsync("a")).State);
        await net.NotedAsync("the stored property 'amount'");
    }

    [Fact]
    public void A_change_that_would_be_misread_is_named_and_can_be_rejected()
    {
        AssertChange<Deposit, Renamed>(new(100), "no member reads the stored property 'amount'");
        AssertChange<Deposit, Guarded>(new(100), "'amount' has no setter");
        AssertChange<Deposit, Aliased>(new(100), "'amount' has no setter");
        AssertChange<Deposit, Dividing>(new(100), "DivideByZeroException");
        AssertChange<Deposit, Extended>(new(100), "the property 'fee' was not stored");
        AssertChange<Deposit, WithUnsetText>(new(100), "the property 'note' was not stored");
        AssertChange<Box<Deposit[]>, Box<Renamed[]>>(new([new(1)]), "'value.amount'");
        AssertChange<Box<Colour?>, Box<Shifted?>>(new(Colour.Red), "'value' was stored as Red, but now reads as Blue");
        AssertChange<Box<Dictionary<int, Colour>>, Box<Dictionary<int, Shifted>>>(
            new(new() { [1] = Colour.Red }),
            "as Blue"
        );
    }

    [Fact]
    public void An_optional_property_and_an_appended_member_are_no_change()
    {
        AssertChange<Deposit, WithOptionalTexts>(new(100), null);
        AssertChange<Deposit, Optional>(new(100), null);
        AssertChange<Box<Colour>, Box<Appended>>(new(Colour.Red), null);
        AssertChange<Box<Rights>, Box<Combined>>(new(Rights.Read | Rights.Write), null);
    }

    [Fact]
    public void A_command_of_a_newer_build_is_a_transient_error()
    {
        var call = new MemoryRun<int, Extended>(Counting<Extended>()).Call(new Extended(100, 5));
        var result = new MemoryRun<int, Deposit>(Counting<Deposit>()).Send(call);

        var failure = Assert.Throws<EntityException>(() => EntityApi.Checked(call.Key, result));

        Assert.Equal((true, 0), (failure.IsTransient, result.Seq));
    }

    [Fact]
    public void An_older_build_reads_a_new_property_until_it_is_used()
    {
        AssertChange<WithOptionalTexts, Deposit>(new(100), null);
        AssertChange<WithOptionalTexts, Deposit>(new(100) { Remark = "x" }, "'remark'");
        AssertChange<Priced, Deposit>(new(100), null);
        AssertChange<Priced, Deposit>(new(100) { IsFinal = false }, "'isFinal'");
        AssertChange<Box<Priced[]>, Box<Deposit[]>>(new([new(1), new(2, "USD")]), "'value.currency'");
        AssertChange<Deposit, RenamedWithDefault>(new(0), "'amount'");
    }

    [Fact]
    public void An_empty_value_counts_as_used_unless_it_is_the_default()
    {
        AssertChange<Patch, Deposit>(new(1), null);
        AssertChange<Patch, Deposit>(new(1, Fee: 0.00m), null);
        AssertChange<Patch, Deposit>(new(1, Renews: false), "'renews'");
        AssertChange<Patch, Deposit>(new(1, Paint: Colour.Red), "'paint'");
        AssertChange<Patch, Deposit>(new(1, Note: ""), "'note'");
        AssertChange<Patch, Deposit>(new(1, Tags: []), "'tags'");
        AssertChange<Patch, Deposit>(new(1, Limit: null), "'limit'");
        AssertChange<Extended, Deposit>(new(1, Fee: 0), "'fee'");
    }

    [Fact]
    public void A_default_is_recognized_with_its_own_converter_and_in_a_type_that_checks_its_values()
    {
        AssertUnused(new Converted(5), new Converted(5, Shifted.Blue));
        AssertUnused(new Checked(5), new Checked(5) { Currency = "USD" });

        static void AssertUnused<T>(T unused, T used)
            where T : class
        {
            AssertChange<T, Deposit>(unused, null);
            AssertChange<T, Deposit>(used, "no member reads");
            Assert.Equal(MeaningOf(new Deposit(5)), MeaningOf(unused));
            Assert.NotEqual(MeaningOf(new Deposit(5)), MeaningOf(used));
        }

        static uint MeaningOf<T>(T command)
            where T : class
        {
            var commands = new MemoryRun<int, T>(Counting<T>()).Kind.Commands;
            return commands.MeaningOf(commands.Write(command).Written, user: null);
        }
    }

    [Fact]
    public void The_enums_of_derived_types_are_told_apart() =>
        AssertChange<Box<IPart[]>, Box<IShiftedPart[]>>(
            new([new Door(Colour.Red), new Roof<Colour>(Colour.Red)]),
            "'value(roof).paint' was stored as Red"
        );

    [Theory]
    [InlineData("""{"amount":1}""", true)]
    [InlineData("""{"amount":1,"count":2}""", false)]
    public void An_initializer_that_generated_code_skips_is_a_change(string stored, bool isChange)
    {
        var json = new EntityOptions().Json;
        json.TypeInfoResolver = GeneratedAsBeforeNet11();
        var events = new JsonCodec<Counted>(EntityKind.Complete(json), "event");

        Assert.Equal(isChange, events.FindChange(new("event", System.Text.Encoding.UTF8.GetBytes(stored))) is not null);
    }

    [Fact]
    public void What_this_build_would_write_itself_is_no_change()
    {
        var json = new EntityOptions().Json;
        json.TypeInfoResolver = GeneratedAsBeforeNet11();
        json.DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault;
        var events = new JsonCodec<Counted>(EntityKind.Complete(json), "event");

        Assert.Null(events.FindChange(events.Write(new Counted(1) { Count = 0, Fee = 0 }).Written));
    }

    [Fact]
    public void A_new_property_of_a_struct_is_a_change_unless_it_gets_its_default()
    {
        AssertChange<Box<Deposit>, Box<Line>>(new(new(1)), "'value.count' was not stored");
        AssertChange<Box<Deposit>, Box<InitializedLine?>>(new(new(1)), "'value.count' was not stored");
        AssertChange<Box<(int, int)>, Box<(int, int, int)>>(new((1, 2)), "'value.item3' was not stored");
        AssertChange<Box<Deposit>, Box<ConstructedLine>>(new(new(1)), null);
        AssertChange<Box<Deposit>, Box<ZeroLine>>(new(new(1)), null);
    }

    [Fact]
    public void A_zero_that_the_options_leave_out_of_a_struct_is_no_change()
    {
        var json = new EntityOptions().Json;
        json.DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault;
        var events = new JsonCodec<Box<Line>>(EntityKind.Complete(json), "event");

        Assert.Null(events.FindChange(new("event", """{"value":{"count":2},"removed":null}"""u8.ToArray())));
    }

    [Fact]
    public void A_computed_property_may_have_a_type_that_cannot_be_read() => AssertChange<Billed, Billed>(new(7), null);

    [Fact]
    public void A_missing_number_is_a_change_although_nulls_are_left_out()
    {
        var json = new EntityOptions().Json;
        json.DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull;
        var events = new JsonCodec<Extended>(EntityKind.Complete(json), "event");

        Assert.Contains(
            "'fee'",
            events.FindChange(new("event", """{"amount":1}"""u8.ToArray()))?.Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Preserved_references_are_no_change_and_hide_none()
    {
        var json = new EntityOptions().Json;
        json.ReferenceHandler = ReferenceHandler.Preserve;
        json = EntityKind.Complete(json);
        var events = new JsonCodec<Route<Stop>>(json, "event");
        var home = new Stop { Town = "Ulm" };

        var stored = events.Write(new Route<Stop> { Stops = [home, home], End = home }).Written;

        Assert.Null(events.FindChange(stored));
        Assert.Contains(
            "'stops.town'",
            new JsonCodec<Route<Guarded>>(json, "event").FindChange(stored)?.Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_populated_list_may_write_its_numbers_as_texts() =>
        AssertChange<Numbered, Numbered>(new() { Ids = { 7 } }, null);

    [Fact]
    public void A_derived_set_may_have_another_order_in_another_process() =>
        AssertChange<Listed, Derived>(new("a b", ["b", "a"]), null);

    [Fact]
    public void A_command_of_another_build_is_not_decided_if_it_would_be_misread()
    {
        Assert.Contains("'amount'", ErrorOf<Deposit, Renamed>(new(100)), StringComparison.Ordinal);
        Assert.Contains("as Blue", ErrorOf<Box<Colour>, Box<Shifted>>(new(Colour.Red)), StringComparison.Ordinal);
        Assert.Null(ErrorOf<Priced, Deposit>(new(100)));
        Assert.Null(ErrorOf<Deposit, Priced>(new(100)));

        static string? ErrorOf<TSent, THosted>(TSent command)
            where TSent : class
            where THosted : class
        {
            var sent = JsonWire.ToWire(new MemoryRun<int, TSent>(Counting<TSent>()).Call(command));
            return new MemoryRun<int, THosted>(Counting<THosted>()).Send(JsonWire.From(sent)).Error;
        }
    }

    [Fact]
    public void A_snapshot_that_grew_from_another_initial_state_is_ignored()
    {
        var before = From(12);
        before.Send(new Deposit(1));
        var snapshot = before.Running.Save(1)!;

        Assert.True(From(12).Replayed().TryRestore(snapshot, 1));
        Assert.False(From(21).Replayed().TryRestore(snapshot, 1));

        static MemoryRun<Deposit, Deposit> From(int amount) => new(new(new(amount), (state, _) => state));
    }

    [Fact]
    public void A_snapshot_with_other_enum_members_is_ignored_and_one_that_does_not_name_them_is_taken()
    {
        var before = new MemoryRun<Colour, Deposit>(new(default, (_, _) => Colour.Red));
        before.Send(new Deposit(1));
        var snapshot = (JsonSnapshot)before.Running.Save(1)!;
        var after = new MemoryRun<Shifted, Deposit>(new(default, (_, _) => Shifted.Red));

        Assert.False(after.Replayed().TryRestore(snapshot, 1));
        Assert.True(after.Replayed().TryRestore(snapshot with { Version = snapshot.Version[..18] }, 1));
    }

    private static void AssertChange<TBefore, TAfter>(TBefore stored, string? change)
        where TBefore : class
        where TAfter : class
    {
        var before = new MemoryRun<int, TBefore>(Counting<TBefore>());
        before.Send(stored);
        var lenient = new MemoryRun<int, TAfter>(Counting<TAfter>()) { Journal = before.Journal };
        var strict = new MemoryRun<int, TAfter>(Counting<TAfter>())
        {
            Journal = before.Journal,
            Kind = Strict<TAfter>(),
        };
        var streamed = JsonWire.From(JsonWire.ToWire(before.Journal[0].ToItem(1)), 1);

        Assert.Equal(1, lenient.Replayed().Head);
        foreach (
            var text in new[]
            {
                lenient.Kind.Changes.Warnings.SingleOrDefault(),
                Record.Exception(strict.Replayed)?.Message,
                Record.Exception(() => strict.Kind.ReadEventStrictly(streamed.Content))?.Message,
            }
        )
            Assert.True(change is null ? text is null : text?.Contains(change, StringComparison.Ordinal), text);
    }

    private static EntityKind<int, T, T> Strict<T>()
        where T : class => new("thing", Counting<T>(), new EntityOptions().Json) { RejectsChangedEvents = true };

    /// <summary>Stores an event, and starts a node with another type for it.</summary>
    private async Task<TestNet> RestartedAsync<TBefore, TAfter>(TBefore stored, EntityOptions options)
        where TBefore : class
        where TAfter : class
    {
        Action<AkkaConfigurationBuilder> with = akka => akka.WithEntities("account", Counting<TBefore>());
        var net = new TestNet(output) { With = akka => with(akka) };
        _node = (await net.StartInOrderAsync("ann"))[0];
        await _node.Get<IEntities<int, TBefore, TBefore>>().SendAsync("a", stored);
        await _node.StopAsync();
        with = akka => akka.WithEntities("account", Counting<TAfter>(), options);
        _node = (await net.StartInOrderAsync("ann"))[0];
        return net;
    }

    private static Rules<int, T> Counting<T>()
        where T : class => new(0, (count, _) => count + 1);

    private sealed record Deposit(int Amount);

    private readonly record struct Line(int Amount, int Count = 1);

    private readonly record struct ZeroLine(int Amount, string? Note, int Fee = 0, Guid Order = default);

    [method: JsonConstructor]
    private readonly record struct ConstructedLine(int Amount, int Count = 1);

    private readonly record struct InitializedLine(int Amount)
    {
        public int Count { get; init; } = 1;
    }

    private sealed record Patch(
        int Amount,
        bool? Renews = null,
        Colour? Paint = null,
        string? Note = null,
        int[]? Tags = null,
        int? Limit = 0,
        decimal Fee = 0
    );

    private sealed class Numbered
    {
        [JsonObjectCreationHandling(JsonObjectCreationHandling.Populate)]
        [JsonNumberHandling(JsonNumberHandling.WriteAsString | JsonNumberHandling.AllowReadingFromString)]
        public List<long> Ids { get; } = [];
    }

    private sealed class Stop
    {
        public string Town { get; set; } = "";
    }

    private sealed class Route<T>
    {
        public List<T> Stops { get; set; } = [];

        public T? End { get; set; }
    }

    private sealed record Converted(
        int Amount,
        [property: JsonConverter(typeof(JsonStringEnumConverter))] Shifted Paint = Shifted.Red
    );

    private sealed record Checked(int Amount)
    {
        public int Amount { get; } = Amount > 0 ? Amount : throw new ArgumentOutOfRangeException(nameof(Amount));

        public string Currency { get; init; } = "EUR";
    }

    /// <summary>Older generators assign every init-only property, as the current one does with a required one.</summary>
    private static IJsonTypeInfoResolver GeneratedAsBeforeNet11() =>
        Generated.Default.WithAddedModifier(type =>
        {
            foreach (var property in type.Properties)
                property.IsRequired = false;
        });

    private sealed record Counted(int Amount)
    {
        public required int Count { get; init; } = 1;

        public required int Fee { get; init; }
    }

    [JsonSerializable(typeof(Counted))]
    private sealed partial class Generated : JsonSerializerContext;

    [JsonDerivedType(typeof(Door), "door"), JsonDerivedType(typeof(Roof<Colour>), "roof")]
    private interface IPart;

    [JsonDerivedType(typeof(Door), "door"), JsonDerivedType(typeof(Roof<Shifted>), "roof")]
    private interface IShiftedPart;

    private sealed record Door(Colour Paint) : IPart, IShiftedPart;

    private sealed record Roof<T>(T Paint) : IPart, IShiftedPart;

    private sealed record Renamed(int Cents);

    private sealed record Guarded
    {
        public int Amount { get; private set; }
    }

    private sealed record WithUnsetText(int Amount)
    {
        public string Note { get; init; } = null!;
    }

    private sealed record WithOptionalTexts(int Amount)
    {
        public string Note { get; init; } = "";

        public string? Remark { get; init; }
    }

    private sealed record RenamedWithDefault(int Cents = 5);

    private sealed record Listed(string Text, string[] Words);

    private sealed record Derived(string Text)
    {
        public HashSet<string> Words { get; } = [.. Text.Split(' ')];
    }

    private sealed record Priced(int Amount, string Currency = "EUR", Guid Order = default)
    {
        public bool IsFinal { get; init; } = true;

        public string[] Labels => [$"{Amount} {Currency}"];
    }

    private sealed record Billed(int Cents)
    {
        public Money Net => new(Cents);

        public Money[] Parts { get; } = [new(Cents)];
    }

    private readonly struct Money(int cents)
    {
        public int Cents { get; } = cents;
    }

    private sealed record Aliased(int Cents = 0)
    {
        public int Amount => Cents;
    }

    private sealed record Dividing(int Parts = 0)
    {
        public int Amount => 100 / Parts;
    }

    private sealed record Extended(int Amount, int Fee);

    private sealed record Optional(int Amount, string? Note, int Fee = 0);

    private sealed record Box<T>(T Value);

    private enum Colour
    {
        Red,
    }

    [Flags]
    private enum Rights
    {
        Read = 1,
        Write = 2,
    }

    [Flags]
    private enum Combined
    {
        Read = 1,
        Write = 2,
        All = 3,
    }

    private enum Shifted
    {
        Blue,
        Red,
    }

    private enum Appended
    {
        Red,
        Blue,
    }
}
