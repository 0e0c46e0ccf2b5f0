using System.Collections;
using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace ActorCluster.Tests.Entities;

/// <summary>A value that JSON may change by design does not hide the loss of its place, or of the value.</summary>
public sealed class ConvertedValueTests
{
    [Fact]
    public void A_stack_of_converted_items_fails_and_a_list_of_them_is_stored()
    {
        Check(new Cell(1, 2), new Cell(2, 1));
        Check(new Shift(DayOfWeek.Monday), new Shift(DayOfWeek.Friday));
        Check(JsonElement.Parse("1"), JsonElement.Parse("2"));
        Check(new JsonObject { ["a"] = 1 }, new JsonObject { ["a"] = 2 });
        Check<object>(new { A = 1 }, new { A = 2 });
        Check<Cell[]>([new(1, 1)], [new(2, 2)]);

        static void Check<T>(T first, T second)
        {
            AssertFails(ImmutableStack.Create(first, second), "in another order");
            AssertFails(new Stack<T>([first, second]), "in another order");
            Assert.Null(ErrorOf(ImmutableList.Create(first, second, first)));
        }
    }

    [Fact]
    public void A_converted_value_that_is_not_read_back_fails()
    {
        AssertFails(new Board().Turned(), ".Origin");
        AssertIsReset(new Board().On(DayOfWeek.Friday), "._shift");
        AssertIsReset(new Board { Corner = new(3, 4) }, ".Corner");
        Assert.Null(ErrorOf(new Board()));
    }

    [Fact]
    public void A_collection_that_reads_back_as_a_list_fails_if_it_holds_more_than_items()
    {
        AssertFails<List<int>>(new DerivedPage(7) { 1 }, nameof(DerivedPage));
        AssertFails<IEnumerable<int>>(new OwnPage([1], 7), nameof(OwnPage));
        Assert.Null(ErrorOf<IEnumerable<int>>(new Numbers([1])));
    }

    [Fact]
    public void A_field_is_checked_although_a_member_with_a_similar_name_is_ignored()
    {
        AssertFails(Till.With(paid: new Card(5, "4242")), "._paid is a Card");
        AssertFails(new Till { Due = new Card(5, "4242") }, ".Due is a Card");
        AssertIsReset(Till.With(count: 1), "._count");
        Assert.Null(ErrorOf(Till.With(paid: new Payment(5))));
    }

    [Fact]
    public void A_JSON_null_fails_where_it_would_read_back_as_no_value()
    {
        var cleared = JsonElement.Parse("null");

        AssertFails<JsonElement?>(cleared, "JSON null");
        AssertFails(new Dictionary<string, JsonElement?> { ["phone"] = cleared }, "JSON null");
        Assert.Null(ErrorOf(cleared) ?? ErrorOf<JsonElement?>(null));
    }

    private static void AssertFails<T>(T value, string cause) =>
        Assert.Contains(cause, ErrorOf(value), StringComparison.Ordinal);

    private static void AssertIsReset<T>(T value, string member)
    {
        var run = RunOf(value);
        Assert.Null(run.Send(new Go()).Error);
        Assert.Contains(member, run.Kind.Changes.Reset, StringComparison.Ordinal);
    }

    private static string? ErrorOf<T>(T value) => RunOf(value).Send(new Go()).Error;

    /// <summary>The untyped member makes the state one that JSON changes by design.</summary>
    private static MemoryRun<Holder<T>, Go> RunOf<T>(T value) => new(new(new([], null), (_, _) => new([value], 1)));

    private sealed record Go;

    private sealed record Holder<T>(T[] Values, object? Untyped);

    private sealed record Shift([property: JsonConverter(typeof(JsonStringEnumConverter))] DayOfWeek Day);

    [JsonConverter(typeof(AsPair))]
    private sealed record Cell(int Row, int Column);

    private sealed class AsPair : JsonConverter<Cell>
    {
        public override Cell? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            JsonSerializer.Deserialize<int[]>(ref reader, options) is [var row, var column] ? new(row, column) : null;

        public override void Write(Utf8JsonWriter writer, Cell value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize<int[]>(writer, [value.Row, value.Column], options);
    }

    private sealed class Board
    {
        private Shift _shift = new(DayOfWeek.Monday);

        public Cell Origin { get; private set; } = new(1, 2);

        public Cell Corner
        {
            get => field with { Column = 0 };
            init;
        } = new(0, 0);

        public Board Turned() => new() { Origin = new(Origin.Column, Origin.Row) };

        public Board On(DayOfWeek day) => new() { _shift = _shift with { Day = day } };
    }

    private record Payment(int Amount);

    private sealed record Card(int Amount, string Digits) : Payment(Amount);

    private sealed class Till
    {
        [JsonInclude]
        private Payment? _paid;

        [JsonIgnore]
        private Payment? _due;

        private int _count;

        [JsonIgnore]
        public Payment? Paid => _paid;

        public Payment? Due
        {
            get => _due;
            set => _due = value;
        }

        [JsonIgnore]
        public int Count { get; set; }

        public static Till With(Payment? paid = null, int count = 0) => new() { _paid = paid, _count = count };

        public override string ToString() => $"{_count} {_due}";
    }

    private sealed class DerivedPage(int all) : List<int>
    {
        public int Total => all;
    }

    private class Numbers(List<int> items) : IEnumerable<int>
    {
        public IEnumerator<int> GetEnumerator() => items.GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }

    private sealed class OwnPage(List<int> items, int total) : Numbers(items)
    {
        public int Total => total;
    }
}
