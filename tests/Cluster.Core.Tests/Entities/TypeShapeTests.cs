using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Entities;

/// <summary>
/// Whatever its types, an entity decides as plain C# would, running, replayed or restored. Otherwise the member is named:
/// by the failure of a command that would lose a public value, or by a finding if only private state is reset.
/// </summary>
public sealed class TypeShapeTests
{
    private static readonly string[] s_words = ["Ann", "ann", "bob", "BOB", "éve", "zed", "", "a b"];
    private static readonly Box<IReadOnlyList<string>> s_nobody = new([]);
    private static readonly StringComparer s_anyCase = StringComparer.OrdinalIgnoreCase;
    private static readonly Comparer<string> s_descending = Comparer<string>.Create(
        (a, b) => string.CompareOrdinal(b, a)
    );

    private static readonly Dictionary<string, Action> s_shapes = new()
    {
        ["list"] = Shape(() => ImmutableList<string>.Empty, (s, w) => s.Add(w), InOrder),
        ["array"] = Shape<string[]>(() => [], (s, w) => [.. s, w], InOrder),
        ["immutable array"] = Shape(() => ImmutableArray<string>.Empty, (s, w) => s.Add(w), s => InOrder(s)),
        ["read-only list"] = Shape<IReadOnlyList<string>>(() => [], (s, w) => [.. s, w], InOrder),
        ["lazy sequence"] = Shape<IEnumerable<string>>(() => [], (s, w) => s.Append(w), InOrder),
        ["queue"] = Shape(() => ImmutableQueue<string>.Empty, (s, w) => s.Enqueue(w), InOrder),
        ["stack"] = Shape(() => ImmutableStack<string>.Empty, (s, w) => s.Push(w), InOrder, "Value"),
        ["ranges"] = Shape(() => ImmutableList<Range>.Empty, (s, w) => s.Add(1..w.Length), s => $"{s.Count}", "Start"),
        ["set"] = Shape(() => ImmutableHashSet<string>.Empty, (s, w) => s.Add(w), Sorted),
        ["ordinal set"] = Shape(
            () => ImmutableHashSet.Create<string>(StringComparer.Ordinal),
            (s, w) => s.Add(w),
            Sorted
        ),
        ["set of any case"] = Shape(() => ImmutableHashSet.Create<string>(s_anyCase), (s, w) => s.Add(w), Sorted),
        ["set of objects"] = Shape(
            () => ImmutableHashSet<Plain>.Empty,
            (s, w) => s.Add(new() { Text = w }),
            s => Sorted(s.Select(p => p.Text))
        ),
        ["descending set"] = Shape(() => ImmutableSortedSet.Create<string>(s_descending), (s, w) => s.Add(w), InOrder),
        ["dictionary of any case"] = Shape(
            () => ImmutableDictionary.Create<string, int>(s_anyCase),
            (s, w) => s.ContainsKey(w) ? s : s.Add(w, 1),
            s => Sorted(s.Keys)
        ),
        ["descending dictionary"] = Shape(
            () => ImmutableSortedDictionary.Create<string, int>(s_descending),
            (s, w) => s.SetItem(w, 1),
            s => InOrder(s.Keys)
        ),
        ["copied dictionary"] = Shape(
            () => new Dictionary<string, int>(s_anyCase),
            (s, w) => new(s, s.Comparer) { [w] = 1 },
            s => Sorted(s.Keys)
        ),
        ["late comparer"] = Reset(
            () => ImmutableHashSet<string>.Empty,
            (s, w) => s.WithComparer(s_anyCase).Add(w),
            Sorted,
            "Value"
        ),
        ["sorted set as interface"] = Reset<IImmutableSet<string>>(
            () => ImmutableSortedSet<string>.Empty,
            (s, w) => s.Add(w),
            InOrder,
            "Value"
        ),
        ["mutated list"] = Shape(() => new List<string>(), Mutate<List<string>>((s, w) => s.Add(w)), InOrder),
        ["mutated set"] = Shape(
            () => new HashSet<string>(s_anyCase),
            Mutate<HashSet<string>>((s, w) => s.Add(w)),
            Sorted
        ),
        ["dictionary with removals"] = Shape(
            () => new Dictionary<string, int>(),
            Mutate<Dictionary<string, int>>((s, w) => _ = s.Remove(w) || s.TryAdd(w, 1)),
            s => Sorted(s.Keys)
        ),
        ["mutated class"] = Shape(() => new Plain(), Mutate<Plain>((s, w) => s.Text += w), s => s.Text),
        ["list with a member"] = Shape(() => new Tags(), (_, w) => new Tags { Owner = w }, s => s.Owner, "Owner"),
        ["optional struct"] = Shape(() => new Dated(), (s, w) => s with { At = s.At.AddDays(w.Length) }, s => $"{s}"),
        ["priority queue"] = Shape(
            () => new PriorityQueue<string, int>(),
            (_, w) => new([(w, 1)]),
            s => $"{s.Count}",
            "Count"
        ),
        ["URI of a path"] = Shape<Uri?>(() => null, (_, w) => new($"//host/{w}"), s => $"{s}", "Value"),
        ["URI with a scheme"] = Shape<Uri?>(() => null, (_, w) => new($"file://host/{w}"), s => $"{s}"),
        ["derived from a class of .NET"] = Shape(
            () => new Triage(),
            Mutate<Triage>((s, w) => s.Enqueue(w, 1)),
            s => $"{s.Count}",
            "Value"
        ),
        ["derived from an empty class"] = Shape(() => new Notice(""), (_, w) => new(w), s => s.Text),
        ["generated class"] = Reset(() => new Generated(), (_, w) => new() { Text = w }, s => $"{s.Text}", "Text"),
        ["inline array"] = Shape(() => new Pair(), (_, w) => Pair.EndingWith(w), s => $"{s[1]}", "Value"),
        ["keyed collection"] = Shape(() => new Names(), (_, w) => [w], InOrder),
        ["keyed collection with a comparer"] = Reset(
            () => new Names(),
            (_, w) => new(StringComparer.OrdinalIgnoreCase) { w },
            s => $"{s.Comparer}",
            "comparer"
        ),
        ["lazy value"] = Shape<Lazy<int>?>(() => null, (_, w) => new(w.Length + 1), s => $"{s?.Value}", "Value"),
        ["derived list"] = Shape(() => new List<string>(), (_, w) => new Tags { Owner = w }, InOrder, "Tags"),
        ["set as mutable collection"] = Reset<ICollection<string>>(
            () => new HashSet<string>(),
            Mutate<ICollection<string>>((s, w) => s.Add(w)),
            Sorted,
            "comparer"
        ),
        ["sorted as mutable dictionary"] = Reset<IDictionary<string, int>>(
            () => new SortedDictionary<string, int>(),
            Mutate<IDictionary<string, int>>((s, w) => s[w] = 1),
            s => InOrder(s.Keys),
            "comparer"
        ),
        ["sentinel"] = Converted(
            () => (Tier: new Plain(), Was: false),
            (s, _) => (Plain.Gold, s.Tier == Plain.Gold),
            s => $"{s.Was}"
        ),
        ["constant with a list"] = Converted(
            () => (Panel: s_nobody, Rounds: 0, Padding: new string('x', 3_000)),
            (s, _) => s.Rounds == 0 || s.Panel == s_nobody ? (s_nobody, s.Rounds + 1, s.Padding) : s,
            s => $"{s.Rounds}"
        ),
        ["constant list"] = Converted(
            () => (Words: Array.Empty<string>(), Was: false),
            (s, _) => (s_words, s.Words == s_words),
            s => $"{s.Was}"
        ),
        ["deferred query"] = () =>
            Check(
                () => (Words: Enumerable.Empty<string>(), Depth: 0, Padding: new string('x', 3_000)),
                (s, w) =>
                    (
                        s.Words.Where(word => word != w).Append(w),
                        s.Words is ICollection<string> ? 0 : s.Depth + 1,
                        s.Padding
                    ),
                s => $"{s.Depth} {InOrder(s.Words)}",
                lost: null,
                Outcome.Kept,
                isCopied: true
            ),
        ["keys of a JSON node"] = Converted(
            () => (Node: (JsonNode?)null, Padding: new string('x', 3_000)),
            (s, w) => (Mutate<JsonNode>((node, key) => node[key] = 1)(s.Node ?? new JsonObject(), w), s.Padding),
            s => $"{s.Node}"
        ),
        ["shared and mutated"] = () =>
            Check(
                () => new List<Plain>(),
                Mutate<List<Plain>>((s, _) => s.Add(s.FirstOrDefault(new Plain()))),
                s => $"{s.Distinct().Count()}",
                "also referred to",
                Outcome.Reset
            ),
        ["tuple"] = Shape(() => (Text: "", Count: 0), (s, w) => (w, s.Count + 1), s => $"{s}"),
        ["internal property"] = Reset(() => new Hidden(), (s, w) => s with { Secret = w }, s => s.Secret, "Secret"),
        ["set as collection"] = Reset<IReadOnlyCollection<string>>(
            () => [],
            (s, w) => s.Append(w).ToHashSet(s_anyCase),
            Sorted,
            "comparer"
        ),
        ["wrapped dictionary"] = Reset<IReadOnlyDictionary<string, int>>(
            () => new Dictionary<string, int>(),
            (_, w) => new Dictionary<string, int>(s_anyCase) { [w] = 1 }.AsReadOnly(),
            s => Sorted(s.Keys),
            "comparer"
        ),
        ["sorted as read-only"] = Shape<IReadOnlyDictionary<string, int>>(
            () => new Dictionary<string, int>(),
            (s, w) => s.ToImmutableSortedDictionary().SetItem(w, 1),
            s => InOrder(s.Keys)
        ),
        ["internal getter"] = Reset(() => new Hidden(), (s, w) => s with { Mute = w }, s => s.Mute, "Mute"),
        ["comparer of values"] = Reset(
            () => ImmutableDictionary.Create<int, string>(null, s_anyCase),
            (s, w) => s.SetItem(1, w),
            s => InOrder(s.Values),
            "comparer"
        ),
        ["private setter"] = Shape(() => new Hidden(), (s, w) => s.With(w), s => s.Guarded, "Guarded"),
        ["clamping getter"] = Reset(() => new Veiled(), (s, _) => s with { Credit = -5 }, s => $"{s}", "Credit"),
        ["getter with a fallback"] = Reset<Veiled?>(() => null, (_, _) => new() { Nick = null }, s => $"{s}", "Nick"),
        ["half a character"] = Converted(() => "", (_, w) => $"{w}\ud83d", s => s),
        ["derived in an object"] = Shape<object?>(
            () => null,
            (_, w) => new Box<Method>(new Card(1, w)),
            s => $"{s}",
            "Card"
        ),
        ["derived in a memory"] = Shape(
            () => Memory<Method>.Empty,
            (_, w) => new Method[] { new Card(1, w) },
            s => $"{s.Length}",
            "Card"
        ),
        ["JSON keys that differ in case"] = Shape<JsonNode?>(
            () => null,
            (_, _) => JsonNode.Parse("""[{"id":1,"ID":2}]"""),
            s => $"{s}",
            "differ only in case"
        ),
        ["cached property"] = Shape(() => new Cached(""), (_, w) => new Cached(w), s => s.Upper),
        ["derived"] = Shape(() => new Method(0), (s, w) => new Card(s.Amount + 1, w), s => $"{s}", "Card"),
        ["declared derived"] = Shape<Door>(() => new Door(), (_, w) => new OpenDoor(w), s => $"{s}"),
        ["object"] = Converted<object?>(() => null, (s, w) => $"{s is string}{w}", s => $"{s is string}{s}"),
        ["object beside a set of objects"] = Converted(
            () => (Set: ImmutableHashSet<Plain>.Empty, Last: (object?)null),
            (s, w) => (s.Set.Add(new() { Text = w }), w.Length),
            s => $"{s.Last} {Sorted(s.Set.Select(p => p.Text))}"
        ),
        ["ignored property"] = Converted(() => new Hidden(), (s, w) => s with { Ignored = w }, s => s.Ignored),
        ["shared reference"] = Converted(
            () => (One: new Plain(), Other: new Plain()),
            (s, w) => new Plain { Text = $"{s.One == s.Other}{w}" } is var both ? (both, both) : s,
            s => s.One.Text
        ),
        ["free slot"] = Converted(
            () => new HashSet<string>(),
            Mutate<HashSet<string>>((s, w) => _ = s.Remove(w) || s.Add(w)),
            InOrder
        ),
        ["JSON"] = Shape(() => JsonElement.Parse("[ 1 ]"), (_, w) => JsonElement.Parse($"[ \"{w}\" ]"), s => $"{s[0]}"),
        ["JSON node"] = Shape(() => new JsonObject(), (_, w) => new JsonObject { ["w"] = w }, s => s.ToJsonString()),
        ["bytes"] = Shape(() => ReadOnlyMemory<byte>.Empty, (_, w) => new byte[w.Length], s => $"{s.Length}"),
        ["times and numbers"] = Shape(
            () => (DateTimeOffset.UnixEpoch, 0.10m, 0.1, new Uri("urn:b")),
            (s, w) => (s.Item1.AddTicks(w.Length), s.Item2 * 1.5m, s.Item3 / 3, s.Item4),
            s => $"{s} {s.Item1.Ticks}"
        ),
    };

