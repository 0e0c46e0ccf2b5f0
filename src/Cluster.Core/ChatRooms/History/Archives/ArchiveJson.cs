using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>The names and the JSON of the archive format.</summary>
internal static class ArchiveJson
{
    public const string FileName = "history.jsonl";
    public const int Version = 1;

    // The kinds of the lines that are not entries.
    public const string Start = "archive";
    public const string Room = "room";
    public const string User = "user";
    public const string End = "end";

    public static JsonSerializerOptions Options { get; } =
        new()
        {
            TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
            PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
            NumberHandling = JsonNumberHandling.AllowReadingFromString,
            Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
            Converters =
            {
                new JsonStringEnumConverter(JsonNamingPolicy.CamelCase, allowIntegerValues: false),
                new UtcConverter(),
            },
        };

    /// <summary>A time without an offset is UTC, so that the result does not depend on the machine.</summary>
    private sealed class UtcConverter : JsonConverter<DateTimeOffset>
    {
        /// <remarks>The year must come first, because 02/03/2026 is two different days.</remarks>
        public override DateTimeOffset Read(ref Utf8JsonReader reader, Type type, JsonSerializerOptions options) =>
            reader.TokenType == JsonTokenType.String
            && reader.GetString() is [>= '1' and <= '9', _, _, _, '-' or '/', ..] text
            && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
                ? time
                : throw new JsonException();

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
            writer.WriteStringValue(
                value.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.fffZ", CultureInfo.InvariantCulture)
            );
    }
}

/// <summary>Keeps custom data as the text that <see cref="CustomData"/> stores.</summary>
internal sealed class RawJsonConverter : JsonConverter<string>
{
    public override string Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        CustomData.TextOf(JsonElement.ParseValue(ref reader));

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
        writer.WriteRawValue(value, skipInputValidation: true);
}
