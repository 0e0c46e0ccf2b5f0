using System.Text.Json;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>Writes the JSON fields of a page of room history, for all transports.</summary>
internal static class HistoryFrames
{
    /// <summary>
    /// Writes the page's <c>items</c>, and the room's newest sequence number as <c>head</c>. The field <c>begins</c> is
    /// written only if the page has a value for <see cref="HistorySlice.Begins"/>, and tells the client that no earlier
    /// items are available.
    /// </summary>
    public static void Write(Utf8JsonWriter json, HistorySlice page)
    {
        json.WriteStartArray("items");
        foreach (var item in page.Items)
            json.WriteRawValue(ServerFrames.Item(item), skipInputValidation: true);
        json.WriteEndArray();
        if (page.Begins > 0)
            json.WriteNumber("begins", page.Begins);
        json.WriteNumber("head", page.Head);
    }
}
