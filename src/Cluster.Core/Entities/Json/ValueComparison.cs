using System.Collections;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>
/// Compares a value with the copy that its JSON gives, field by field. Comparing JSON with JSON could not reveal what
/// was never written. An instance serves one comparison.
/// </summary>
/// <param name="options">The application's serializer options.</param>
/// <param name="isState">
/// Whether the value is a state, whose comparers must survive. Of commands and events, rules only ever see the copy.
/// </param>
/// <param name="allowsConversions">
/// Whether to accept what the serializer changes by design: ignored members, and converted or untyped values.
/// </param>
internal sealed class ValueComparison(JsonSerializerOptions options, bool isState, bool allowsConversions)
{
    /// <summary>From this depth on, objects are remembered, so that a cycle of private references ends.</summary>
    private const int CycleDepth = 16;

    private const string NotStored =
        " reads back with another value. If JSON cannot hold its type or value, use another one or a JsonConverter. "
        + "Otherwise make it a public property with a setter or a constructor parameter, and a getter that returns "
        + "the value unchanged. Mark a cache with [JsonIgnore].";

    private const string Shared =
        " is also referred to by another member, but reads back as an object of its own. "
        + "Keep it in one place, and refer to it by an id.";

    private const string Reordered = " reads back with other items, or in another order.";

    /// <summary>The number of values that were accepted because JSON changes them by design.</summary>
    private int _conversions;
    private HashSet<object>? _visited;
    private Dictionary<object, object>? _copies;

    /// <summary>Whether the rules mutate the state, so that it matters which members share an object.</summary>
    public bool IsChangedInPlace { get; init; }

    /// <summary>
    /// Whether rules cannot tell a state from its copy. They can although no data is lost if, for example, two members
    /// refer to one object.
    /// </summary>
    public bool IsExact { get; private set; } = !allowsConversions;

    /// <summary>Returns whether a type has ignored members, or a converter of the application's.</summary>
    public static bool MayBeConverted(JsonTypeInfo type) =>
        IsOwn(type.Converter)
        || type.Properties.Any(property => property.CustomConverter is { } converter && IsOwn(converter))
        || TypeFacts.Of(type.Type).Fields.Any(member => FieldStorage.IsMarkedAsIgnored(member.Field, member.Name));

    /// <summary>Returns the path of the first member that differs, followed by the reason; null if none does.</summary>
    public string? FindDifference(object value, object copy)
    {
        try
        {
            return Compare(value, copy, isWritten: true, depth: 0);
        }
        catch (Exception cause) // Enumerators and Equals are the application's code.
        {
            return $" cannot be compared with its copy: {cause.GetBaseException().Message}";
        }
    }

    private static bool IsOwn(JsonConverter converter) =>
        converter.GetType().Assembly != typeof(JsonConverter).Assembly;

    private static bool AreEqual(object value, object copy) =>
        value switch
        {
            JsonElement json => json.ValueKind == ((JsonElement)copy).ValueKind
                && (json.ValueKind == JsonValueKind.Undefined || JsonEquality.AreEqual(json, (JsonElement)copy)),
            DateTimeOffset time => time.EqualsExact((DateTimeOffset)copy),
            _ => value.Equals(copy),
        };

    private static string TypeDifference(object value, object copy) =>
        $" is a {value.GetType().Name}, but reads back as a {copy.GetType().Name}. "
        + "Declare it with its own type, or put a named JsonDerivedType on its base type.";

    private static string ItemDifference(object? item, List<object?> copies) =>
        item is null || copies.Contains(item)
            ? Reordered
            : $" has a {item.GetType().Name} that does not read back. Use another type or a JsonConverter.";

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

    private static List<object?> ItemsOf(object collection) => [.. ((IEnumerable)collection).Cast<object?>()];

