using System.Collections;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>A member that differs between two values.</summary>
/// <param name="Path">The member, such as <c>.Lines[].Price</c>; empty for the value itself.</param>
/// <param name="Reason">The rest of a sentence about it, and what to do.</param>
internal sealed record Difference(string Path, string Reason)
{
    public Difference Below(string step) => this with { Path = step + Path };

    public override string ToString() => $"{Path} {Reason}";
}

/// <summary>How a value differs from the copy that its JSON gives.</summary>
/// <param name="Loss">A public value that the copy lacks. Such a value must not be stored.</param>
/// <param name="Reset">Private state or behaviour that the copy lacks. The entity goes on without it.</param>
/// <param name="IsExact">Whether rules cannot tell the copy from the value, so that a replay need not make one.</param>
internal readonly record struct CopyVerdict(Difference? Loss, Difference? Reset, bool IsExact);

/// <summary>
/// Compares a value with the copy that its JSON gives, along the serializer's contract. Comparing only their JSON could
/// not reveal what was never written. An instance serves one comparison.
/// </summary>
/// <param name="options">The application's serializer options.</param>
/// <param name="isState">
/// Whether comparers and shared objects matter. Of commands and events, rules only ever see the copy.
/// </param>
internal sealed class CopyCheck(JsonSerializerOptions options, bool isState)
{
    private static readonly Difference s_otherValue = new(
        "",
        "reads back with another value. If JSON cannot hold its type or value, use another one or a JsonConverter. "
            + "Otherwise give it a public setter or a constructor parameter, or mark it with [JsonIgnore]."
    );

    private Dictionary<object, object?>? _copies;
    private Difference? _reset;
    private bool _isExact = true;

    /// <summary>Whether the rules mutate the state, so that it matters which members share an object.</summary>
    public bool IsChangedInPlace { get; init; }

    /// <summary>An untyped value has no copy of its own type, so it is its own: that finds what is not written.</summary>
    private bool IsOwnCopy { get; init; }

    public CopyVerdict Run(object value, object copy, Type declared)
    {
        try
        {
            var loss = Compare(value, copy, declared, isRoot: true);
            return new(loss, _reset, _isExact && loss is null);
        }
        catch (Exception cause) // Getters, enumerators and Equals are the application's code.
        {
            var reason = $"cannot be compared with its copy: {cause.GetBaseException().Message}";
            return new(new("", reason), Reset: null, IsExact: false);
        }
    }

    /// <summary>A node is parsed only when it is first used, which would be too late for an error.</summary>
    private static bool IsReadable(JsonNode? node)
    {
        try
        {
            return node is JsonObject members
                ? members.All(member => IsReadable(member.Value))
                : node is not JsonArray items || items.All(IsReadable);
        }
        catch (ArgumentException)
        {
            return false;
        }
    }

    /// <summary>The order within a hash set, and within whatever is derived from one, can differ in each copy.</summary>
    private static bool AreSame(JsonElement one, JsonElement other, Type source) =>
        JsonEquality.AreEqual(one, other) || (TypeFacts.MayBeUnordered(source) && UnorderedJson.AreSame(one, other));

    /// <summary>Returns a loss, and notes the first reset.</summary>
    private Difference? Compare(object? value, object? copy, Type declared, bool isRoot = false)
    {
        if (ReferenceEquals(value, copy) && (value is null || !IsOwnCopy))
            return null;
        var type = StoredMembers.ContractOf(declared, options);
        if (type.Kind == JsonTypeInfoKind.None)
            return CompareWhole(value, copy, type);
        if (value is null)
            return s_otherValue;
        var facts = TypeFacts.Of(value.GetType());
        if (IsRepeated(value, copy, facts))
            return null;
        if (copy is null)
            return s_otherValue;
        if (facts.IsInlineArray)
            return new("", "is an inline array, which JSON does not store. Use a list.");
        _isExact &= !facts.HasHiddenState && (isRoot || !facts.HasIdentity);
        if (facts.IsComparedWhole(value, copy) && !IsOwnCopy)
            return null;
        var stored = IsOwnCopy ? StoredMembers.WrittenAs(type, value) : copy.GetType();
        var contract = options.TryGetTypeInfo(stored, out var own) ? own : type;
        return CompareTypes(value, stored, facts)
            ?? (type.Kind == JsonTypeInfoKind.Object ? null : CompareItems(value, copy, type))
            ?? (contract.Type.IsInstanceOfType(value) ? CompareMembers(value, copy, contract) : null);
    }