    public static TheoryData<string> Shapes => [.. s_shapes.Keys];

    [Theory]
    [MemberData(nameof(Shapes))]
    public void A_state_is_kept_whole_or_its_command_fails_with_the_members_name(string shape) => s_shapes[shape]();

    [Fact]
    public void A_command_or_event_that_would_lose_a_value_names_the_member()
    {
        Assert.Contains("Value is a Card", FailureOf<Method>(new Card(5, "4242")), StringComparison.Ordinal);
        Assert.Contains("Value[] is a Card", FailureOf<Method[]>([new(1), new Card(5, "")]), StringComparison.Ordinal);
        var kind = new MemoryRun<int, Box<Hidden>>(new(0, (count, _) => count + 1)).Kind;
        kind.Events.Write(new(new() { Secret = "s" }));
        Assert.Contains("Value.Secret", kind.Changes.Reset, StringComparison.Ordinal);
        Assert.Contains("Value.Guarded", FailureOf(new Hidden().With("s")), StringComparison.Ordinal);
    }

    [Fact]
    public void A_command_or_event_may_have_ignored_members_untyped_values_and_comparers()
    {
        Assert.Null(FailureOf(new Hidden { Ignored = "s" }));
        Assert.Null(FailureOf(new Dictionary<string, object>(s_anyCase) { ["a"] = 1 }));
        Assert.Null(
            FailureOf<object[]>([
                new { A = 1 },
                s_words.Select(word => word.Length),
                new Card(1, "2"),
                0.5m,
                new object(),
            ])
        );
    }

