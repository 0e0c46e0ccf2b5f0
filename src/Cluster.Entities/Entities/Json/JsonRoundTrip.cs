using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>
/// Serializes the application's values and reads them back, so that an error appears before anything is stored.
/// </summary>
internal static class JsonRoundTrip
{
    /// <summary>Returns the sentence for a value that would lose data.</summary>
    public static string Describe(Difference loss, Type type, string noun) =>
        $"The {noun} {type.Name} does not read back as it was written: {type.Name}{loss}";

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
                cause is InvalidOperationException && cause.Source == typeof(JsonElement).Namespace
                    ? " If a JsonElement has no value, declare it as nullable."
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
