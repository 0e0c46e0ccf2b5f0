using System.Text.Json;

namespace ActorCluster.Media.Janus;

/// <summary>
/// Reads JSON members leniently. A member that is missing or has another type yields the default value.
/// </summary>
internal static class JsonReading
{
    extension(JsonElement element)
    {
        public JsonElement Member(string name) =>
            element.ValueKind == JsonValueKind.Object && element.TryGetProperty(name, out var member)
                ? member
                : default;

        public string? Text(string name)
        {
            if (element.Member(name) is not { ValueKind: JsonValueKind.String } text)
                return null;
            try
            {
                return text.GetString();
            }
            catch (InvalidOperationException)
            {
                // An unpaired surrogate is detected only when the string is read.
                return null;
            }
        }

        public long Number(string name) =>
            element.Member(name) is { ValueKind: JsonValueKind.Number } number && number.TryGetInt64(out var value)
                ? value
                : 0;

        public IEnumerable<JsonElement> Items(string name) =>
            element.Member(name) is { ValueKind: JsonValueKind.Array } array ? array.EnumerateArray() : [];
    }
}
