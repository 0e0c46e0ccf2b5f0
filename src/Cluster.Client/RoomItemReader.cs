using System.Text.Json;
using static ActorCluster.Client.ServerFrame;

namespace ActorCluster.Client;

/// <summary>Reads the items of a room from a frame; unknown fields are skipped.</summary>
internal static class RoomItemReader
{
    public static void Read(ref Utf8JsonReader json, List<RoomItem> items)
    {
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
            items.Add(ReadItem(ref json));
    }

    public static DateTimeOffset TimeOf(long at) =>
        at is > -62_135_596_800_000 and < 253_402_300_800_000
            ? DateTimeOffset.FromUnixTimeMilliseconds(at)
            : throw new JsonException($"An item's 'at' is {at}, no time in milliseconds since 1970.");

    /// <summary>Reads one; the reader stands on its beginning.</summary>
    public static RoomItem ReadItem(ref Utf8JsonReader json)
    {
        long from = 0,
            seq = 0,
            at = 0,
            reply = 0,
            of = 0;
        var (kind, user, text) = (RoomItemKind.Unknown, "", (string?)null);
        var (joined, left, members) = (0, 0, 0);
        var (edited, deleted, off) = (false, false, false);
        var (act, whom, media) = ("", "", (List<string>?)null);
        Dictionary<string, IReadOnlyList<string>>? reactions = null;
        List<RoomFile>? files = null;
        var type = "";
        JsonElement? data = null;
        var isSystem = false;
        var stream = StreamState.None;
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            if (Is(ref json, "seq"u8))
                seq = json.GetInt64();
            else if (Is(ref json, "from"u8))
                from = json.GetInt64();
            else if (Is(ref json, "kind"u8))
                kind = KindOf(ref json);
            else if (Is(ref json, "user"u8))
                user = StringPool.Get(ref json);
            else if (Is(ref json, "text"u8))
                text = json.GetString();
            else if (Is(ref json, "at"u8))
                at = json.GetInt64();
            else if (Is(ref json, "joined"u8))
                joined = json.GetInt32();
            else if (Is(ref json, "left"u8))
                left = json.GetInt32();
            else if (Is(ref json, "members"u8))
                members = json.GetInt32();
            else if (Is(ref json, "act"u8))
                act = StringPool.Get(ref json);
            else if (Is(ref json, "whom"u8))
                whom = StringPool.Get(ref json);
            else if (Is(ref json, "media"u8))
                media = ReadTexts(ref json);
            else if (Is(ref json, "reply"u8))
                reply = json.GetInt64();
            else if (Is(ref json, "of"u8))
                of = json.GetInt64();
            else if (Is(ref json, "edited"u8))
                edited = json.GetBoolean();
            else if (Is(ref json, "deleted"u8))
                deleted = json.GetBoolean();
            else if (Is(ref json, "off"u8))
                off = json.GetBoolean();
            else if (Is(ref json, "reactions"u8))
                reactions = ReadReactions(ref json);
            else if (Is(ref json, "files"u8))
                files = ReadFiles(ref json);
            else if (Is(ref json, "type"u8))
                type = StringPool.Get(ref json);
            else if (Is(ref json, "data"u8))
                data = JsonElement.ParseValue(ref json);
            else if (Is(ref json, "system"u8))
                isSystem = json.GetBoolean();
            else if (Is(ref json, "stream"u8))
                stream = StreamOf(ref json);
            else
                json.Skip();
        }
        return new RoomItem(from == 0 ? seq : from, seq, kind, user, text ?? "", TimeOf(at), joined, left, members)
        {
            Deed = act.Length > 0 ? new ConferenceDeed(act, whom, media ?? []) : null,
            Reply = reply,
            IsEdited = edited,
            IsDeleted = deleted,
            Reactions = reactions!, // Null is none.
            Files = files!,
            Of = of,
            IsSuperseded = kind == RoomItemKind.Edited && text is null,
            IsTakenBack = off,
            Type = type,
            Data = data,
            IsSystem = isSystem,
            Stream = stream,
        };
    }

    public static List<string> ReadTexts(ref Utf8JsonReader json)
    {
        var texts = new List<string>();
        while (json.Read() && json.TokenType == JsonTokenType.String)
            texts.Add(StringPool.Get(ref json));
        return texts;
    }

    private static List<RoomFile> ReadFiles(ref Utf8JsonReader json)
    {
        var files = new List<RoomFile>();
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
        {
            var file = new RoomFile("", "", "", 0);
            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (Is(ref json, "id"u8))
                    file = file with { Id = json.GetString() ?? "" };
                else if (Is(ref json, "name"u8))
                    file = file with { Name = json.GetString() ?? "" };
                else if (Is(ref json, "type"u8))
                    file = file with { Type = StringPool.Get(ref json) };
                else if (Is(ref json, "bytes"u8))
                    file = file with { Bytes = json.GetInt64() };
                else
                    json.Skip();
            }
            files.Add(file);
        }
        return files;
    }

    private static Dictionary<string, IReadOnlyList<string>> ReadReactions(ref Utf8JsonReader json)
    {
        var reactions = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            var emoji = StringPool.Get(ref json);
            json.Read();
            reactions[emoji] = ReadTexts(ref json);
        }
        return reactions;
    }

    private static StreamState StreamOf(ref Utf8JsonReader json) =>
        json.ValueTextEquals("open"u8) ? StreamState.Open
        : json.ValueTextEquals("complete"u8) ? StreamState.Complete
        : json.ValueTextEquals("stopped"u8) ? StreamState.Stopped
        : StreamState.Interrupted;

    private static RoomItemKind KindOf(ref Utf8JsonReader json) =>
        json.ValueTextEquals("message"u8) ? RoomItemKind.Message
        : json.ValueTextEquals("joined"u8) ? RoomItemKind.Joined
        : json.ValueTextEquals("left"u8) ? RoomItemKind.Left
        : json.ValueTextEquals("created"u8) ? RoomItemKind.Created
        : json.ValueTextEquals("digest"u8) ? RoomItemKind.Digest
        : json.ValueTextEquals("scheduled"u8) ? RoomItemKind.Scheduled
        : json.ValueTextEquals("waits"u8) ? RoomItemKind.Waits
        : json.ValueTextEquals("did"u8) ? RoomItemKind.Did
        : json.ValueTextEquals("edited"u8) ? RoomItemKind.Edited
        : json.ValueTextEquals("deleted"u8) ? RoomItemKind.Deleted
        : json.ValueTextEquals("reacted"u8) ? RoomItemKind.Reacted
        : json.ValueTextEquals("pinned"u8) ? RoomItemKind.Pinned
        : json.ValueTextEquals("data"u8) ? RoomItemKind.Data
        : json.ValueTextEquals("blocked"u8) ? RoomItemKind.Blocked
        : json.ValueTextEquals("erased"u8) ? RoomItemKind.Erased
        : RoomItemKind.Unknown;
}
