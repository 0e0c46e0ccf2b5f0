using System.IO.Compression;
using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;

namespace ActorCluster.UserData;

/// <summary>
/// Defines how a user's export represents rooms, files and events. This is a documented format; see docs/user-data.md.
/// </summary>
internal static class ExportJson
{
    /// <summary>
    /// Before and after its name, the marks of the empty entry for a kind that was not exported whole.
    /// </summary>
    public const string Entities = "entities/";

    /// <inheritdoc cref="Entities" />
    public const string Incomplete = ".incomplete";

    /// <summary>The suffix of the empty entry for a file whose content is lost or damaged.</summary>
    public const string Lost = ".lost";

    /// <summary>The suffix of the empty entry for a file whose content cannot be read at the moment.</summary>
    public const string Unreadable = ".unreadable";

    /// <summary>The longest file name, in UTF-8 bytes, that ext4 and most other file systems accept.</summary>
    private const int MaxNameBytes = 255;

    private const int MaxExtensionBytes = 32;

    /// <summary>Returns a file's path in the export, with a name that is valid on every operating system.</summary>
    /// <param name="file">The file.</param>
    /// <param name="suffix">A suffix for the file's name.</param>
    public static string PathOf(RoomFile file, string suffix = "")
    {
        var name = string.Concat(file.Name.Select(c => "<>:\"|?*".Contains(c) ? '_' : c));
        return $"files/{file.Id}/{Truncate(name + suffix)}";
    }

    /// <summary>
    /// Returns whether an entry stands for a missing file. No upload is empty, so the length distinguishes it from a
    /// file whose own name has such a suffix.
    /// </summary>
    public static bool IsMissing(ZipArchiveEntry entry) =>
        entry.Length == 0 && Path.GetExtension(entry.Name) is Lost or Unreadable;

    public static void WriteRoom(Utf8JsonWriter json, string room, string user)
    {
        var kind = RoomKey.KindOf(room);
        var field = kind == RoomKind.Public ? "room" : EnumNames.Of(kind);
        json.WriteString(field, kind == RoomKind.Direct ? RoomKey.OtherOf(room, user) : RoomKey.NameOf(room));
    }

    /// <summary>
    /// Writes one event. The format differs from that of the client protocol: the value of the field <c>act</c> begins
    /// with a capital letter, the field <c>of</c> also holds the message that a reply refers to, and the field
    /// <c>files</c> lists paths in the export. <paramref name="suffixes"/> gives the suffix of each missing file, by
    /// file id.
    /// </summary>
    public static void WriteEvent(
        Utf8JsonWriter json,
        string room,
        RoomItem item,
        IReadOnlyDictionary<string, string>? suffixes = null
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
        (facts with { Act = null, MessageSeq = facts.Reply > 0 ? facts.Reply : facts.MessageSeq, Files = [] }).Write(
            json
        );
        if (facts.Files.Count > 0)
        {
            json.WriteStartArray("files");
            foreach (var file in facts.Files)
                json.WriteStringValue(PathOf(file, suffixes?.GetValueOrDefault(file.Id) ?? ""));
            json.WriteEndArray();
            facts.WriteFiles(json, "attachments");
        }
        json.WriteEndObject();
    }

    /// <summary>
    /// Truncates a name to <see cref="MaxNameBytes"/> without splitting a code point. It keeps the extension, unless
    /// that is longer than <see cref="MaxExtensionBytes"/>.
    /// </summary>
    private static string Truncate(string name)
    {
        if (Encoding.UTF8.GetByteCount(name) <= MaxNameBytes)
            return name;
        var extension = Path.GetExtension(name);
        if (Encoding.UTF8.GetByteCount(extension) > MaxExtensionBytes)
            extension = "";
        var bytesLeft = MaxNameBytes - Encoding.UTF8.GetByteCount(extension);
        return string.Concat(name.EnumerateRunes().TakeWhile(rune => (bytesLeft -= rune.Utf8SequenceLength) >= 0))
            + extension;
    }
}
