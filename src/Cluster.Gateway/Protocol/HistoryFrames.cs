using System.Text.Json;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>The fields of a page of history, for all transports.</summary>
internal static class HistoryFrames
{
    public static void Write(Utf8JsonWriter w, HistorySlice page)
    {
        w.WriteStartArray("items");
        foreach (var item in page.Items)
            w.WriteRawValue(ServerFrames.Item(item), skipInputValidation: true);
        w.WriteEndArray();
        if (page.Begins > 0)
            w.WriteNumber("begins", page.Begins);
        w.WriteNumber("head", page.Head);
    }
}
