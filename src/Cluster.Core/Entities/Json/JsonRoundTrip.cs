using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>
/// Serializes the application's values and reads them back, so that an error appears before anything is stored.
/// </summary>
internal static class JsonRoundTrip
{
    /// <summary>The noun for states. The others are "command" and "event".</summary>
    public const string State = "state";

    /// <summary>Returns the JSON of a command or an event, and the copy that deserializing it gives.</summary>
    /// <exception cref="InvalidDataException">
    /// The value cannot be serialized, is too large, or does not survive a round trip.
    /// </exception>
    public static (byte[] Json, object ReadBack) WriteAndVerify(
        object value,
        JsonSerializerOptions options,
        string noun,
        ValueReader reader
    )
    {
        var type = value.GetType();
        var json = Write(value, type, options, noun, EntityLimits.CommandOrEventBytesMax);
        var readBack = reader.Read(json);
        return Compare(value, readBack, type, options, noun).Loss is { } loss
            ? throw new InvalidDataException(loss)
            : (json, readBack);
    }

    /// <summary>
    /// Compares a value with its deserialized copy. <c>Loss</c> is a message that names the member which has lost data,
    /// or null. <c>IsExact</c> is <see cref="ValueComparison.IsExact"/>.
    /// </summary>
    public static (string? Loss, bool IsExact) Compare(
        object value,
        object copy,
        Type type,
        JsonSerializerOptions options,
        string noun,
        bool isChangedInPlace = false
    )
    {
        var strict = Comparison(allowsConversions: false);
        if (strict.FindDifference(value, copy) is null)
            return (null, strict.IsExact);
        // Writing the copy also fills the caches that writing the value has filled.
        var hasSameJson = UnorderedJson.AreSame(JsonOf(value), JsonOf(copy));
        if (Comparison(allowsConversions: hasSameJson).FindDifference(value, copy) is not { } difference)
            return (null, false);
        if (!UnorderedJson.AreSame(JsonOf(value), JsonOf(value)))
            difference += " A getter also gives another value each time, as by a clock. Mark it with [JsonIgnore].";
        return ($"The {noun} {type.Name} does not read back as it was written: {type.Name}{difference}", false);

        byte[] JsonOf(object one) => Write(one, type, options, noun);

        ValueComparison Comparison(bool allowsConversions) =>
            new(options, noun == State, allowsConversions) { IsChangedInPlace = isChangedInPlace };
    }

    /// <exception cref="InvalidDataException">The JSON does not fit the type.</exception>
    public static object Read(byte[] json, Type type, JsonSerializerOptions options, string noun)
    {
        try
        {
            return JsonSerializer.Deserialize(json, type, options) ?? throw new JsonException("It is null.");
        }
        catch (Exception cause) // Constructors and converters are the application's code.
        {
            throw new InvalidDataException($"The {noun} {type.Name} cannot be deserialized: {cause.Message}", cause);
        }
    }

    /// <exception cref="InvalidDataException">The value cannot be serialized, or is too large.</exception>
    public static byte[] Write(
        object value,
        Type type,
        JsonSerializerOptions options,
        string noun,
        int bytesMax = int.MaxValue
    )
    {
        byte[] json;
        try
        {
            json = JsonSerializer.SerializeToUtf8Bytes(value, type, options);
        }
        catch (Exception cause)
        {
            var hint =
                cause.Message == new InvalidOperationException().Message
                    ? " A JsonElement without a value causes that; declare it as nullable."
                    : "";
            throw new InvalidDataException(
                $"The {noun} {type.Name} cannot be serialized: {cause.Message}{hint}",
                cause
            );
        }

        return json.Length <= bytesMax
            ? json
            : throw new InvalidDataException(
                $"The {noun} {type.Name} has {json.Length} bytes of JSON; the limit is {bytesMax}."
            );
    }
}
