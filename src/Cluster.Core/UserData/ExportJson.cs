using System.IO.Compression;
using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.UserData;

/// <summary>How a user's export names rooms, files and events (docs/user-data.md).</summary>
internal static class ExportJson
{
    /// <summary>The endings of the empty entries of files whose content is gone or damaged, or cannot be read now.</summary>
    public const string Lost = ".lost",
        Unreadable = ".unreadable";

    /// <summary>What ext4 and most other file systems take.</summary>
    private const int NameBytesMax = 255;

    private const int ExtensionBytesMax = 32;

    /// <summary>Where a file lies in the export. The name must be legal on every system.</summary>
    /// <param name="file">The file.</param>
    /// <param name="ending">Appended to its name.</param>
    public static string PathOf(RoomFile file, string ending = "") =>
        $"files/{file.Id}/{Shortened(string.Concat(file.Name.Select(c => "<>:\"|?*".Contains(c) ? '_' : c)) + ending)}";

    /// <summary>No upload is empty, so this tells a missing file from one that has such an ending by itself.</summary>
    public static bool IsMissing(ZipArchiveEntry entry) =>
        entry.Length == 0 && Path.GetExtension(entry.Name) is Lost or Unreadable;

    public static void WriteRoom(Utf8JsonWriter json, string room, string user)
    {
        var kind = RoomKey.KindOf(room);
        var field = kind == RoomKind.Public ? "room" : EnumNames.Of(kind);
        json.WriteString(field, kind == RoomKind.Direct ? RoomKey.OtherOf(room, user) : RoomKey.NameOf(room));
    }

    /// <summary>Unlike in an item, an act has a capital letter, a reply is also in <c>of</c>, and <c>files</c> lists paths.</summary>
    public static void WriteEvent(
        Utf8JsonWriter json,
        string room,
        RoomItem item,
        IReadOnlyDictionary<string, string>? endings = null
    )
    {
        var facts = item.Event.Describe();
        json.WriteStartObject();
        WriteRoom(json, room, item.Event.User);
        json.WriteNumber("seq", item.Seq);
        json.WriteString("at", DateTimeOffset.FromUnixTimeMilliseconds(item.AtUnixMs));
        json.WriteString("kind", item.Event.Kind);
        if (facts.Act is { } act)
            json.WriteString("act", act.ToString());
        (facts with { Act = null, Of = facts.Reply > 0 ? facts.Reply : facts.Of, Files = [] }).Write(json);
        if (facts.Files.Count > 0)
        {
            json.WriteStartArray("files");
            foreach (var file in facts.Files)
                json.WriteStringValue(PathOf(file, endings?.GetValueOrDefault(file.Id) ?? ""));
            json.WriteEndArray();
            facts.WriteFiles(json, "attachments");
        }
        json.WriteEndObject();
    }

    /// <summary>Keeps the extension, and cuts between characters.</summary>
    private static string Shortened(string name)
    {
        if (Encoding.UTF8.GetByteCount(name) <= NameBytesMax)
            return name;
        var extension =
            Path.GetExtension(name) is var own && Encoding.UTF8.GetByteCount(own) <= ExtensionBytesMax ? own : "";
        var room = NameBytesMax - Encoding.UTF8.GetByteCount(extension);
        return string.Concat(name.EnumerateRunes().TakeWhile(rune => (room -= rune.Utf8SequenceLength) >= 0))
            + extension;
    }
}
