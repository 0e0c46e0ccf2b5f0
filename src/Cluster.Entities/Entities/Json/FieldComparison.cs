using System.Collections;
using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>Compares two objects by all their fields, whatever JSON does with them.</summary>
internal sealed class FieldComparison
{
    /// <summary>Longer chains of references count as different.</summary>
    private const int DepthMax = 200;

    private HashSet<object>? _visited;

    /// <summary>Returns the path of the first field that differs; null if none does.</summary>
    public static string? FindDifference(object? one, object? other) => new FieldComparison().Compare(one, other, 0);

    private string? Compare(object? one, object? other, int depth)
    {
        if (ReferenceEquals(one, other))
            return null;
        if (one is null || other is null || depth > DepthMax)
            return "";
        var facts = TypeFacts.Of(one.GetType());
        var isSameType = one.GetType() == other.GetType();
        if (!isSameType && !(facts.IsCollection && other is IEnumerable && facts.Fields.Length == 0))
            return "";
        if (one is JsonElement { ValueKind: not JsonValueKind.Undefined } json)
            return ((JsonElement)other).ValueKind == json.ValueKind && JsonEquality.AreEqual(json, (JsonElement)other)
                ? null
                : "";
        if (facts.IsComparedWhole(one, other))
            return null;
        if (facts is { IsOpaque: true, HasValueEquality: true })
            return "";
        if (one is not ValueType && !(_visited ??= new(ReferenceEqualityComparer.Instance)).Add(one))
            return null;
        if (facts.IsCollection && !HasSameItems(one, other, depth))
            return "[]";
        foreach (var (field, name) in isSameType ? facts.AllFields : [])
        {
            if (Compare(field.GetValue(one), field.GetValue(other), depth + 1) is { } below)
                return $".{name}{below}";
        }

        return null;
    }

    private bool HasSameItems(object one, object other, int depth)
    {
        if (one is ValueType && one.Equals(other))
            return true; // A default ImmutableArray cannot be enumerated.
        var items = ((IEnumerable)one).Cast<object?>().Take(EntityLimits.StateBytesMax).ToList();
        var others = ((IEnumerable)other).Cast<object?>().Take(EntityLimits.StateBytesMax).ToList();
        return items.Count == others.Count
            && items
                .Zip(others, (item, counterpart) => Compare(item, counterpart, depth + 1))
                .All(path => path is null);
    }
}
