using System.Text.Encodings.Web;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Membership;
using ActorCluster.Presence;

namespace ActorCluster.Gateway;

/// <summary>Encodes the frames that the server sends to clients, as UTF-8 JSON. See docs/client-protocol.md.</summary>
internal static class ServerFrames
{
    private const int CachedBufferBytesMax = 32 * 1024;

    [ThreadStatic]
    private static (PooledBytes Buffer, Utf8JsonWriter Writer)? t_cachedWriter;

    private static readonly JsonWriterOptions s_writerOptions = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        SkipValidation = true,
    };

    /// <summary>
    /// Writes a room's address. The field's name gives the kind of room, and its value is the client's name for the
    /// room.
    /// </summary>
    public static void WriteAddress(Utf8JsonWriter json, string room) =>
        json.WriteString(AddressField(room), RoomKey.NameOf(room));

    public static string AddressField(string room) =>
        RoomKey.KindOf(room) switch
        {
            RoomKind.Conference => "conference",
            RoomKind.Private => "private",
            RoomKind.Direct => "direct",
            _ => "room",
        };

    /// <summary>
    /// Writes the time until the credentials expire, if they do. It is a duration, because the client's clock may be
    /// wrong.
    /// </summary>
    public static void WriteExpiry(Utf8JsonWriter json, TimeSpan? remaining)
    {
        if (remaining is { } time)
            json.WriteNumber("expiresInMs", (long)time.TotalMilliseconds);
    }

    public static byte[] Welcome(
        string client,
        string token,
        bool resumed,
        string node,
        string user,
        int spreadMs,
        IEnumerable<ChatNode> hosts,
        TimeSpan? expiresIn = null,
        long? fileBytesMax = null,
        ChatRooms.InboxOptions? inbox = null
    ) =>
        Write(json =>
        {
            json.WriteString("op", "welcome");
            json.WriteNumber("v", 1);
            json.WriteString("client", client);
            json.WriteString("token", token);
            json.WriteBoolean("resumed", resumed);
            json.WriteString("node", node);
            json.WriteString("user", user);
            json.WriteNumber("spreadMs", spreadMs);
            WriteExpiry(json, expiresIn);
            WriteHosts(json, hosts);
            json.WriteBoolean("outboxKeys", true);
            if (inbox is { ReplyNotices: true })
                json.WriteBoolean("replyNotices", true);
            if (inbox is { ClientsDeleteRooms: true })
                json.WriteBoolean("deletesRooms", true);
            if (inbox is { Reports: true })
                json.WriteBoolean("takesReports", true);
            if (inbox is { BlocksHide: true })
                json.WriteBoolean("blocksHide", true);
            json.WriteStartObject("limits");
            json.WriteNumber("textChars", ChatRoom.TextCharactersMax);
            json.WriteNumber("unanswered", GatewayLimits.PendingCommands);
            json.WriteNumber("frameBytes", GatewayLimits.FrameBytes);
            if (fileBytesMax is { } bytes)
                json.WriteNumber("fileBytes", bytes);
            if (fileBytesMax is not null)
                json.WriteNumber("thumbnailBytes", Thumbnail.BytesMax);
            json.WriteEndObject();
        });

    public static byte[] Token(string token) =>
        Write(json =>
        {
            json.WriteString("op", "token");
            json.WriteString("token", token);
        });

    /// <summary>
    /// Encodes the period over which clients should spread their reconnects if this node fails, and any new host list.
    /// </summary>
    public static byte[] Spread(int ms, params IReadOnlyList<ChatNode> hosts) =>
        Write(json =>
        {
            json.WriteString("op", "spread");
            json.WriteNumber("ms", ms);
            if (hosts.Count > 0)
                WriteHosts(json, hosts);
        });

    /// <summary>Encodes a notice that the items up to <paramref name="after"/> are omitted from the stream.</summary>
    public static byte[] Skip(string room, long after, long at = 0) => CursorMoved("skip", room, after, at);

    /// <summary>
    /// Encodes a notice that the client must discard its items after <paramref name="after"/>. They are not part of the
    /// room's history, because the database has reverted to an earlier state.
    /// </summary>
    public static byte[] Rewind(string room, long after, long at) => CursorMoved("rewind", room, after, at);

    public static byte[] Typing(string room, string user) =>
        Write(json =>
        {
            json.WriteString("op", "typing");
            WriteAddress(json, room);
            json.WriteString("user", user);
        });

    /// <summary>
    /// Encodes new text of a streamed message. Without a room, the result is the payload of a <see cref="StreamEvent"/>
    /// instead of a frame.
    /// </summary>
    public static byte[] Grow(DraftUpdate growth, string? room = null) =>
        Write(json =>
        {
            if (room is not null)
            {
                json.WriteString("op", "grow");
                WriteAddress(json, room);
            }

            json.WriteNumber("of", growth.MessageSeq);
            json.WriteString("text", growth.Text);
            if (growth.Replaces)
                json.WriteBoolean("replace", true);
        });

    /// <summary>Encodes the presence of users that the client watches.</summary>
    public static byte[] Presence(IReadOnlyList<PersonPresence> presences) =>
        Write(json =>
        {
            json.WriteString("op", "presence");
            UserFrames.WritePresences(json, presences);
        });

    /// <summary>Encodes a notice that the user's room list has changed.</summary>
    public static byte[] Rooms() => Write(json => json.WriteString("op", "rooms"));

    /// <summary>Encodes a notice that the user's read position in a room has moved.</summary>
    public static byte[] Read(OwnRoom entry, string user) =>
        Write(json =>
        {
            json.WriteString("op", "read");
            WriteAddress(json, RoomFrames.AddressFor(user, entry.Room));
            RoomFrames.WriteCounts(json, entry);
            json.WriteNumber("head", entry.Head);
        });

    /// <summary>Encodes a notice that the profiles of these users have changed.</summary>
    public static byte[] Profiles(IEnumerable<string> users) =>
        Write(json =>
        {
            json.WriteString("op", "profiles");
            json.WriteStartArray("users");
            foreach (var user in users)
                json.WriteStringValue(user);
            json.WriteEndArray();
        });

    public static byte[] Ok(long id, Action<Utf8JsonWriter> fields) =>
        Write(json =>
        {
            json.WriteString("op", "ok");
            json.WriteNumber("id", id);
            fields(json);
        });

    public static byte[] Ok(long id) => Ok(id, static _ => { });

    /// <summary>
    /// Adds <c>"cut":true</c> to the encoded <c>ok</c> reply to a leave. The flag tells the client that some of the
    /// room's items before the leave were not sent.
    /// </summary>
    public static byte[] WithCutFlag(byte[] ok) => [.. ok.AsSpan(0, ok.Length - 1), .. ",\"cut\":true}"u8];

    public static byte[] Error(
        long id,
        string code,
        string message,
        bool retry,
        int? afterMs = null,
        DateTimeOffset? starts = null
    ) =>
        Write(json =>
        {
            json.WriteString("op", "err");
            json.WriteNumber("id", id);
            json.WriteString("code", code);
            json.WriteString("message", message);
            json.WriteBoolean("retry", retry);
            if (afterMs is > Failures.AnyRetryDelay and var after)
                json.WriteNumber("afterMs", after);
            if (starts is not null)
                json.WriteNumber("starts", starts.Value.ToUnixTimeMilliseconds());
        });

    public static byte[] Error(long id, Rejection rejection) =>
        Error(
            id,
            rejection.Code,
            rejection.Message,
            retry: rejection.RetryAfterMs is not null,
            rejection.RetryAfterMs,
            rejection.Starts
        );

    /// <summary>Encodes a notice that the server has ended the client's subscription to a room.</summary>
    public static byte[] Left(string room, Rejection reason) =>
        Write(json =>
        {
            json.WriteString("op", "left");
            WriteAddress(json, room);
            json.WriteString("code", reason.Code);
            json.WriteString("message", reason.Message);
        });

    /// <summary>Encodes the last frame of a connection that is closed because of an error or a sign-out.</summary>
    public static byte[] Bye(string code, string message) =>
        Write(json =>
        {
            json.WriteString("op", "bye");
            json.WriteString("code", code);
            json.WriteString("message", message);
        });

    /// <summary>Encodes the last frame of a connection whose client must reconnect to one of the given nodes.</summary>
    public static byte[] GoAway(string reason, IEnumerable<ChatNode> hosts) =>
        Write(json =>
        {
            json.WriteString("op", "goaway");
            json.WriteString("reason", reason);
            WriteHosts(json, hosts);
        });

    /// <summary>Encodes the start of a room's <c>items</c> frame. The caller appends the items and <c>]}</c>.</summary>
    public static byte[] ItemsPrefix(string room) =>
        [
            .. Write(json =>
                {
                    json.WriteString("op", "items");
                    WriteAddress(json, room);
                })
                .AsSpan(..^1),
            .. ",\"items\":["u8,
        ];

    /// <summary>
    /// Returns an item as JSON. The encoding is cached in the item, and shared by all sessions of the node.
    /// </summary>
    public static byte[] Item(RoomItem item) => item.Encoded ??= Encode(item);

    /// <summary>
    /// Encodes an item. It is a separate method, so that its closure is not allocated when the encoding is cached.
    /// </summary>
    private static byte[] Encode(RoomItem item) =>
        Write(json =>
        {
            json.WriteNumber("seq", item.Seq);
            json.WriteString("kind", item.Event.Kind);
            json.WriteString("user", item.Event.User);
            item.Event.Describe().Write(json);
            // An item that removes or bans a user carries the new member count. The client cannot compute that count,
            // because it does not change if the user was only invited.
            var removes =
                item.Event
                is ManagedEvent { Act: RoomAct.Remove or RoomAct.Ban }
                    or ConferenceEvent.Did { Act: ConferenceAct.Remove };
            if (removes && item.MembersAfter is { } members)
                json.WriteNumber("members", members);
            json.WriteNumber("at", item.AtUnixMs);
        });

    /// <summary>Encodes one item that summarizes a run of joins and leaves.</summary>
    public static byte[] Digest(long from, long to, int joined, int left, int members, long at) =>
        Write(json =>
        {
            if (from != to)
                json.WriteNumber("from", from);
            json.WriteNumber("seq", to);
            json.WriteString("kind", "digest");
            json.WriteNumber("joined", joined);
            json.WriteNumber("left", left);
            json.WriteNumber("members", members);
            json.WriteNumber("at", at);
        });

    private static byte[] CursorMoved(string op, string room, long after, long at) =>
        Write(json =>
        {
            json.WriteString("op", op);
            WriteAddress(json, room);
            json.WriteNumber("after", after);
            if (at > 0)
                json.WriteNumber("at", at);
        });

    private static void WriteHosts(Utf8JsonWriter json, IEnumerable<ChatNode> hosts)
    {
        json.WriteStartArray("hosts");
        foreach (var host in hosts)
        {
            json.WriteStartObject();
            json.WriteString("name", host.Name);
            json.WriteString("url", host.Url);
            if (host.Description.Length > 0)
                json.WriteString("description", host.Description);
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    /// <summary>Encodes a JSON object with the given fields, reusing a buffer of the current thread.</summary>
    public static byte[] Write(Action<Utf8JsonWriter> fields)
    {
        // A new writer would allocate 4 KB for a one-line message. The cached writer is removed while it is in use,
        // because the callback may encode another frame.
        var (buffer, writer) = t_cachedWriter ?? NewWriter();
        t_cachedWriter = null;
        writer.WriteStartObject();
        fields(writer);
        writer.WriteEndObject();
        writer.Flush();
        var frame = buffer.Written.ToArray();
        writer.Reset();
        if (buffer.Capacity > CachedBufferBytesMax)
            buffer.Release();
        buffer.Clear();
        t_cachedWriter = (buffer, writer);
        return frame;
    }

    private static (PooledBytes, Utf8JsonWriter) NewWriter()
    {
        var buffer = new PooledBytes();
        return (buffer, new Utf8JsonWriter(buffer, s_writerOptions));
    }
}
