using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>Reads the items of a room from a frame; unknown fields are skipped.</summary>
internal static class RoomItemReader
{
    /// <summary>Appends the items of a JSON array to a list. The reader must be on the opening bracket.</summary>
    public static void Read(ref Utf8JsonReader json, List<RoomItem> items)
    {
        while (json.Read() && json.TokenType == JsonTokenType.StartObject)
            items.Add(ReadItem(ref json));
    }

    /// <summary>
    /// Converts Unix milliseconds to a time. The bounds are the range of <see cref="DateTimeOffset"/>.
    /// </summary>
    public static DateTimeOffset FromUnixMs(long at) =>
        at is > -62_135_596_800_000 and < 253_402_300_800_000
            ? DateTimeOffset.FromUnixTimeMilliseconds(at)
            : throw new JsonException($"An item's 'at' is {at}, which is not a time in milliseconds since 1970.");

    /// <summary>Reads one item. The reader must be on the item's opening brace.</summary>
    public static RoomItem ReadItem(ref Utf8JsonReader json)
    {
        long from = 0;
        long seq = 0;
        long at = 0;
        long reply = 0;
        long answers = 0;
        long endSeq = 0;
        long targetSeq = 0;
        var kind = RoomItemKind.Unknown;
        var user = "";
        string? text = null;
        var joined = 0;
        var left = 0;
        var members = 0;
        var edited = false;
        var deleted = false;
        var isRemoved = false;
        var act = "";
        var whom = "";
        List<string>? media = null;
        Dictionary<string, IReadOnlyList<string>>? reactions = null;
        List<RoomFile>? files = null;
        var type = "";
        JsonElement? data = null;
        var isSystem = false;
        var stream = StreamState.None;
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            if (json.TryMoveToValue("seq"u8))
                seq = json.GetInt64();
            else if (json.TryMoveToValue("from"u8))
                from = json.GetInt64();
            else if (json.TryMoveToValue("kind"u8))
                kind = ReadKind(ref json);
            else if (json.TryMoveToValue("user"u8))
                user = StringPool.Get(ref json);
            else if (json.TryMoveToValue("text"u8))
                text = json.GetString();
            else if (json.TryMoveToValue("at"u8))
                at = json.GetInt64();
            else if (json.TryMoveToValue("joined"u8))
                joined = json.GetInt32();
            else if (json.TryMoveToValue("left"u8))
                left = json.GetInt32();
            else if (json.TryMoveToValue("members"u8))
                members = json.GetInt32();
            else if (json.TryMoveToValue("act"u8))
                act = StringPool.Get(ref json);
            else if (json.TryMoveToValue("whom"u8))
                whom = StringPool.Get(ref json);
            else if (json.TryMoveToValue("media"u8))
                media = ReadStrings(ref json);
            else if (json.TryMoveToValue("reply"u8))
                reply = json.GetInt64();
            else if (json.TryMoveToValue("answers"u8))
                answers = json.GetInt64();
            else if (json.TryMoveToValue("endSeq"u8))
                endSeq = json.GetInt64();
            else if (json.TryMoveToValue("of"u8))
                targetSeq = json.GetInt64();
            else if (json.TryMoveToValue("edited"u8))
                edited = json.GetBoolean();
            else if (json.TryMoveToValue("deleted"u8))
                deleted = json.GetBoolean();
            else if (json.TryMoveToValue("off"u8))
                isRemoved = json.GetBoolean();
            else if (json.TryMoveToValue("reactions"u8))
                reactions = ReadReactions(ref json);
            else if (json.TryMoveToValue("files"u8))
                files = ReadFiles(ref json);
            else if (json.TryMoveToValue("type"u8))
                type = StringPool.Get(ref json);
            else if (json.TryMoveToValue("data"u8))
                data = JsonElement.ParseValue(ref json);
            else if (json.TryMoveToValue("system"u8))
                isSystem = json.GetBoolean();
            else if (json.TryMoveToValue("stream"u8))
                stream = ReadStreamState(ref json);
            else
                json.Skip();
        }
        return new RoomItem(from == 0 ? seq : from, seq, kind, user, text ?? "", FromUnixMs(at), joined, left, members)
        {
            Deed = act.Length > 0 ? new ConferenceDeed(act, whom, media ?? []) : null,
            Reply = reply,
            Answers = answers,
            EndSeq = endSeq,
            IsEdited = edited,
            IsDeleted = deleted,
            Reactions = reactions!, // Reactions and Files turn null into an empty collection.
            Files = files!,
            Of = targetSeq,
            IsSuperseded = kind == RoomItemKind.Edited && text is null,
            IsTakenBack = isRemoved,
            Type = type,
            Data = data,
            IsSystem = isSystem,
            Stream = stream,
        };
    }

    public static List<string> ReadStrings(ref Utf8JsonReader json)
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
                if (json.TryMoveToValue("id"u8))
                    file = file with { Id = json.GetString() ?? "" };
                else if (json.TryMoveToValue("name"u8))
                    file = file with { Name = json.GetString() ?? "" };
                else if (json.TryMoveToValue("type"u8))
                    file = file with { Type = StringPool.Get(ref json) };
                else if (json.TryMoveToValue("bytes"u8))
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
            reactions[emoji] = ReadStrings(ref json);
        }
        return reactions;
    }

    private static StreamState ReadStreamState(ref Utf8JsonReader json) =>
        json.ValueTextEquals("open"u8) ? StreamState.Open
        : json.ValueTextEquals("complete"u8) ? StreamState.Complete
        : json.ValueTextEquals("stopped"u8) ? StreamState.Stopped
        : StreamState.Interrupted;

    private static RoomItemKind ReadKind(ref Utf8JsonReader json) =>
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
        : json.ValueTextEquals("roomDeleted"u8) ? RoomItemKind.RoomDeleted
        : RoomItemKind.Unknown;
}
