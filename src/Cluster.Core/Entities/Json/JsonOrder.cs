using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>
/// Orders values by their JSON, and checks the order of converted ones. Those can be compared only by their JSON, and
/// <see cref="UnorderedJson"/> does not show that they have changed places.
/// </summary>
internal static class JsonOrder
{
    /// <summary>Returns whether each item of a collection has its copy at the same index.</summary>
    public static bool IsKept(Type collection, List<object?> items, List<object?> copies, JsonSerializerOptions options)
    {
        var sequence = Array.Find(collection.GetInterfaces(), face => face.Name == typeof(IEnumerable<>).Name);
        if (
            items.Count < 2
            || !options.TryGetTypeInfo(sequence?.GenericTypeArguments[0] ?? typeof(object), out var type)
        )
            return true;
        var read = copies.ConvertAll(copy => JsonSerializer.SerializeToElement(copy, type));
        var texts = read.Select(copy => copy.GetRawText()).ToHashSet(StringComparer.Ordinal);
        return items
            .Select(item => JsonSerializer.SerializeToElement(item, type))
            .Zip(read, IsInPlace)
            .All(isSo => isSo);

        bool IsInPlace(JsonElement item, JsonElement copy) =>
            JsonEquality.AreEqual(item, copy)
            || (!texts.Contains(item.GetRawText()) && UnorderedJson.AreSame(item, copy));
    }

    /// <summary>Returns whether a property is always restored, or else has the same JSON in the copy.</summary>
    public static bool IsKept(JsonPropertyInfo property, object owner, object copy)
    {
        var type = property.Options.GetTypeInfo(owner.GetType());
        return (property.ShouldSerialize is null && PropertyFacts.IsRead(type, property))
            || (
                JsonSerializer.SerializeToElement(owner, type).TryGetProperty(property.Name, out var written)
                && JsonSerializer.SerializeToElement(copy, type).TryGetProperty(property.Name, out var read)
                && JsonEquality.AreEqual(written, read)
            );
    }

    /// <summary>Brings the items of a set, or the pairs of a dictionary by their keys, into a fixed order.</summary>
    public static List<object?> Sort(List<object?> items, JsonSerializerOptions options) =>
        [.. items.OrderBy(item => SortKeyOf(item, options), StringComparer.Ordinal)];

    /// <summary>An item may hold a set itself, so the order within it only breaks ties.</summary>
    private static string? SortKeyOf(object? item, JsonSerializerOptions options)
    {
        if (item is null or string)
            return (string?)item;
        var type = item.GetType();
        if (type.Name == typeof(KeyValuePair<,>).Name)
            return SortKeyOf(type.GetProperty("Key")!.GetValue(item), options);
        if (!options.TryGetTypeInfo(type, out var info))
            return item.ToString();
        var json = JsonSerializer.SerializeToElement(item, info);
        return UnorderedJson.Sorted(json) + json.GetRawText();
    }
}
