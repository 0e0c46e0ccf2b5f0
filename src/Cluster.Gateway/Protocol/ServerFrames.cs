using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using ActorCluster.Chat;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Membership;
using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Writes the server's frames (docs/client-protocol.md).</summary>
internal static class ServerFrames
{
    private const int SpareBytesMax = 32 * 1024;

    [ThreadStatic]
    private static (ArrayBufferWriter<byte> Buffer, Utf8JsonWriter Writer)? t_spare;

    private static readonly JsonWriterOptions Json = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        SkipValidation = true,
    };

    /// <summary>The field that says where something happens, as the client calls it.</summary>
    public static void WriteAddress(Utf8JsonWriter w, string room) =>
        w.WriteString(
            RoomKey.KindOf(room) switch
            {
                RoomKind.Conference => "conference",
                RoomKind.Private => "private",
                RoomKind.Direct => "direct",
                _ => "room",
            },
            RoomKey.NameOf(room)
        );

    /// <summary>A duration, since the client's clock may be wrong.</summary>
    public static void WriteExpiry(Utf8JsonWriter w, TimeSpan? left)
    {
        if (left is { } time)
            w.WriteNumber("expiresInMs", (long)time.TotalMilliseconds);
    }

    public static byte[] Welcome(
        string client,
        string token,
        bool resumed,
        string node,
        string user,
        int spreadMs,
        IEnumerable<ChatNode> hosts,
        TimeSpan? expiresIn = null
    ) =>
        Write(w =>
        {
            w.WriteString("op", "welcome");
            w.WriteNumber("v", 1);
            w.WriteString("client", client);
            w.WriteString("token", token);
            w.WriteBoolean("resumed", resumed);
            w.WriteString("node", node);
            w.WriteString("user", user);
            w.WriteNumber("spreadMs", spreadMs);
            WriteExpiry(w, expiresIn);
            WriteHosts(w, hosts);
            w.WriteStartObject("limits");
            w.WriteNumber("textChars", ChatRoom.TextCharactersMax);
            w.WriteNumber("unanswered", GatewayLimits.Unanswered);
            w.WriteNumber("frameBytes", GatewayLimits.FrameBytes);
            w.WriteEndObject();
        });

    public static byte[] Token(string token) =>
        Write(w =>
        {
            w.WriteString("op", "token");
            w.WriteString("token", token);
        });

    /// <summary>How long the node's clients should take to come back, should it be gone.</summary>
    public static byte[] Spread(int ms) =>
        Write(w =>
        {
            w.WriteString("op", "spread");
            w.WriteNumber("ms", ms);
        });

    /// <summary>What lies before is left out.</summary>
    public static byte[] Skip(string room, long after, long at = 0) => Moved("skip", room, after, at);

    /// <summary>What the client has after this item is not the room's history.</summary>
    public static byte[] Rewind(string room, long after, long at) => Moved("rewind", room, after, at);

    public static byte[] Typing(string room, string user) =>
        Write(w =>
        {
            w.WriteString("op", "typing");
            WriteAddress(w, room);
            w.WriteString("user", user);
        });

    /// <summary>Without a room it is the data of an event.</summary>
    public static byte[] Grow(Growth growth, string? room = null) =>
        Write(w =>
        {
            if (room is not null)
            {
                w.WriteString("op", "grow");
                WriteAddress(w, room);
            }

            w.WriteNumber("of", growth.Of);
            w.WriteString("text", growth.Text);
            if (growth.Replaces)
                w.WriteBoolean("replace", true);
        });

    /// <summary>How those are whom the client watches.</summary>
    public static byte[] Presence(IReadOnlyList<PersonPresence> people) =>
        Write(w =>
        {
            w.WriteString("op", "presence");
            UserFrames.WritePeople(w, people);
        });

    /// <summary>The list of the user's rooms has changed.</summary>
    public static byte[] Rooms() => Write(w => w.WriteString("op", "rooms"));

    /// <summary>The user's read position in a room has moved.</summary>
    public static byte[] Read(OwnRoom entry, string user) =>
        Write(w =>
        {
            w.WriteString("op", "read");
            WriteAddress(w, RoomFrames.AddressFor(user, entry.Room));
            RoomFrames.WriteCounts(w, entry);
            w.WriteNumber("head", entry.Head);
        });

    public static byte[] Profiles(IEnumerable<string> users) =>
        Write(w =>
        {
            w.WriteString("op", "profiles");
            w.WriteStartArray("users");
            foreach (var user in users)
                w.WriteStringValue(user);
            w.WriteEndArray();
        });

    public static byte[] Ok(long id, Action<Utf8JsonWriter> fields) =>
        Write(w =>
        {
            w.WriteString("op", "ok");
            w.WriteNumber("id", id);
            fields(w);
        });

    public static byte[] Ok(long id) => Ok(id, static _ => { });

    /// <summary>The ok of a leave whose room's last items were not shown.</summary>
    public static byte[] Cut(byte[] ok) => [.. ok.AsSpan(0, ok.Length - 1), .. ",\"cut\":true}"u8];

    public static byte[] Error(
        long id,
        string code,
        string message,
        bool retry,
        int? afterMs = null,
        DateTimeOffset? starts = null
    ) =>
        Write(w =>
        {
            w.WriteString("op", "err");
            w.WriteNumber("id", id);
            w.WriteString("code", code);
            w.WriteString("message", message);
            w.WriteBoolean("retry", retry);
            if (afterMs is > Failures.AnyPause and var after)
                w.WriteNumber("afterMs", after);
            if (starts is not null)
                w.WriteNumber("starts", starts.Value.ToUnixTimeMilliseconds());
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

    public static byte[] Left(string room, Rejection reason) =>
        Write(w =>
        {
            w.WriteString("op", "left");
            WriteAddress(w, room);
            w.WriteString("code", reason.Code);
            w.WriteString("message", reason.Message);
        });

    public static byte[] Bye(string code, string message) =>
        Write(w =>
        {
            w.WriteString("op", "bye");
            w.WriteString("code", code);
            w.WriteString("message", message);
        });

    public static byte[] GoAway(string reason, IEnumerable<ChatNode> hosts) =>
        Write(w =>
        {
            w.WriteString("op", "goaway");
            w.WriteString("reason", reason);
            WriteHosts(w, hosts);
        });

    /// <summary>The beginning of an items frame of a room; items and <c>]}</c> follow.</summary>
    public static byte[] ItemsPrefix(string room) =>
        [
            .. Write(w =>
                {
                    w.WriteString("op", "items");
                    WriteAddress(w, room);
                })
                .AsSpan(..^1),
            .. ",\"items\":["u8,
        ];

    /// <summary>An item as JSON, encoded once for all sessions of the node.</summary>
    public static byte[] Item(RoomItem item) => item.Encoded ??= Encode(item);

    /// <summary>By itself, since what it captures would be allocated at each call, encoded before or not.</summary>
    private static byte[] Encode(RoomItem item) =>
        Write(w =>
        {
            w.WriteNumber("seq", item.Seq);
            w.WriteString("kind", item.Event.Kind);
            w.WriteString("user", item.Event.User);
            item.Event.Describe().Write(w);
            // The count is unchanged if the user was only invited.
            var removes =
                item.Event
                is ManagedEvent { Act: RoomAct.Remove or RoomAct.Ban }
                    or ConferenceEvent.Did { Act: ConferenceAct.Remove };
            if (removes && item.MembersAfter is { } members)
                w.WriteNumber("members", members);
            w.WriteNumber("at", item.AtUnixMs);
        });

    public static byte[] Digest(long from, long to, int joined, int left, int members, long at) =>
        Write(w =>
        {
            if (from != to)
                w.WriteNumber("from", from);
            w.WriteNumber("seq", to);
            w.WriteString("kind", "digest");
            w.WriteNumber("joined", joined);
            w.WriteNumber("left", left);
            w.WriteNumber("members", members);
            w.WriteNumber("at", at);
        });

    private static byte[] Moved(string op, string room, long after, long at) =>
        Write(w =>
        {
            w.WriteString("op", op);
            WriteAddress(w, room);
            w.WriteNumber("after", after);
            if (at > 0)
                w.WriteNumber("at", at);
        });

    private static void WriteHosts(Utf8JsonWriter w, IEnumerable<ChatNode> hosts)
    {
        w.WriteStartArray("hosts");
        foreach (var host in hosts)
        {
            w.WriteStartObject();
            w.WriteString("name", host.Name);
            w.WriteString("url", host.Url);
            if (host.Description.Length > 0)
                w.WriteString("description", host.Description);
            w.WriteEndObject();
        }
        w.WriteEndArray();
    }

    public static byte[] Write(Action<Utf8JsonWriter> fields)
    {
        // Taken away while it is used, since fields may write another frame. A new writer would allocate 4 KB for a message of one line.
        var (buffer, writer) = t_spare ?? NewWriter();
        t_spare = null;
        writer.WriteStartObject();
        fields(writer);
        writer.WriteEndObject();
        writer.Flush();
        var frame = buffer.WrittenSpan.ToArray();
        writer.Reset();
        buffer.ResetWrittenCount();
        if (buffer.Capacity <= SpareBytesMax)
            t_spare = (buffer, writer);
        return frame;
    }

    private static (ArrayBufferWriter<byte>, Utf8JsonWriter) NewWriter()
    {
        var buffer = new ArrayBufferWriter<byte>();
        return (buffer, new Utf8JsonWriter(buffer, Json));
    }
}