    private Difference? CompareBelow(string name, object? value, object? copy, Type declared)
    {
        var hadReset = _reset is not null;
        var loss = Compare(value, copy, declared);
        if (loss is null && (hadReset || _reset is null))
            return null;
        var step = name.Length == 0 ? "[]" : $".{name}";
        _reset = hadReset ? _reset : _reset?.Below(step);
        return loss?.Below(step);
    }

    private void NoteReset(string reason, string path = "")
    {
        _isExact = false;
        _reset ??= new(path, reason);
    }

    private bool IsRepeated(object value, object? copy, TypeFacts facts)
    {
        var isTracked = isState || options.ReferenceHandler is not null; // Only that option allows cycles.
        if (!isTracked || value is ValueType || (value is ICollection { Count: 0 } && !IsChangedInPlace))
            return false;
        _copies ??= new(ReferenceEqualityComparer.Instance);
        if (_copies.TryAdd(value, copy))
            return false;
        if (ReferenceEquals(_copies[value], copy))
            return true;
        _isExact = false;
        if (IsChangedInPlace && facts.IsMutable)
            NoteReset("is also referred to by another member, but reads back as an object of its own. Use an id.");
        return copy is null && options.ReferenceHandler is not null;
    }

    /// <summary>Compares what a converter writes as one piece. It becomes what that converter reads back.</summary>
    private Difference? CompareWhole(object? value, object? copy, JsonTypeInfo type)
    {
        var isUntyped = type.Type == typeof(object);
        if (!isUntyped && Equals(value, copy))
            return null;
        _isExact &= value is JsonElement && copy is JsonElement;
        if (copy is JsonNode node && !IsReadable(node))
            return new("", "has keys that are equal or differ only in case. Use a JsonElement for such JSON.");
        if (type.Type.IsValueType && Nullable.GetUnderlyingType(type.Type) is null && (value is null || copy is null))
            return value is JsonElement
                ? new("", "holds a JSON null, which reads back as no value. Keep that in a member of its own.")
                : s_otherValue;
        var written = JsonSerializer.SerializeToElement(value, type);
        var read = JsonSerializer.SerializeToElement(copy, type);
        if (!AreSame(written, read, value?.GetType() ?? type.Type) || (value is Uri && !StoredMembers.IsOwn(type)))
            return s_otherValue;
        return isUntyped && value is not null && value.GetType() != typeof(object) && !StoredMembers.IsOwn(type)
            ? new CopyCheck(options, isState: false) { IsOwnCopy = true }.Compare(value, value, value.GetType())
            : null;
    }

    private Difference? CompareTypes(object value, Type stored, TypeFacts facts)
    {
        if (value.GetType() == stored)
            return null;
        var reason =
            $"is a {value.GetType().Name}, but reads back as a {stored.Name}. "
            + "Declare it with its own type, or put a named JsonDerivedType on its base type.";
        if (facts.HasPublicValuesBeyond(stored) || (!facts.IsCollection && !stored.IsInstanceOfType(value)))
            return new("", reason);
        if (!facts.IsCollection)
            NoteReset(reason);
        _isExact &= value is ICollection; // In a replay, deferred queries would nest without a limit.
        return null;
    }

