using System.Collections;
using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Entities;

/// <summary>Collections keep the items that only their own comparer can order or tell apart.</summary>
public sealed class SortedCollectionTests
{
    private static readonly string[] s_words = ["A-1", "A1", "b"];
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    [Fact]
    public void Items_without_a_default_order_are_kept() => AssertKeptByAll(word => word, word => word.Text);

    [Fact]
    public void Items_that_the_default_order_merges_are_kept() =>
        AssertKeptByAll(word => new Collated(word.Text), item => item.Text);

    [Fact]
    public void Keys_that_the_default_comparer_merges_are_kept()
    {
        var byOffset = Comparer<DateTimeOffset>.Create((one, other) => one.Offset.CompareTo(other.Offset));
        var exact = EqualityComparer<DateTimeOffset>.Create((one, other) => one.EqualsExact(other), _ => 0);

        AssertKept(ImmutableSortedDictionary.Create<DateTimeOffset, Word>(byOffset), (all, w) => all.Add(KeyOf(w), w));
        AssertKept(ImmutableDictionary.Create<DateTimeOffset, Word>(exact), (all, w) => all.Add(KeyOf(w), w));
        AssertKept(new SortedDictionary<DateTimeOffset, Word>(byOffset), (all, w) =>
            new(all, byOffset) { [KeyOf(w)] = w }
        );
        AssertKept(new SortedList<DateTimeOffset, Word>(byOffset), (all, w) => new(all, byOffset) { [KeyOf(w)] = w });

        static DateTimeOffset KeyOf(Word word) =>
            DateTimeOffset.UnixEpoch.ToOffset(TimeSpan.FromHours(word.Text.Length));
    }

    [Fact]
    public void An_item_is_kept_although_a_new_property_makes_up_for_its_size()
    {
        var order = Comparer<Collated>.Create((one, other) => string.CompareOrdinal(one.Text, other.Text));
        var reader = new ValueReader(typeof(Shelf), s_json, "state", [order]);

        var shelf = (Shelf)reader.Read("""{"items":[{"text":"A1"},{"text":"A-1"}]}"""u8.ToArray());

        Assert.Equal(2, shelf.Items.Count);
    }

    [Fact]
    public void Reading_a_sorted_collection_fills_no_cache()
    {
        var reader = new ValueReader(typeof(Shelf), s_json, "state", []);

        var shelf = (Shelf)reader.Read("""{"items":[],"itemsTotal":0}"""u8.ToArray());

        Assert.Null(shelf.Cache);
    }

    private static void AssertKeptByAll<T>(Func<Word, T> itemOf, Func<T, string> textOf)
    {
        var order = Comparer<T>.Create((one, other) => string.CompareOrdinal(textOf(other), textOf(one)));
        AssertKept(ImmutableSortedSet.Create<T>(order), (all, word) => all.Add(itemOf(word)));
        AssertKept(new SortedSet<T>(order), (all, word) => new(all, order) { itemOf(word) });
    }

    private static void AssertKept<T>(T empty, Func<T, Word, T> add)
        where T : ICollection
    {
        var run = new MemoryRun<Box<T>, Word>(new(new(empty), (box, word) => new(add(box.Items, word))));
        var expected = s_words.Select(text => new Word(text)).Aggregate(empty, add).Cast<object>().ToList();

        Assert.All(s_words, text => Assert.Null(run.Send(new Word(text)).Error));

        Assert.Equal(s_words.Length, expected.Count);
        Assert.All([run.Running, run.Replayed(), run.Restored()], memory =>
            Assert.Equal(expected, run.StateOf(memory).Items.Cast<object>())
        );
    }

    private sealed record Word(string Text);

    private sealed record Box<T>(T Items);

    private sealed record Shelf(SortedSet<Collated> Items)
    {
        [JsonIgnore]
        public int? Cache { get; private set; }

        public int ItemsTotal => Cache ??= Items.Count;
    }

    /// <summary>Ignores punctuation, as the order of some cultures does.</summary>
    private sealed record Collated(string Text) : IComparable<Collated>
    {
        public int CompareTo(Collated? other) =>
            string.CompareOrdinal(string.Concat(Text.Split('-')), string.Concat(other!.Text.Split('-')));
    }
}
