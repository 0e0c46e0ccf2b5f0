using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>Helpers for reading frames with a <see cref="Utf8JsonReader"/>.</summary>
internal static class JsonReaderExtensions
{
    /// <summary>If the reader is on the property with this name, advances to its value and returns true.</summary>
    public static bool TryMoveToValue(this ref Utf8JsonReader json, ReadOnlySpan<byte> name) =>
        json.ValueTextEquals(name) && json.Read();
}
