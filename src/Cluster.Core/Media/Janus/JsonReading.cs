using System.Text.Json;

namespace ActorCluster.Media.Janus;

/// <summary>Reads members that may be missing or of another type than expected.</summary>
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
                return null;
            } // Halves of characters show only now.
        }

        public long Number(string name) =>
            element.Member(name) is { ValueKind: JsonValueKind.Number } number && number.TryGetInt64(out var value)
                ? value
                : 0;

        public IEnumerable<JsonElement> Items(string name) =>
            element.Member(name) is { ValueKind: JsonValueKind.Array } array ? array.EnumerateArray() : [];
    }
}