    private string? Compare(object? value, object? copy, bool isWritten, int depth)
    {
        if (ReferenceEquals(value, copy))
            return null;
        if (copy is JsonNode parsed && !IsReadable(parsed))
            return " has keys that are equal or differ only in case. Use a JsonElement for such JSON.";
        if (allowsConversions && isWritten && copy is JsonElement untyped && value is not (null or JsonElement))
            return CompareUntyped(value, untyped, depth);
        if (allowsConversions && isWritten && IsConverted(value, copy))
            return AcceptConversion();
        if (value is null || copy is null)
            return NotStored;
        if (value is JsonNode node)
        {
            IsExact = false; // The copy compares keys as the serializer does, and converts values differently.
            return JsonEquality.AreEqual(node, copy as JsonNode) ? null : NotStored;
        }

        var facts = TypeFacts.Of(value.GetType());
        if (facts.IsInlineArray)
            return " is an inline array, which JSON does not store. Use a list.";
        var isSameType = value.GetType() == copy.GetType();
        if (!isSameType && !(facts.IsCollection && copy is IEnumerable && !facts.HasOwnProperties))
            return TypeDifference(value, copy);
        if (isState && !facts.IsOpaque && depth > 0 && !IsFirstReference(value, copy))
        {
            if (IsChangedInPlace && facts.IsMutable)
                return Shared;
            IsExact = false;
        }

        IsExact &= !facts.HasHiddenState && (depth == 0 || !facts.HasIdentity);
        IsExact &= isSameType || value is ICollection; // In a replay, deferred queries would nest without a limit.
        if (facts is { IsOpaque: true, Internals: null })
            return AreEqual(value, copy) ? null : NotStored;
        if (depth >= CycleDepth && !(_visited ??= new(ReferenceEqualityComparer.Instance)).Add(copy))
            return null;
        if (facts.Internals is { } internals)
            return internals.All(read => Compare(read(value), read(copy), isWritten: false, depth + 1) is null)
                ? null
                : $" is a {value.GetType().Name}, whose content JSON does not store. Use a list or a plain value.";
        return (facts.IsCollection ? CompareItems(value, copy, facts, isWritten, depth) : null)
            ?? (isSameType ? CompareFields(value, copy, facts, isWritten, depth) : null);
    }

    private string? AcceptConversion()
    {
        _conversions++;
        return null;
    }

    private bool IsFirstReference(object value, object copy)
    {
        if (value is ValueType || (value is ICollection { Count: 0 } && !IsChangedInPlace))
            return true;
        _copies ??= new(ReferenceEqualityComparer.Instance);
        return _copies.TryAdd(value, copy) || ReferenceEquals(_copies[value], copy);
    }

    /// <summary>
    /// Also checks what depends on the declared type. Rules can add items through some interfaces, so the copy must
    /// treat them as the value would.
    /// </summary>
    private string? CompareAs(Type? declared, object? value, object? copy, bool isWritten, int depth)
    {
        if (value is JsonElement { ValueKind: JsonValueKind.Null } && copy is null && declared == typeof(JsonElement?))
            return " holds a JSON null, which reads back as no value. Keep that difference in a member of its own.";
        if (
            !isState
            || value is not IEnumerable
            || copy is null
            || declared?.Name is not ("ICollection`1" or "ISet`1" or "IDictionary`2")
        )
            return Compare(value, copy, isWritten, depth);
        var facts = TypeFacts.Of(value.GetType());
        var ofCopy = TypeFacts.Of(copy.GetType());
        return facts.IsKeyed == ofCopy.IsKeyed && facts.IsSorted == ofCopy.IsSorted
            ? Compare(value, copy, isWritten, depth)
            : TypeDifference(value, copy);
    }

    /// <summary>A collection may gain the comparer of the initial state, but must not lose one, or its order.</summary>
    private string? CompareComparers(object value, TypeFacts facts, object copy, TypeFacts ofCopy)
    {
        var comparer = facts.ComparerOf(value);
        var isSame = CollectionComparers.AreSame(comparer, ofCopy.ComparerOf(copy));
        IsExact &= isSame && facts == ofCopy;
        if (!isSame && comparer is not null)
            return " loses its comparer. Declare it with its own type and give it that comparer in the initial state, "
                + "or normalize the keys instead.";
        if (
            facts.ValueComparerOf(value) is { } ofValues
            && !CollectionComparers.AreSame(ofValues, ofCopy.ValueComparerOf(copy))
        )
            return " loses the comparer of its values. Compare them in your rules instead.";
        return facts.IsSorted && ofCopy is { IsSorted: false, IsImmutable: true } ? TypeDifference(value, copy) : null;
    }