    [Fact]
    public void A_rule_that_mutates_the_state_and_stores_nothing_leaves_no_trace()
    {
        var run = new MemoryRun<List<string>, Word>(
            new([], (state, word) => [.. state, word.Text])
            {
                Reject = (state, word) =>
                {
                    state.Add("seen");
                    return word.Text == "no" ? "No" : null;
                },
            }
        );

        foreach (var word in new[] { "no", "yes", "no", "too" })
            run.Send(new Word(word));

        Assert.Equal(["yes", "too"], run.StateOf(run.Running));
    }

    [Fact]
    public void Decide_can_compare_a_state_with_the_initial_one()
    {
        var initial = new Box<string[]>([]);
        var run = new MemoryRun<Box<string[]>, Word>(
            new(initial, (_, word) => new([word.Text])) { Reject = (state, _) => state == initial ? null : "Exists" }
        );

        Assert.Null(run.Send(new Word("a")).Rejection);
        Assert.Equal("Exists", run.Send(new Word("b")).Rejection);
    }

    [Fact]
    public void Events_that_were_accepted_without_the_comparer_still_open()
    {
        var before = RunOf(ImmutableDictionary<string, int>.Empty, []);
        before.Send(new Word("Ann"));
        before.Send(new Word("ann"));

        var run = RunOf(ImmutableDictionary.Create<string, int>(s_anyCase), before.Journal);

        Assert.Equal(["Ann", "ann"], run.StateOf(run.Restored()).Keys.Order(StringComparer.Ordinal));

        static MemoryRun<ImmutableDictionary<string, int>, Word> RunOf(
            ImmutableDictionary<string, int> initial,
            List<JsonEvent> journal
        ) => new(new(initial, (state, word) => state.Add(word.Text, state.Count))) { Journal = journal };
    }

