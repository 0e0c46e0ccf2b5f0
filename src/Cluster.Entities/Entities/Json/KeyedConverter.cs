using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>
/// Converters that read a set or a dictionary with the default comparer if that keeps all its items, and otherwise with
/// the first of the given comparers that does.
/// </summary>
internal static class KeyedConverter
{
    /// <summary>Returns null for other types, and for those with a converter of the application's.</summary>
    public static JsonConverter? For(JsonTypeInfo plain, object[] comparers)
    {
        if (!TypeFacts.IsInSystem(plain.Type) || !TypeFacts.Of(plain.Type).IsKeyed || plain.ElementType is not { } item)
            return null;
        var converter = plain.KeyType is { } key
            ? typeof(OfDictionary<,,>).MakeGenericType(plain.Type, key, item)
            : typeof(OfSet<,>).MakeGenericType(plain.Type, item);
        return (JsonConverter?)Activator.CreateInstance(converter, plain, comparers);
    }

    private abstract class Of<TCollection, TItem>(JsonTypeInfo plain, object[] comparers) : JsonConverter<TCollection>
    {
        public override TCollection Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            if (reader.TokenType != (plain.KeyType is null ? JsonTokenType.StartArray : JsonTokenType.StartObject))
                throw new JsonException();
            List<TItem> items = [];
            while (reader.Read() && reader.TokenType is not (JsonTokenType.EndArray or JsonTokenType.EndObject))
                items.Add(ReadItem(ref reader, options));
            return (TCollection)(
                TryFill(Empty(), items)
                ?? comparers
                    .Select(comparer => TryFill(CollectionComparers.WithComparer(Empty(), comparer), items))
                    .FirstOrDefault(filled => filled is not null)
                ?? throw new JsonException()
            );
        }

        public override void Write(Utf8JsonWriter writer, TCollection value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize(writer, value, plain);

        protected abstract TItem ReadItem(ref Utf8JsonReader reader, JsonSerializerOptions options);

        /// <summary>Returns null if the collection is not an immutable one.</summary>
        protected abstract object? FillImmutable(object empty, List<TItem> items);

        private object Empty() => JsonSerializer.Deserialize(plain.KeyType is null ? "[]"u8 : "{}"u8, plain)!;

        private object? TryFill(object empty, List<TItem> items)
        {
            try
            {
                var filled = FillImmutable(empty, items);
                if (filled is null)
                    items.ForEach(((ICollection<TItem>)(filled = empty)).Add);
                return ((ICollection<TItem>)filled).Count == items.Count ? filled : null;
            }
            catch (Exception cause) when (cause is ArgumentException or InvalidOperationException)
            {
                return null; // This comparer cannot order the items, or takes two keys for the same.
            }
        }
    }

    private sealed class OfSet<TSet, TItem>(JsonTypeInfo plain, object[] comparers) : Of<TSet, TItem>(plain, comparers)
    {
        protected override TItem ReadItem(ref Utf8JsonReader reader, JsonSerializerOptions options) =>
            JsonSerializer.Deserialize<TItem>(ref reader, options)!;

        protected override object? FillImmutable(object empty, List<TItem> items) =>
            (empty as IImmutableSet<TItem>)?.Union(items);
    }

    private sealed class OfDictionary<TDictionary, TKey, TValue>(JsonTypeInfo plain, object[] comparers)
        : Of<TDictionary, KeyValuePair<TKey, TValue>>(plain, comparers)
    {
        protected override KeyValuePair<TKey, TValue> ReadItem(ref Utf8JsonReader reader, JsonSerializerOptions options)
        {
            var ofKeys = (JsonConverter<TKey>)options.GetConverter(typeof(TKey));
            var key = ofKeys.ReadAsPropertyName(ref reader, typeof(TKey), options);
            reader.Read();
            return new(key, JsonSerializer.Deserialize<TValue>(ref reader, options)!);
        }

        protected override object? FillImmutable(object empty, List<KeyValuePair<TKey, TValue>> items) =>
            (empty as IImmutableDictionary<TKey, TValue>)?.AddRange(items);
    }
}
