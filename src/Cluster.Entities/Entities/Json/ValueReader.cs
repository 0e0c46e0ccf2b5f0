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
    public object Read(byte[] json) => JsonRoundTrip.Read(json, _type, OptionsFor(json), _noun);

    private JsonSerializerOptions OptionsFor(byte[] json)
    {
        if (_withComparers is null)
            return _options;
        var plain = TryRewrite(json, _options);
        // Some attributes do not work with a converter, so the comparers are used only if they keep more.
        return !plain.SequenceEqual(json) && TryRewrite(json, _withComparers).Length > plain.Length
            ? _withComparers
            : _options;
    }

    /// <summary>
    /// Returns the JSON of what the options read, which shows whether items are missing. The value itself is not used,
    /// because writing it runs getters, which may fill its caches.
    /// </summary>
    private byte[] TryRewrite(byte[] json, JsonSerializerOptions options)
    {
        try
        {
            return JsonRoundTrip.Write(JsonRoundTrip.Read(json, _type, options, _noun), _type, _options, _noun);
        }
        catch (InvalidDataException)
        {
            return []; // If both attempts fail, Read repeats the plain one for its error.
        }
    }
}
