using System.Buffers;
using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>Serializes the JSON frames that a client sends (docs/client-protocol.md).</summary>
internal static class ClientFrames
{
    private static readonly JsonWriterOptions Options = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        SkipValidation = true,
    };

    /// <summary>
    /// The maximum number of bytes that the header (<c>op</c>, <c>id</c> and <c>prev</c>) adds to a command's body.
    /// </summary>
    public const int HeaderBytesMax = 80;

    /// <summary>
    /// Returns the <c>hello</c> frame, which opens a session, or resumes the one that <paramref name="token"/>
    /// identifies. It requests at most <paramref name="newestMax"/> missed items per room, or all if that is null.
    /// Conferences are exempt from the limit, because their state is built from all their items.
    /// </summary>
    public static byte[] Hello(
        string? token,
        IEnumerable<RoomSubscription> rooms,
        int? newestMax,
        bool wantsReads,
        bool becomesInvisible = false
    ) =>
        Write(json =>
        {
            json.WriteString("op"u8, "hello"u8);
            json.WriteNumber("v"u8, 1);
            if (token is not null)
                json.WriteString("token"u8, token);
            if (wantsReads)
                json.WriteBoolean("reads"u8, true);
            if (becomesInvisible)
                json.WriteBoolean("invisible"u8, true);
            json.WriteStartArray("rooms"u8);
            foreach (var room in rooms)
            {
                json.WriteStartObject();
                RoomAddress.Write(json, room.Name);
                json.WriteNumber("after"u8, room.Cursor);
                if (room.CursorAt > 0)
                    json.WriteNumber("at"u8, room.CursorAt);
                if (newestMax is { } newest && RoomAddress.KindOf(room.Name) != RoomKind.Conference)
                    json.WriteNumber("newest"u8, newest);
                json.WriteEndObject();
            }
            json.WriteEndArray();
        });

    /// <summary>
    /// Returns a command's body: its JSON object without the header, which <see cref="Command"/> adds for each send.
    /// </summary>
    /// <param name="kind">The kind of command.</param>
    /// <param name="room">The room's address, or empty if the command needs no room.</param>
    /// <param name="fields">The command's other fields.</param>
    /// <exception cref="ArgumentException">A text contains half of a surrogate pair.</exception>
    public static byte[] Body(CommandKind kind, string room, CommandFields fields) =>
        Write(json =>
        {
            json.WriteString("cmd"u8, GetWireName(kind));
            if (room.Length > 0)
                RoomAddress.Write(json, room);
            WriteOptional(json, "kind"u8, fields.Kind);
            WriteOptional(json, "entity"u8, fields.Entity);
            WriteNumber(json, "stream"u8, fields.Stream);
            WriteNumber(json, "at"u8, fields.At);
            WriteNumber(json, "seq"u8, fields.Seq);
            WriteOptional(json, "act"u8, fields.Act);
            WriteOptional(json, "whom"u8, fields.Whom);
            WriteOptional(json, "show"u8, fields.Show);
            WriteOptional(json, "text"u8, fields.Text);
            WriteNumber(json, "reply"u8, fields.Reply);
            WriteNumber(json, "answers"u8, fields.Answers);
            if (fields.Off)
                json.WriteBoolean("off"u8, true);
            WriteOptional(json, "title"u8, fields.Title);
            WriteOptional(json, "topic"u8, fields.Topic);
            WriteNumber(json, "after"u8, fields.After);
            WriteNumber(json, "before"u8, fields.Before);
            WriteOptional(json, "behind"u8, fields.Behind);
            WriteNumber(json, "limit"u8, fields.Limit);
            WriteNumber(json, "newest"u8, fields.Newest);
            WriteList(json, "users"u8, fields.Users);
            WriteOptional(json, "name"u8, fields.Name);
            WriteNumber(json, "bytes"u8, fields.Bytes);
            WriteOptional(json, "file"u8, fields.File);
            WriteList(json, "files"u8, fields.Files);
            WriteList(json, "media"u8, fields.Media ?? fields.Plan?.Media);
            WriteOptional(json, "type"u8, fields.Type);
            WriteData(json, fields.Data);
            WriteOptional(json, "accessToken"u8, fields.AccessToken);
            WriteOptional(json, "author"u8, fields.Author);
            WriteNumber(json, "since"u8, ToUnixMs(fields.Since));
            WriteNumber(json, "until"u8, ToUnixMs(fields.Until));
            WriteList(json, "known"u8, fields.Known);
            WriteOptional(json, "level"u8, fields.Level);
            WriteOptional(json, "reason"u8, fields.Reason);
            WriteNumber(json, "report"u8, fields.Report);
            foreach (var flag in fields.Flags ?? [])
                json.WriteBoolean(flag, true);
            WriteOptional(json, "outboxKey"u8, fields.OutboxKey);
            WriteCursor(json, fields);
            if (fields.SharedHistory)
                json.WriteBoolean("sharedHistory"u8, true);
            if (fields.WithLast)
                json.WriteBoolean("withLast"u8, true);
            if (fields.IfMember)
                json.WriteBoolean("ifMember"u8, true);
            if (fields.OnlyMessages)
                json.WriteBoolean("onlyMessages"u8, true);
            if (fields.Invited)
                json.WriteBoolean("invited"u8, true);
            if (fields.Plan is not { } plan)
                return;
            WriteNumber(json, "starts"u8, plan.Starts?.ToUnixTimeMilliseconds());
            if (plan.Expected != 0)
                json.WriteNumber("expected"u8, plan.Expected);
            if (plan.PeopleMax != 0)
                json.WriteNumber("peopleMax"u8, plan.PeopleMax);
            if (kind == CommandKind.Schedule)
                json.WriteBoolean("lobby"u8, plan.Lobby);
            if (plan.Webinar)
                json.WriteBoolean("webinar"u8, true);
        });

    /// <summary>
    /// Returns a command frame: <c>op</c>, <c>id</c> and <c>prev</c>, followed by the body. <paramref name="prev"/> is
    /// the id of the command that must take effect first, and is omitted if it is 0.
    /// </summary>
    public static byte[] Command(byte[] body, long id, long prev)
    {
        Span<byte> header = stackalloc byte[HeaderBytesMax];
        var length = Append(header, 0, "{\"op\":\"cmd\",\"id\":"u8);
        length = Append(header, length, id);
        if (prev > 0)
            length = Append(header, Append(header, length, ",\"prev\":"u8), prev);
        header[length++] = (byte)',';
        var frame = new byte[length + body.Length - 1]; // The body's opening brace is omitted.
        header[..length].CopyTo(frame);
        body.AsSpan(1).CopyTo(frame.AsSpan(length));
        return frame;
    }

    /// <summary>Returns a body with the given ones of <c>seenSeq</c>, <c>seenAt</c> and <c>asOf</c> added.</summary>
    public static byte[] WithCursor(byte[] body, CommandFields fields) =>
        [.. body.AsSpan(..^1), (byte)',', .. Write(json => WriteCursor(json, fields)).AsSpan(1)];

    /// <summary>Writes a string field.</summary>
    /// <exception cref="ArgumentException">
    /// The text contains half of a surrogate pair, so writing it would change it.
    /// </exception>
    public static void WriteText(Utf8JsonWriter json, ReadOnlySpan<byte> name, string text)
    {
        ThrowIfUnpairedSurrogate(text);
        json.WriteString(name, text);
    }

    private static void WriteCursor(Utf8JsonWriter json, in CommandFields fields)
    {
        WriteNumber(json, "seenSeq"u8, fields.SeenSeq);
        WriteNumber(json, "seenAt"u8, fields.SeenAt);
        if (fields.AsOf is not { } asOf)
            return;
        json.WriteStartObject("asOf"u8);
        json.WriteNumber("seq"u8, asOf.Seq);
        json.WriteNumber("at"u8, asOf.At);
        json.WriteEndObject();
    }

    private static void WriteOptional(Utf8JsonWriter json, ReadOnlySpan<byte> name, string? text)
    {
        if (text is not null)
            WriteText(json, name, text);
    }

    private static void WriteData(Utf8JsonWriter json, JsonElement? data)
    {
        if (data is not { } value)
            return;
        if (value.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null)
            throw new ArgumentException($"The data is {value.ValueKind}; give another JSON value, or no data.");
        json.WritePropertyName("data"u8);
        try
        {
            value.WriteTo(json);
        }
        catch (InvalidOperationException e)
        {
            throw new ArgumentException($"The data cannot be sent: {e.Message}", e);
        }
    }

    private static void WriteNumber(Utf8JsonWriter json, ReadOnlySpan<byte> name, long? number)
    {
        if (number is { } value)
            json.WriteNumber(name, value);
    }

    private static void WriteList(Utf8JsonWriter json, ReadOnlySpan<byte> name, IEnumerable<string>? texts)
    {
        if (texts is null)
            return;
        json.WriteStartArray(name);
        foreach (var text in texts)
        {
            ThrowIfUnpairedSurrogate(text);
            json.WriteStringValue(text);
        }
        json.WriteEndArray();
    }

    private static void ThrowIfUnpairedSurrogate(string text)
    {
        for (var i = text.AsSpan().IndexOfAnyInRange('\ud800', '\udfff'); i >= 0 && i < text.Length; i++)
        {
            if (!char.IsSurrogate(text[i]))
                continue;
            if (i + 1 == text.Length || !char.IsSurrogatePair(text[i], text[i + 1]))
                throw new ArgumentException(
                    $"Character {i} of a text is half of a surrogate pair, which is not valid Unicode; "
                        + "do not split a text inside a surrogate pair."
                );
            i++;
        }
    }

    private static ReadOnlySpan<byte> GetWireName(CommandKind kind) =>
        kind switch
        {
            CommandKind.Create => "create"u8,
            CommandKind.Join => "join"u8,
            CommandKind.Leave => "leave"u8,
            CommandKind.Say => "say"u8,
            CommandKind.Edit => "edit"u8,
            CommandKind.Delete => "delete"u8,
            CommandKind.React => "react"u8,
            CommandKind.Pin => "pinMessage"u8,
            CommandKind.Unpin => "unpinMessage"u8,
            CommandKind.StopMessage => "stopMessage"u8,
            CommandKind.Pinned => "pinnedMessages"u8,
            CommandKind.Do => "do"u8,
            CommandKind.Schedule => "schedule"u8,
            CommandKind.Read => "read"u8,
            CommandKind.Typing => "typing"u8,
            CommandKind.Focus => "focus"u8,
            CommandKind.History or CommandKind.Fill => "history"u8,
            CommandKind.Search => "search"u8,
            CommandKind.Mentions => "mentions"u8,
            CommandKind.Members => "members"u8,
            CommandKind.Attach => "attach"u8,
            CommandKind.File => "file"u8,
            CommandKind.Rooms => "rooms"u8,
            CommandKind.Presence => "presence"u8,
            CommandKind.State => "state"u8,
            CommandKind.Status => "status"u8,
            CommandKind.Watch => "watch"u8,
            CommandKind.Ping => "ping"u8,
            CommandKind.SetData => "setData"u8,
            CommandKind.Info => "info"u8,
            CommandKind.Users => "users"u8,
            CommandKind.Renew => "renew"u8,
            CommandKind.DeleteRoom => "deleteRoom"u8,
            CommandKind.Receipts => "receipts"u8,
            CommandKind.Notify => "notify"u8,
            CommandKind.Report => "report"u8,
            CommandKind.Reports => "reports"u8,
            CommandKind.Decide => "decide"u8,
            CommandKind.Decisions => "decisions"u8,
            CommandKind.Block => "block"u8,
            CommandKind.Blocked => "blocked"u8,
            CommandKind.Directory => "directory"u8,
            CommandKind.GuestLink => "guestLink"u8,
            CommandKind.Reschedule => "reschedule"u8,
            CommandKind.EntityCommand => "entityCommand"u8,
            CommandKind.EntityState => "entityState"u8,
            CommandKind.Follow => "follow"u8,
            CommandKind.Unfollow => "unfollow"u8,
            _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, null),
        };

    private static long? ToUnixMs(DateTimeOffset? time) =>
        time is { } given ? Math.Max(0, given.ToUnixTimeMilliseconds()) : null;

    /// <summary>Copies the bytes into the header at an offset, and returns the offset after them.</summary>
    private static int Append(Span<byte> header, int offset, ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(header[offset..]);
        return offset + bytes.Length;
    }

    private static int Append(Span<byte> header, int offset, long number)
    {
        number.TryFormat(header[offset..], out var written, provider: CultureInfo.InvariantCulture);
        return offset + written;
    }

    private static byte[] Write(Action<Utf8JsonWriter> fields)
    {
        var buffer = new ArrayBufferWriter<byte>(128);
        using (var json = new Utf8JsonWriter(buffer, Options))
        {
            json.WriteStartObject();
            fields(json);
            json.WriteEndObject();
        }
        return buffer.WrittenSpan.ToArray();
    }
}
