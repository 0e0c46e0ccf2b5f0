using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>
/// Deserializes values of one type with all their items. The serializer fills sets and dictionaries with the default
/// comparer, which may merge items, as a culture's order does, or be unable to order them. Thread-safe.
/// </summary>
internal sealed class ValueReader
{
    private readonly Type _type;
    private readonly JsonSerializerOptions _options;
    private readonly string _noun;

    /// <summary>The options for a second attempt; null if the type needs none.</summary>
    private readonly JsonSerializerOptions? _withComparers;

    public ValueReader(Type type, JsonSerializerOptions options, string noun, IReadOnlyList<object> comparers)
    {
        _type = type;
        _options = options;
        _noun = noun;
        // In a hash table, no StringComparer tells more texts apart than the default does.
        var mayBeFiner = comparers.Any(comparer => comparer is not StringComparer);
        foreach (var part in JsonShape.TypesIn(options.GetTypeInfo(type)))
        {
            if (
                (mayBeFiner || TypeFacts.Of(part.Type).IsSorted)
                && KeyedConverter.For(part, [.. comparers, StringComparer.Ordinal]) is { } converter
            )
                (_withComparers ??= new(options)).Converters.Add(converter);
        }
    }

    /// <inheritdoc cref="JsonRoundTrip.Read" path="/exception" />
    public object Read(byte[] json)
    {
        if (_withComparers is null)
            return Read(json, _options);
        var plain = TryRead(json, _options);
        if (plain.Bytes == json.Length)
            return plain.Value!;
        // Some attributes do not work with a converter, so this result counts only if it holds more.
        var second = TryRead(json, _withComparers);
        return (second.Bytes > plain.Bytes ? second : plain).Value ?? Read(json, _options);
    }

    private object Read(byte[] json, JsonSerializerOptions options) => JsonRoundTrip.Read(json, _type, options, _noun);

    /// <summary>Also returns the size of the value's own JSON, which shows whether items are missing.</summary>
    private (object? Value, int Bytes) TryRead(byte[] json, JsonSerializerOptions options)
    {
        try
        {
            var value = Read(json, options);
            return (value, JsonRoundTrip.Write(value, _type, _options, _noun).Length);
        }
        catch (InvalidDataException)
        {
            return (null, -1); // If both attempts fail, the caller repeats the plain one for its error.
        }
    }
}