    private Difference? CompareMembers(object value, object copy, JsonTypeInfo type)
    {
        var members = StoredMembers.Of(type);
        _isExact &= members.IsPlain;
        // If the fields that are not stored are equal too, no getter can have lost anything.
        var hasReset = members.HasReset(value, copy);
        foreach (var (property, name, hasOwnGetter) in members.Restored)
        {
            if (
                (!hasOwnGetter || hasReset || members.HasIgnoredFields || IsOwnCopy)
                && CompareBelow(name, property.Get!(value), property.Get(copy), property.PropertyType) is { } loss
            )
                return loss;
        }

        if (FindOtherJson(value, copy, type, hasReset ? members.Written : members.Converted) is { } changed)
            return s_otherValue.Below($".{changed}");
        if (!hasReset)
            return null;
        if (members.FindUnwritten(value, copy) is { } unwritten)
            return s_otherValue.Below($".{unwritten}");
        // Writing the copy has filled the caches that writing the value had filled.
        if (members.FindReset(value, copy) is { } field)
            NoteReset("is not stored. Make it a public property, or mark a cache with [JsonIgnore].", $".{field}");
        return null;
    }

    private string? FindOtherJson(object value, object copy, JsonTypeInfo type, StoredMember[] members)
    {
        if (Array.TrueForAll(members, member => Equals(member.Property.Get!(value), member.Property.Get(copy))))
            return null;
        _isExact = false;
        var written = JsonSerializer.SerializeToElement(value, type);
        var read = JsonSerializer.SerializeToElement(copy, type);
        return Array.Find(members, Differs)?.Name;

        bool Differs(StoredMember member) =>
            written.TryGetProperty(member.Property.Name, out var one)
                ? !read.TryGetProperty(member.Property.Name, out var other) || !AreSame(one, other, type.Type)
                : read.TryGetProperty(member.Property.Name, out _);
    }

    private Difference? CompareItems(object value, object copy, JsonTypeInfo type)
    {
        if (value is ValueType && value.Equals(copy) && !IsOwnCopy)
            return null; // A default ImmutableArray cannot be enumerated.
        if (isState)
            CompareComparers(value, copy, type.Type);
        var items = CollectionItems.Of(value, type);
        var copies = CollectionItems.Of(copy, type);
        if (items.Count != copies.Count)
            return new("", "reads back with other items. Give it its comparer in the initial state.");
        var isKeyed = TypeFacts.Of(copy.GetType()).IsKeyed || type.Kind == JsonTypeInfoKind.Dictionary;
        if (isKeyed && !items.Select(item => item.Key).SequenceEqual(copies.Select(item => item.Key)))
        {
            _isExact = false;
            items = CollectionItems.Sort(items, options);
            copies = CollectionItems.Sort(copies, options);
        }

        for (var i = 0; i < items.Count; i++)
        {
            if (CompareBelow("", items[i].Value, copies[i].Value, type.ElementType!) is { } loss)
                return CollectionItems.IsReversed(value, copy, type) ? new("", "reads back in another order.") : loss;
        }

        return null;
    }

    /// <summary>A collection may gain the comparer of the initial state.</summary>
    private void CompareComparers(object value, object copy, Type declared)
    {
        var facts = TypeFacts.Of(value.GetType());
        var ofCopy = TypeFacts.Of(copy.GetType());
        if (!facts.IsKeyed && !facts.HasComparer && !ofCopy.IsKeyed)
            return;
        var comparer = facts.ComparerOf(value);
        var isSame = CollectionComparers.AreSame(comparer, ofCopy.ComparerOf(copy));
        _isExact &= isSame && facts == ofCopy;
        // Rules can add items through these interfaces, so the copy should treat them as the value would.
        var takesItems = ofCopy.IsImmutable || declared.Name is "ICollection`1" or "ISet`1" or "IDictionary`2";
        if (
            (!isSame && comparer is not null)
            || !CollectionComparers.AreSame(facts.ValueComparerOf(value), ofCopy.ValueComparerOf(copy))
            || (takesItems && (facts.IsKeyed != ofCopy.IsKeyed || facts.IsSorted != ofCopy.IsSorted))
        )
            NoteReset("loses its comparer. Declare it with its own type, and give it the comparer in Initial.");
    }
}
