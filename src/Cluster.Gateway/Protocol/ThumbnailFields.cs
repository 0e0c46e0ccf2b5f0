using System.Collections.Frozen;
using System.Text.Json;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

/// <summary>Reads the field <c>thumbnails</c> of a message.</summary>
internal static class ThumbnailFields
{
    private const int PixelsMax = 100_000;

    /// <summary>
    /// Returns the thumbnails by the ids of their files. A malformed one is left out, because its file must arrive all
    /// the same.
    /// </summary>
    public static IReadOnlyDictionary<string, Thumbnail> Parse(JsonElement root)
    {
        if (!root.TryGetProperty("thumbnails", out var list) || list.ValueKind != JsonValueKind.Array)
            return FrozenDictionary<string, Thumbnail>.Empty;
        Dictionary<string, Thumbnail> found = [];
        foreach (var entry in list.EnumerateArray().Take(RoomFile.PerMessageMax))
        {
            if (
                entry.ValueKind == JsonValueKind.Object
                && IdOf(entry, "file") is { } file
                && IdOf(entry, "id") is { } id
                && ClientFrame.NumberOf(entry, "width", 0) is > 0 and <= PixelsMax and var width
                && ClientFrame.NumberOf(entry, "height", 0) is > 0 and <= PixelsMax and var height
            )
                found[file] = new(id, (int)width, (int)height);
        }

        return found;
    }

    private static string? IdOf(JsonElement entry, string name) =>
        entry.TryGetProperty(name, out var value)
        && value.ValueKind == JsonValueKind.String
        && value.GetString() is { } id
        && RoomFile.IsId(id)
            ? id
            : null;
}
