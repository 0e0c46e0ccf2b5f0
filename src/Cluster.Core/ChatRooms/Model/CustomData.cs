using System.Text;
using System.Text.Json;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Validates and converts the application's own type and JSON value on a message or a room. A value is kept as compact
/// JSON text; the empty text means none.
/// </summary>
internal static class CustomData
{
    /// <summary>The maximum size of a value's compact JSON, in UTF-8.</summary>
    public const int BytesMax = 8 * 1024;

    /// <summary>The maximum nesting depth of a value.</summary>
    public const int DepthMax = 16;

    /// <summary>The maximum length of a type, in UTF-16 code units.</summary>
    public const int TypeCharactersMax = 64;

    public static Rejection TooDeep { get; } =
        new("DataTooDeep", $"data is nested more than {DepthMax} levels deep; flatten it.") { Parameter = "data" };

    /// <summary>Returns a value's JSON as it was written, without white space between its tokens.</summary>
    public static string TextOf(JsonElement? value)
    {
        if (value is not { ValueKind: not (JsonValueKind.Undefined or JsonValueKind.Null) } given)
            return "";
        var raw = given.GetRawText();
        var compact = new StringBuilder(raw.Length);
        var isInString = false;
        for (var i = 0; i < raw.Length; i++)
        {
            if (isInString || !char.IsWhiteSpace(raw[i]))
                compact.Append(raw[i]);
            if (raw[i] == '"')
                isInString = !isInString;
            else if (isInString && raw[i] == '\\')
                compact.Append(raw[++i]);
        }
        return compact.ToString();
    }

    public static JsonElement? ValueOf(string data) => data.Length == 0 ? null : JsonElement.Parse(data);

    /// <summary>Writes the fields <c>type</c> and <c>data</c>, each unless it is empty.</summary>
    public static void Write(Utf8JsonWriter json, string type, string data)
    {
        if (type.Length > 0)
            json.WriteString("type"u8, type);
        if (data.Length == 0)
            return;
        json.WritePropertyName("data"u8);
        json.WriteRawValue(data, skipInputValidation: true);
    }

    public static Rejection? Validate(string type, string data)
    {
        ArgumentNullException.ThrowIfNull(type);
        if (type.Length > TypeCharactersMax)
            return Rejection.Invalid("type", $"type must not be longer than {TypeCharactersMax} UTF-16 code units.");
        return (type.Length == 0 ? null : Rejection.ValidateLine(type, "type"))
            ?? (data.Length == 0 ? null : ValidateValue(data));
    }

    private static Rejection? ValidateValue(string data)
    {
        var bytes = Encoding.UTF8.GetBytes(data);
        if (bytes.Length > BytesMax)
            return new(
                "DataTooLarge",
                $"data has {bytes.Length} bytes, but the limit is {BytesMax}; send a reference instead."
            )
            {
                Parameter = "data",
            };
        try
        {
            var reader = new Utf8JsonReader(bytes, new JsonReaderOptions { MaxDepth = DepthMax + 1 });
            while (reader.Read())
            {
                var opensLevel = reader.TokenType is JsonTokenType.StartArray or JsonTokenType.StartObject;
                if (opensLevel && reader.CurrentDepth >= DepthMax)
                    return TooDeep;
                if (reader.ValueIsEscaped)
                    reader.GetString(); // Throws for an unpaired surrogate, as it would for every later reader.
            }
            return null;
        }
        catch (Exception cause) when (cause is JsonException or InvalidOperationException)
        {
            return Rejection.Invalid(
                "data",
                "data has a comment, a trailing comma or half a surrogate pair; send strict JSON."
            );
        }
    }
}
