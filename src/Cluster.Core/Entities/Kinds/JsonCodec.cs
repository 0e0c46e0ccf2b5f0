using System.Collections.Frozen;
using System.Text.Json;
using ActorCluster.Common;

namespace ActorCluster.Entities;

/// <summary>A command or an event, under its stable name.</summary>
internal readonly record struct NamedJson(string Name, byte[] Json);

/// <summary>
/// Writes and reads the types that derive from one base type. It never creates a type that the base type does not list.
/// </summary>
internal sealed class JsonCodec<T>
    where T : class
{
    private readonly JsonSerializerOptions _options;
    private readonly string _noun;
    private readonly FrozenDictionary<string, Type> _types;
    private readonly FrozenDictionary<Type, string> _names;

    /// <param name="options">The application's serializer options.</param>
    /// <param name="noun">
    /// "command" or "event", for error messages. It is also the stored name if <typeparamref name="T"/> is sealed.
    /// </param>
    /// <exception cref="InvalidOperationException">The types have no stable names.</exception>
    public JsonCodec(JsonSerializerOptions options, string noun)
    {
        _options = options;
        _noun = noun;
        var listed = options.GetTypeInfo(typeof(T)).PolymorphismOptions?.DerivedTypes ?? [];
        var hasStableNames =
            listed.Count == 0
                ? typeof(T).IsSealed
                : listed.All(type => type.TypeDiscriminator is string name && PlainName.IsValid(name));
        if (!hasStableNames)
        {
            throw new InvalidOperationException(
                $"Each {noun} needs a name that never changes. Put [JsonDerivedType(typeof(...), \"name\")] on "
                    + $"{typeof(T).Name} for each; {PlainName.FixHint}."
            );
        }

        _types =
            listed.Count == 0
                ? FrozenDictionary.Create(StringComparer.Ordinal, KeyValuePair.Create(noun, typeof(T)))
                : listed.ToFrozenDictionary(
                    type => (string)type.TypeDiscriminator!,
                    type => type.DerivedType,
                    StringComparer.Ordinal
                );
        _names = _types.ToFrozenDictionary(named => named.Value, named => named.Key);
    }

    /// <summary>Serializes a value, and also returns the copy that deserializing it gives.</summary>
    /// <exception cref="InvalidDataException">
    /// The value has no name, is too large, or does not survive a round trip.
    /// </exception>
    public (NamedJson Written, T ReadBack) Write(T value)
    {
        if (!_names.TryGetValue(value.GetType(), out var name))
            throw new InvalidDataException(
                $"The {_noun} {value.GetType().Name} has no name. Add a JsonDerivedType to {typeof(T).Name}."
            );
        var (json, readBack) = JsonRoundTrip.WriteAndVerify(
            value,
            value.GetType(),
            _options,
            EntityLimits.CommandOrEventBytesMax,
            _noun
        );
        return (new NamedJson(name, json), (T)readBack);
    }

    /// <summary>
    /// Returns whether two values have the same type and JSON. <c>Equals</c> would compare classes and lists by
    /// reference.
    /// </summary>
    public bool AreSame(T one, T other) =>
        one.GetType() == other.GetType()
        && JsonSerializer.Serialize(one, one.GetType(), _options)
            == JsonSerializer.Serialize(other, other.GetType(), _options);

    /// <summary>Deserializes a value. Returns null if no type has that name.</summary>
    /// <exception cref="InvalidDataException">The JSON does not fit the type.</exception>
    public T? Read(NamedJson named) =>
        _types.TryGetValue(named.Name, out var type) ? (T)JsonRoundTrip.Read(named.Json, type, _options, _noun) : null;
}
