using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorCluster.Entities;

/// <summary>The stored JSON of effects and outcomes.</summary>
[JsonSerializable(typeof(EffectBody))]
[JsonSerializable(typeof(StoredOutcome))]
internal sealed partial class EffectJson : JsonSerializerContext
{
    /// <summary>Begins each name of the format, so that an erasure's search does not take it for a user's id.</summary>
    public const string Prefix = "$";

    public static EffectJson Stored { get; } =
        new(
            new JsonSerializerOptions
            {
                PropertyNamingPolicy = new PrefixedNames(),
                DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
                MaxDepth = JsonRow.ReadOptions.MaxDepth,
                Converters = { new NamedJsonConverter() },
            }
        );

    private sealed class PrefixedNames : JsonNamingPolicy
    {
        public override string ConvertName(string name) => Prefix + CamelCase.ConvertName(name);
    }

    /// <summary>Stores a command or an event with the same members as a row of the journal.</summary>
    private sealed class NamedJsonConverter : JsonConverter<NamedJson>
    {
        public override NamedJson Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            using var document = JsonDocument.ParseValue(ref reader);
            return JsonRow.ReadContent(document.RootElement, Prefix);
        }

        public override void Write(Utf8JsonWriter writer, NamedJson value, JsonSerializerOptions options)
        {
            writer.WriteStartObject();
            writer.WriteString(Prefix + "name", Prefix + value.Name);
            JsonRow.WriteData(writer, value, Prefix);
            writer.WriteEndObject();
        }
    }
}
