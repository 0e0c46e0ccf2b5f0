using System.Collections;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>An entry of a dictionary. In other collections, an item is its own key.</summary>
internal readonly record struct CollectionItem(object? Key, object? Value);

/// <summary>Lists the items of whatever the serializer writes as a collection.</summary>
internal static class CollectionItems
{
    public static List<CollectionItem> Of(object collection, JsonTypeInfo type)
    {
        var items = collection as IEnumerable ?? (IEnumerable)Call(collection, nameof(Memory<>.ToArray))!;
        if (type.Kind != JsonTypeInfoKind.Dictionary)
            return [.. items.Cast<object?>().Select(item => new CollectionItem(item, item))];
        return items is IDictionary known
            ?
            [
                .. known
                    .Keys.Cast<object>()
                    .Zip(known.Values.Cast<object?>(), (key, value) => new CollectionItem(key, value)),
            ]
            :
            [
                .. items
                    .Cast<object>()
                    .Select(pair => new CollectionItem(Call(pair, "get_Key"), Call(pair, "get_Value"))),
            ];
    }

    /// <summary>Brings the items of a set or a dictionary into a fixed order.</summary>
    public static List<CollectionItem> Sort(List<CollectionItem> items, JsonSerializerOptions options) =>
        [.. items.OrderBy(item => SortKeyOf(item.Key, options), StringComparer.Ordinal)];

    /// <summary>Returns whether a copy has the same items from the last to the first, as that of a stack has.</summary>
    public static bool IsReversed(object value, object copy, JsonTypeInfo type)
    {
        return !KeysOf(value).SequenceEqual(KeysOf(copy)) && KeysOf(value).Reverse().SequenceEqual(KeysOf(copy));

        IEnumerable<string?> KeysOf(object one) => Of(one, type).Select(item => SortKeyOf(item.Key, type.Options));
    }

    private static object? Call(object owner, string method) => owner.GetType().GetMethod(method)!.Invoke(owner, null);

    /// <summary>An item may hold a set itself, so the order within it only breaks ties.</summary>
    private static string? SortKeyOf(object? item, JsonSerializerOptions options)
    {
        if (item is null || !options.TryGetTypeInfo(item.GetType(), out var info))
            return item?.ToString();
        var json = JsonSerializer.SerializeToElement(item, info);
        return UnorderedJson.Sorted(json) + json.GetRawText();
    }
}
