using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>
/// Serializes the application's values and reads them back, so that an error appears before anything is stored.
/// </summary>
internal static class JsonRoundTrip
{
    /// <summary>Returns a value's JSON, and the copy that deserializing it gives.</summary>
    /// <exception cref="InvalidDataException">
    /// The value cannot be serialized, is too large, or does not survive a round trip.
    /// </exception>
    public static (byte[] Json, object ReadBack) WriteAndVerify(
        object value,
        Type type,
        JsonSerializerOptions options,
        int bytesMax,
        string noun
    )
    {
        var json = Write(value, type, options, noun);
        if (json.Length > bytesMax)
            throw new InvalidDataException(
                $"The {noun} {type.Name} has {json.Length} bytes of JSON; the limit is {bytesMax}."
            );
        var readBack = Read(json, type, options, noun);
        var again = Write(readBack, type, options, noun);
        var isUnchanged =
            json.AsSpan().SequenceEqual(again)
            || JsonElement.DeepEquals(JsonElement.Parse(json), JsonElement.Parse(again));
        if (isUnchanged)
            return (json, readBack);
        throw new InvalidDataException(
            $"The {noun} {type.Name} does not read back as it was written. "
                + "Give each property a setter or a constructor parameter."
        );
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

    private static byte[] Write(object value, Type type, JsonSerializerOptions options, string noun)
    {
        try
        {
            return JsonSerializer.SerializeToUtf8Bytes(value, type, options);
        }
        catch (Exception cause)
        {
            throw new InvalidDataException($"The {noun} {type.Name} cannot be serialized: {cause.Message}", cause);
        }
    }
}
