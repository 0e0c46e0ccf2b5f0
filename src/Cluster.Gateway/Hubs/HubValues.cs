using System.Buffers;
using System.Collections;
using System.Globalization;
using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

/// <summary>
/// Converts between the JSON of the client protocol and the plain values that every hub protocol can carry.
/// </summary>
internal static class HubValues
{
    /// <summary>
    /// Converts a hub method's argument to a JSON object. The argument may also be null, or a string that contains
    /// JSON.
    /// </summary>
    /// <exception cref="ApiProblem">The argument is not an object, or is nested too deeply.</exception>
    public static JsonDocument ParseFields(object? argument)
    {
        var json = argument switch
        {
            null or JsonElement { ValueKind: JsonValueKind.Null } => [.. "{}"u8],
            JsonElement { ValueKind: not JsonValueKind.String } element => Encoding.UTF8.GetBytes(element.GetRawText()),
            IDictionary map => ToJson(map),
            _ => Encoding.UTF8.GetBytes(argument.ToString() ?? ""), // A string, or an object of Json.NET.
        };
        try
        {
            var fields = JsonDocument.Parse(json, new JsonDocumentOptions { MaxDepth = ClientFrame.DepthMax });
            if (fields.RootElement.ValueKind == JsonValueKind.Object)
                return fields;
            fields.Dispose();
        }
        catch (JsonException)
        {
            if (ClientFrame.RejectIfTooDeep(json, id: 1) is not null)
                throw new ApiProblem(CustomData.TooDeep);
        }
        throw ApiProblem.Invalid("""The fields must be an object, such as { "room": "lobby" }.""");
    }

    /// <summary>Converts JSON to dictionaries, lists, strings, numbers and booleans.</summary>
    public static object? ToPlainValue(byte[] json)
    {
        using var document = JsonDocument.Parse(json);
        return ToPlainValue(document.RootElement);
    }

    private static object? ToPlainValue(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Object => ToDictionary(value),
            JsonValueKind.Array => value.EnumerateArray().Select(ToPlainValue).ToList(),
            JsonValueKind.String => value.GetString(),
            JsonValueKind.Number when value.TryGetInt64(out var whole) => whole,
            JsonValueKind.Number when value.TryGetDouble(out var number) && double.IsFinite(number) => number,
            // JSON cannot represent infinity, and the serialization error would close every recipient's connection.
            JsonValueKind.Number => value.GetRawText(),
            JsonValueKind.Null => null,
            _ => value.GetBoolean(),
        };

    private static Dictionary<string, object?> ToDictionary(JsonElement value)
    {
        var map = new Dictionary<string, object?>();
        foreach (var field in value.EnumerateObject())
            map[field.Name] = ToPlainValue(field.Value);
        return map;
    }

    private static byte[] ToJson(IDictionary map)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer))
            Write(json, map);
        return buffer.WrittenSpan.ToArray();
    }

    private static void Write(Utf8JsonWriter json, object? value)
    {
        if (json.CurrentDepth > ClientFrame.DepthMax)
            throw new ApiProblem(CustomData.TooDeep);
        switch (value)
        {
            case null:
                json.WriteNullValue();
                break;
            case string text:
                json.WriteStringValue(text);
                break;
            case bool flag:
                json.WriteBooleanValue(flag);
                break;
            case DateTime time:
                json.WriteStringValue(time);
                break;
            case byte[] bytes:
                json.WriteBase64StringValue(bytes);
                break;
            case IDictionary map:
                json.WriteStartObject();
                foreach (DictionaryEntry field in map)
                {
                    json.WritePropertyName(Convert.ToString(field.Key, CultureInfo.InvariantCulture)!);
                    Write(json, field.Value);
                }
                json.WriteEndObject();
                break;
            case IEnumerable list:
                json.WriteStartArray();
                foreach (var element in list)
                    Write(json, element);
                json.WriteEndArray();
                break;
            case IConvertible number when double.IsFinite(number.ToDouble(CultureInfo.InvariantCulture)):
                json.WriteRawValue(number.ToString(CultureInfo.InvariantCulture));
                break;
            default:
                throw ApiProblem.Invalid("The fields have a value that JSON cannot express.");
        }
    }
}
