using System.Collections.Immutable;
using System.Text.Json.Serialization;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Entities;

/// <summary>A build replays the events of another build as if it had executed their commands itself.</summary>
public sealed class ChangedStateTests
{
    [Fact]
    public void A_replayed_state_that_would_lose_data_is_reported_and_is_neither_decided_on_nor_saved()
    {
        var run = After<Guarded>(new(), (state, word) => state.With(word.Text), "blocked", "");

        Assert.Contains("Guarded.Text", run.Send(new Word("")).Error, StringComparison.Ordinal);
        var erasure = run.Call(new("")) with { Command = NamedJson.Deletion, User = "eve" };
        Assert.Contains("Guarded.Text", run.Send(erasure).Error, StringComparison.Ordinal);
        Assert.Throws<InvalidDataException>(run.Running.Keys);
        Assert.Null(run.Running.Save(1));
        Assert.Contains("would lose data", Assert.Single(run.Kind.Changes.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void An_immutable_state_that_would_lose_data_is_reported_and_not_saved()
    {
        var run = After(ImmutableStack<string>.Empty, (state, word) => state.Push(word.Text), "a", "b");

        Assert.Null(run.Running.Save(1));
        Assert.Single(run.Kind.Changes.Warnings);
    }

    [Fact]
    public void A_snapshot_with_a_value_that_can_no_longer_be_set_is_ignored()
    {
        var run = After<Guarded>(new(), (state, _) => state, "a");
        var snapshot = (JsonSnapshot)run.Running.Save(1)!;

        Assert.False(run.Replayed().TryRestore(snapshot with { State = """{"text":"a"}"""u8.ToArray() }, 1));
    }

    [Fact]
    public void A_snapshot_is_ignored_once_a_property_has_another_type_with_the_same_JSON()
    {
        Assert.False(IsKept<int, long>());
        Assert.False(IsKept<float, double>());
        Assert.False(IsKept<ImmutableHashSet<int>, ImmutableList<int>>());
        Assert.False(IsKept<Dictionary<int, int>, Dictionary<long, int>>());
        Assert.False(IsKept<Dated<int?>, Dated<decimal?>>());
        Assert.True(IsKept<Word, Renamed>());

        static bool IsKept<TBefore, TAfter>() =>
            After<TAfter[]>([], (state, _) => state)
                .Running.TryRestore(After<TBefore[]>([], (state, _) => state, "a").Running.Save(1)!, 1);
    }

    [Fact]
    public void A_replaced_set_gets_the_comparer_of_the_initial_state()
    {
        var initial = ImmutableHashSet.Create<string>(StringComparer.OrdinalIgnoreCase);

        var run = After(initial, (set, word) => set.IsEmpty ? [word.Text] : set.Add(word.Text), "Ann", "ann");

        Assert.Equal(["Ann"], run.StateOf(run.Running));
    }

    [Fact]
    public void An_ignored_member_is_reset_and_an_untyped_one_becomes_JSON()
    {
        var cached = After<Cached>(new(""), (state, word) => new(state.Last) { Last = word.Text }, "a", "b");
        var untyped = After<(object, int)>((0, 0), (state, _) => ("x", state.Item1 is string ? 1 : 2), "a", "b");

        Assert.Equal(("", 2), (cached.StateOf(cached.Running).Seen, untyped.StateOf(untyped.Running).Item2));
    }

    [Fact]
    public void Keys_that_were_accepted_without_the_comparer_open_in_a_mutable_dictionary()
    {
        var initial = new Dictionary<string, int>(StringComparer.OrdinalIgnoreCase);

        var run = After(initial, (counts, word) => new(counts, counts.Comparer) { { word.Text, 1 } }, "Ann", "ann");

        Assert.Equal(["Ann", "ann"], run.StateOf(run.Running).Keys);
    }

    [Fact]
    public void A_state_that_a_new_build_makes_too_large_is_reported_and_can_shrink()
    {
        var run = After("", (_, word) => new string('x', word.Text.Length * EntityLimits.StateBytesMax), "a");

        Assert.NotNull(run.Running.Query(withState: true).Error);
        Assert.Contains("too large", Assert.Single(run.Kind.Changes.Warnings), StringComparison.Ordinal);
        Assert.Null(run.Send(new Word("")).Error);
        Assert.Equal("", run.StateOf(run.Running));
    }

    [Fact]
    public void An_event_that_a_new_property_makes_too_large_still_reaches_clients()
    {
        var former = new MemoryRun<int, Word>(new(0, (count, _) => count + 1));
        former.Send(new Word(new string('x', EntityLimits.CommandOrEventBytesMax - 20)));
        var current = new MemoryRun<int, Annotated>(new(0, (count, _) => count + 1));

        var sent = current.Kind.ForClients().UpgradeEvent(former.Journal[0].Content);

        Assert.True(sent.Json.Length > EntityLimits.CommandOrEventBytesMax);
    }

    private static MemoryRun<T, Word> After<T>(T initial, Func<T, Word, T> apply, params string[] words)
        where T : notnull
    {
        var former = new MemoryRun<int, Word>(new(0, (count, _) => count + 1));
        foreach (var word in words)
            former.Send(new Word(word));
        return new(new(initial, apply)) { Journal = former.Journal.ConvertAll(row => row with { Command = default }) };
    }

    private sealed record Word(string Text);

    private sealed record Annotated(string Text, string? Annotation = null);

    private sealed record Renamed(string Text);

    private sealed record Dated<T>(T Value, DateTimeOffset At = default);

    private sealed record Cached(string Seen)
    {
        [JsonIgnore]
        public string Last { get; init; } = "";
    }

    private sealed class Guarded
    {
        public string Text { get; private set; } = "";

        public Guarded With(string text)
        {
            Text += text;
            return this;
        }
    }
}
