using System.Buffers;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.RegularExpressions;
using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Feed;

/// <summary>The JSON of a webhook request (docs/feed.md).</summary>
internal static partial class WebhookBody
{
    public const string Missed = "message.missed";

    public static readonly ImmutableArray<string> Types =
    [
        "message.sent",
        "message.edited",
        "message.deleted",
        "message.reacted",
        "message.pinned",
        Missed,
        "member.joined",
        "member.left",
        "room.created",
        "room.changed",
        "conference.changed",
    ];

    private static readonly JsonWriterOptions s_json = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static string TypeOf(FeedEvent happened) =>
        happened.Entry.Kind switch
        {
            RoomEntryKind.Said => "message.sent",
            RoomEntryKind.Edited => "message.edited",
            RoomEntryKind.Deleted => "message.deleted",
            RoomEntryKind.Reacted => "message.reacted",
            RoomEntryKind.Pinned => "message.pinned",
            RoomEntryKind.Joined => "member.joined",
            RoomEntryKind.Left => "member.left",
            RoomEntryKind.Created => "room.created",
            _ => happened.Conference is null ? "room.changed" : "conference.changed",
        };

    /// <param name="happened">An event that the feed has read.</param>
    /// <param name="recipient">The user who has missed it; null to report the event itself.</param>
    public static string Of(FeedEvent happened, string? recipient = null)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer, s_json))
        {
            json.WriteStartObject();
            json.WriteString("type", recipient is null ? TypeOf(happened) : Missed);
            json.WriteString("timestamp", happened.Entry.At.UtcDateTime);
            json.WriteStartObject("data");
            WriteData(json, happened);
            if (recipient is not null)
                json.WriteString("recipient", recipient);
            json.WriteEndObject();
            json.WriteEndObject();
        }
        return Escapes().Replace(Encoding.UTF8.GetString(buffer.WrittenSpan), Unescaped);
    }

    private static void WriteData(Utf8JsonWriter json, FeedEvent happened)
    {
        var source = happened.Source!;
        var facts = source.Describe();
        WriteRoom(json, happened.Room);
        json.WriteNumber("seq", happened.Entry.Seq);
        json.WriteString("user", source.User);
        // Several kinds of event share these types, and the act tells them apart.
        if (facts.Act is null && TypeOf(happened) is "room.changed" or "conference.changed")
            json.WriteString("act", source is DataSetEvent ? "setData" : source.Kind);
        facts.Write(json);
    }

    private static void WriteRoom(Utf8JsonWriter json, string room)
    {
        var kind = RoomKey.KindOf(room);
        json.WriteStartObject("room");
        json.WriteString("kind", EnumNames.Of(kind));
        if (kind == RoomKind.Direct)
        {
            json.WriteStartArray("users");
            foreach (var user in RoomKey.PeopleOf(room))
                json.WriteStringValue(user);
            json.WriteEndArray();
        }
        else
        {
            json.WriteString("name", RoomKey.NameOf(room));
        }
        json.WriteEndObject();
    }

    /// <summary>
    /// Even the relaxed encoder escapes emojis and some spaces, which would triple their size. Control characters and line separators
    /// stay escaped.
    /// </summary>
    private static string Unescaped(Match escape) =>
        escape.Groups[1] is { Success: true } hex
        && int.Parse(hex.ValueSpan, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture)
            is >= 0xA0
                and not (0x2028 or 0x2029)
                and var code
            ? ((char)code).ToString()
            : escape.Value;

    /// <summary>An escaped backslash matches too, so that a "u" behind it begins no escape.</summary>
    [GeneratedRegex(@"\\\\|\\u([0-9A-Fa-f]{4})")]
    private static partial Regex Escapes();
}
