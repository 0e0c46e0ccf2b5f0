using System.Buffers;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.RegularExpressions;
using ActorCluster.ChatRooms;

namespace ActorCluster.Feed;

/// <summary>Builds the JSON body of a webhook request, as described in docs/feed.md.</summary>
internal static partial class WebhookBody
{
    public const string Missed = "message.missed";
    public const string Unread = "message.unread";

    public const string ReportOpened = "report.opened";
    public const string ReportDecided = "report.decided";

    public static readonly ImmutableArray<string> Types =
    [
        .. RoomCodecs
            .All.WebhookTypes.Concat([
                "room.changed",
                "conference.changed",
                Missed,
                Unread,
                ReportOpened,
                ReportDecided,
            ])
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>The types that stand for no event of a room.</summary>
    public static readonly ImmutableArray<string> Derived = [Missed, Unread, ReportOpened, ReportDecided];

    private static readonly JsonWriterOptions s_json = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static string TypeOf(FeedEvent feedEvent) =>
        RoomCodecs.All.WebhookTypeOf(feedEvent.Source!)
        ?? (feedEvent.Conference is null ? "room.changed" : "conference.changed");

    /// <param name="feedEvent">An event that the feed has read.</param>
    /// <param name="recipient">The user who missed the message, or null to report the event itself.</param>
    /// <param name="entry">For a notice: the room in the list of the recipient.</param>
    public static string Build(FeedEvent feedEvent, string? recipient = null, OwnRoom? entry = null)
    {
        var type =
            recipient is null ? TypeOf(feedEvent)
            : entry is null ? Missed
            : Unread;
        return Build(type, feedEvent.Entry.At, json =>
        {
            WriteData(json, feedEvent);
            if (recipient is not null)
                json.WriteString("recipient", recipient);
            if (entry is not null)
            {
                json.WriteString("title", entry.Title);
                json.WriteNumber("unread", entry.Unread);
                json.WriteNumber("mentions", entry.Mentions);
            }
        });
    }

    public static string Build(string type, DateTimeOffset at, Action<Utf8JsonWriter> writeData)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer, s_json))
        {
            json.WriteStartObject();
            json.WriteString("type", type);
            json.WriteString("timestamp", at.UtcDateTime);
            json.WriteStartObject("data");
            writeData(json);
            json.WriteEndObject();
            json.WriteEndObject();
        }
        return Escapes().Replace(Encoding.UTF8.GetString(buffer.WrittenSpan), Unescaped);
    }

    private static void WriteData(Utf8JsonWriter json, FeedEvent feedEvent)
    {
        var source = feedEvent.Source!;
        var facts = source.Describe();
        WriteRoom(json, feedEvent.Room);
        json.WriteNumber("seq", feedEvent.Entry.Seq);
        json.WriteString("user", source.User);
        // Several kinds of event share these two types, and the field "act" tells them apart.
        if (facts.Act is null && TypeOf(feedEvent) is "room.changed" or "conference.changed")
            json.WriteString("act", source is DataSetEvent ? "setData" : source.Kind);
        facts.Write(json);
    }

    public static void WriteRoom(Utf8JsonWriter json, string room)
    {
        var kind = RoomKey.KindOf(room);
        json.WriteStartObject("room");
        json.WriteString("kind", EnumNames.Of(kind));
        if (kind == RoomKind.Direct)
        {
            json.WriteStartArray("users");
            foreach (var user in RoomKey.UsersOf(room))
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
    /// Undoes an unnecessary <c>\u</c> escape. Even the relaxed encoder escapes emojis and some spaces, which would
    /// triple their size. Control characters and line separators stay escaped.
    /// </summary>
    private static string Unescaped(Match escape)
    {
        if (escape.Groups[1] is not { Success: true } hex)
            return escape.Value;
        var code = int.Parse(hex.ValueSpan, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);
        var mustStayEscaped = code is < 0xA0 or 0x2028 or 0x2029;
        return mustStayEscaped ? escape.Value : ((char)code).ToString();
    }

    /// <summary>
    /// Also matches an escaped backslash, so that a "u" after it is not taken for the start of an escape.
    /// </summary>
    [GeneratedRegex(@"\\\\|\\u([0-9A-Fa-f]{4})")]
    private static partial Regex Escapes();
}