    private static string? FailureOf<T>(T value) =>
        Record.Exception(() => new MemoryRun<int, Box<T>>(new(0, (count, _) => count + 1)).Call(new(value)))?.Message;

    private static string InOrder(IEnumerable<string> words) => string.Join('|', words);

    private static string Sorted(IEnumerable<string> words) => InOrder(words.Order(StringComparer.Ordinal));

    private static Func<T, string, T> Mutate<T>(Action<T, string> change) =>
        (state, word) =>
        {
            change(state, word);
            return state;
        };

    private static Action Reset<T>(Func<T> initial, Func<T, string, T> add, Func<T, string> show, string part) =>
        Everywhere(initial, add, show, part, Outcome.Reset);

    private static Action Shape<T>(
        Func<T> initial,
        Func<T, string, T> add,
        Func<T, string> show,
        string? lost = null
    ) => Everywhere(initial, add, show, lost, lost is null ? Outcome.Kept : Outcome.Failed);

    /// <summary>Checks a shape as a member, as a member's member, and inside a list and a dictionary.</summary>
    private static Action Everywhere<T>(
        Func<T> initial,
        Func<T, string, T> add,
        Func<T, string> show,
        string? lost,
        Outcome outcome
    ) =>
        () =>
        {
            Check(() => new Box<T>(initial()), (s, w) => new(add(s.Value, w)), s => show(s.Value), lost, outcome);
            Check(
                () => new Box<(int, T)>((1, initial())),
                (s, w) => new((2, add(s.Value.Item2, w))),
                s => show(s.Value.Item2),
                lost,
                outcome
            );
            Check(
                () => new Box<ImmutableList<T>>([]),
                (s, w) => new([add(s.Value is [var one] ? one : initial(), w)]),
                s => InOrder(s.Value.Select(show)),
                lost ?? "comparer",
                outcome
            );
            Check(
                () => new Box<ImmutableDictionary<int, T>>([]),
                (s, w) => new(s.Value.SetItem(w.Length, add(s.Value.GetValueOrDefault(w.Length, initial()), w))),
                s => Sorted(s.Value.Values.Select(show)),
                lost ?? "comparer",
                outcome
            );
        };