    private string? CompareFields(object value, object copy, TypeFacts facts, bool isWritten, int depth)
    {
        foreach (var (field, name) in facts.Fields)
        {
            var (property, isIgnored) = allowsConversions
                ? FieldStorage.Of(value.GetType(), field, name, options)
                : default;
            if (isIgnored)
                continue;
            var conversions = _conversions;
            var difference = CompareField(field, isWritten && property?.Get is not null ? property : null);
            if (difference is null && _conversions > conversions && !Stores(property!, field, value, copy))
                difference = CompareField(field, written: null);
            if (difference is not null)
                return $".{name}{difference}";
        }

        return null;

        string? CompareField(FieldInfo field, JsonPropertyInfo? written) =>
            written?.CustomConverter is not null
                ? AcceptConversion()
                : CompareAs(
                    field.FieldType,
                    field.GetValue(value),
                    field.GetValue(copy),
                    written is not null,
                    depth + 1
                );
    }

    /// <summary>Returns whether a property hands a field to the serializer unchanged, and gets it back.</summary>
    private bool Stores(JsonPropertyInfo property, FieldInfo field, object owner, object copy)
    {
        var strict = new ValueComparison(options, isState: false, allowsConversions: false);
        var isChangedByGetter =
            PropertyFacts.HasOwnGetter(property)
            && strict.Compare(field.GetValue(owner), property.Get!(owner), isWritten: false, depth: 0) is not null;
        return !isChangedByGetter && JsonOrder.IsKept(property, owner, copy);
    }

    private string? CompareItems(object value, object copy, TypeFacts facts, bool isWritten, int depth)
    {
        if (value is ValueType && value.Equals(copy))
            return null; // A default ImmutableArray cannot be enumerated.
        var ofCopy = TypeFacts.Of(copy.GetType());
        if (
            isState
            && (facts.IsKeyed || facts.HasComparer || ofCopy.IsKeyed)
            && CompareComparers(value, facts, copy, ofCopy) is { } lost
        )
            return lost;

        var items = ItemsOf(value);
        var copies = ItemsOf(copy);
        if (items.Count != copies.Count)
            return NotStored;
        var itemType = copy.GetType().GetElementType() ?? copy.GetType().GenericTypeArguments.FirstOrDefault();
        var conversions = _conversions;
        var difference = InOrder(items, copies);
        if (difference is null && _conversions > conversions && !ofCopy.IsKeyed)
            return JsonOrder.IsKept(copy.GetType(), items, copies, options) ? null : Reordered;
        if (difference is null || !ofCopy.IsKeyed || difference.EndsWith(Shared, StringComparison.Ordinal))
            return difference;
        _visited?.Clear();
        _copies?.Clear();
        IsExact = false;
        return InOrder(JsonOrder.Sort(items, options), JsonOrder.Sort(copies, options));

        string? InOrder(List<object?> left, List<object?> right)
        {
            for (var i = 0; i < left.Count; i++)
            {
                if (CompareAs(itemType, left[i], right[i], isWritten, depth + 1) is { } found)
                    return found == NotStored ? ItemDifference(left[i], right) : $"[]{found}";
            }

            return null;
        }
    }

    /// <summary>Checks the value of an <c>object</c> as if it were declared with its own type.</summary>
    private string? CompareUntyped(object value, JsonElement json, int depth)
    {
        _conversions++;
        object? copy;
        try
        {
            copy = json.Deserialize(value.GetType(), options);
        }
        catch (Exception cause) when (cause is NotSupportedException or InvalidOperationException or JsonException)
        {
            return null; // Such a type can only be written, and nobody needs to read it.
        }

        return copy is JsonElement
            ? null
            : new ValueComparison(options, isState: false, allowsConversions).Compare(
                value,
                copy,
                isWritten: true,
                depth
            );
    }

    /// <summary>
    /// The serializer's own converters may change only an invalid text. If another value differs although the JSON is
    /// the same, a getter has hidden it, or the JSON is ambiguous.
    /// </summary>
    private bool IsConverted(object? value, object? copy)
    {
        var either = copy ?? value!;
        if (either is JsonElement or JsonNode or JsonDocument)
            return true;
        if (!options.TryGetTypeInfo(either.GetType(), out var info) || info.Kind != JsonTypeInfoKind.None)
            return false;
        return IsOwn(info.Converter)
            || (
                value is string or char
                && Encoding.UTF8.GetString(Encoding.UTF8.GetBytes($"{value}")) == copy?.ToString()
            );
    }
}
