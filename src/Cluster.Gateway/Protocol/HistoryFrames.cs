using System.Text.Json;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>Writes the JSON fields of a page of room history, for all transports.</summary>
internal static class HistoryFrames
{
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