    /// <summary>
    /// Checks a shape that JSON changes by design, against plain C# that copies it after each command.
    /// </summary>
    private static Action Converted<T>(Func<T> initial, Func<T, string, T> add, Func<T, string> show) =>
        () =>
            Check(
                () => new Box<T>(initial()),
                (s, w) => new(add(s.Value, w)),
                s => show(s.Value),
                null,
                Outcome.Kept,
                isCopied: true
            );

    private static void Check<T>(
        Func<T> initial,
        Func<T, string, T> add,
        Func<T, string> show,
        string? lost,
        Outcome outcome,
        bool isCopied = false
    )
        where T : notnull
    {
        var rules = new Rules<T, Word>(initial(), (state, word) => add(state, word.Text))
        {
            Reject = (state, word) => word.Text == "?" ? $"={show(state)}" : null,
        };
        var kind = new MemoryRun<T, Word>(rules).Kind;
        var failures = 0;
        for (var seed = 0; seed < 4; seed++)
        {
            var run = new MemoryRun<T, Word>(rules) { Kind = kind };
            var plain = initial();
            foreach (var word in new Random(seed).GetItems(s_words, 10))
            {
                if (run.Send(new Word(word)).Error is { } error)
                {
                    Assert.True(outcome == Outcome.Failed && error.Contains(lost!, StringComparison.Ordinal), error);
                    failures++;
                }
                else
                {
                    plain =
                        isCopied || kind.Changes.Reset is not null
                            ? kind.States.Copy(add(plain, word))
                            : add(plain, word);
                }

                foreach (var memory in new[] { run.Running, run.Replayed(), run.Restored() })
                    Assert.Equal($"={show(plain)}", memory.Handle(run.Call(new Word("?")), 1).Result.Rejection);
                Assert.Equal(show(plain), show(run.StateOf(run.Running)));
            }
        }

        Assert.True(failures > 0 || outcome != Outcome.Failed);
        if (outcome == Outcome.Reset || (outcome == Outcome.Kept && kind.Changes.Reset is not null && !isCopied))
            Assert.Contains(lost ?? "no finding", kind.Changes.Reset, StringComparison.Ordinal);
    }

    private enum Outcome
    {
        Kept,
        Reset,
        Failed,
    }

    private sealed record Word(string Text);

    private sealed record Box<T>(T Value);

    private sealed record Dated(DateTimeOffset At = default, Guid Id = default);

    private record Method(int Amount);

    private sealed record Card(int Amount, string Number) : Method(Amount);

    [JsonDerivedType(typeof(OpenDoor), "open")]
    private record Door;

    private sealed record OpenDoor(string By) : Door;

    private sealed class Plain
    {
        public static readonly Plain Gold = new();

        public string Text { get; set; } = "";
    }

    private sealed class Tags : List<string>
    {
        public string Owner { get; init; } = "";
    }

    private sealed class Cached(string text)
    {
        public string Text => text;

        public string Upper => field ??= text.ToUpperInvariant();
    }

    private sealed record Veiled
    {
        public int Credit
        {
            get => Math.Max(0, field);
            init;
        }

        public string? Nick
        {
            get => field ?? "none";
            init;
        } = "";
    }

    private sealed record Hidden
    {
        [JsonIgnore]
        public string Ignored { get; init; } = "";

        public string Guarded { get; private init; } = "";

        public string Mute { internal get; init; } = "";

        internal string Secret { get; init; } = "";

        public Hidden With(string word) => this with { Guarded = word };
    }

    private sealed class Names(StringComparer? comparer) : KeyedCollection<string, string>(comparer)
    {
        public Names()
            : this(null) { }

        protected override string GetKeyForItem(string item) => item;
    }

    private sealed class Triage : PriorityQueue<string, int>;

    private sealed class Notice(string text) : EventArgs
    {
        public string Text => text;
    }

    [CompilerGenerated]
    private sealed class Generated
    {
        internal string? Text { get; init; }
    }

    [InlineArray(2)]
    private struct Pair
    {
        private string? _item;

        public static Pair EndingWith(string text)
        {
            var pair = new Pair();
            pair[1] = text;
            return pair;
        }
    }
}
