using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway;

/// <summary>
/// A frame that a client has sent, parsed and checked for syntax. See docs/client-protocol.md for the format.
/// </summary>
internal abstract record ClientFrame
{
    /// <summary>
    /// The maximum JSON nesting depth: one level for the frame's object, and the rest for custom data in it.
    /// </summary>
    public const int DepthMax = CustomData.DepthMax + 1;

    /// <summary>The first frame of a connection, with the session token and the rooms to resume, if any.</summary>
    public sealed record Hello(long Version, string? Token, ImmutableArray<ResumedRoom> Rooms) : ClientFrame
    {
        /// <summary>
        /// True if the client understands the <c>read</c> frame, which reports a changed read position.
        /// </summary>
        public bool WantsReads { get; init; }

        /// <summary>True if a <c>status</c> command follows that makes the user invisible.</summary>
        public bool BecomesInvisible { get; init; }
    }

    /// <summary>
    /// A command. An absent string is null and an absent number is -1, except for <c>Prev</c>, which is then 0.
    /// </summary>
    /// <remarks>
    /// <c>Prev</c> is the id of the command that the room must execute before this one. <c>Room</c> is the room's
    /// address as <see cref="AddressOf"/> returns it.
    /// </remarks>
    public sealed record Command(
        long Id,
        string Name,
        string? Room,
        string? Text,
        long Prev,
        long After,
        long Limit,
        ImmutableArray<string> Users
    ) : ClientFrame
    {
        /// <summary>About how much memory a large command takes; 0 for a small one.</summary>
        public int HeldBytes { get; init; }

        /// <summary>The remaining optional fields of the command.</summary>
        public RoomFields Fields { get; init; } = RoomFields.None;

        /// <summary>
        /// The fields of <c>schedule</c>, <c>reschedule</c>, and <c>do</c> in a conference; otherwise null.
        /// </summary>
        public ConferenceFields? Conference { get; init; }

        /// <summary>The request to a conference's media server; null for other commands.</summary>
        public MediaRequest? Media { get; init; }

        /// <summary>The fields of a command for one of the application's entities; null for other commands.</summary>
        public EntityFields? Entity { get; init; }

        /// <summary>The fields of <c>report</c> and <c>decide</c>; null for other commands.</summary>
        public ReportFields? Report { get; init; }

        /// <summary>The names in the <c>users</c> field that did not resolve to a user.</summary>
        public ImmutableArray<string> UnknownUsers { get; init; } = [];

        /// <summary>Those of the users who have only a stored name, each with their present id or an empty one.</summary>
        public IReadOnlyDictionary<string, string>? WithoutAccount { get; init; }

        /// <summary>The values of the fields that are the command's own; see <see cref="Field.IsOwn"/>.</summary>
        public IReadOnlyDictionary<string, object>? Values { get; init; }

        public bool Flag(string name) => Values?.GetValueOrDefault(name) is true;

        public long? Number(string name) => Values?.GetValueOrDefault(name) as long?;

        public string String(string name) => Values?.GetValueOrDefault(name) as string ?? "";
    }

    /// <summary>An invalid command. The error reply carries its id, which is 0 if the id itself is invalid.</summary>
    public sealed record BadCommand(long Id, string Reason) : ClientFrame
    {
        public string Code { get; init; } = Rejection.BadCommand;

        /// <summary>The id of the preceding command (<c>prev</c>); null if it could not be read.</summary>
        public long? Prev { get; init; }
    }

    /// <summary>A frame that is neither a valid hello nor a command.</summary>
    public sealed record Malformed(string Reason) : ClientFrame;

    public static ClientFrame Parse(ReadOnlyMemory<byte> frame)
    {
        JsonDocument document;
        try
        {
            document = JsonDocument.Parse(frame, new JsonDocumentOptions { MaxDepth = DepthMax });
        }
        catch (JsonException)
        {
            return RejectIfTooDeep(frame.Span)
                ?? (ClientFrame)new Malformed("The frame is not JSON; send one JSON object per frame.");
        }
        using (document)
        {
            try
            {
                var root = document.RootElement;
                if (root.ValueKind != JsonValueKind.Object)
                    return new Malformed("The frame is not a JSON object.");
                return TextOf(root, "op") switch
                {
                    "hello" => ParseHello(root),
                    "cmd" => ParseCommand(root),
                    null => new Malformed("The frame has no op; send hello or cmd."),
                    var op => new Malformed($"Unknown op {InputMistakes.Quoted(op)}; send hello or cmd."),
                };
            }
            catch (InvalidOperationException)
            {
                return new Malformed("The frame contains invalid UTF-8 or an unpaired surrogate.");
            }
        }
    }

    /// <summary>
    /// Parses the fields of a command whose name and room are given separately, as in the HTTP API and the hub. Such a
    /// command has no id, so <see cref="long.MaxValue"/> is used.
    /// </summary>
    /// <exception cref="InvalidOperationException">A string contains an unpaired surrogate.</exception>
    public static ClientFrame Parse(JsonElement fields, string name, string? address) =>
        ParseFields(fields, long.MaxValue, name, address) switch
        {
            Command { Fields: { IfMember: true } or { AsOf: not null } or { OutboxKey: not "" } } => new BadCommand(
                long.MaxValue,
                $"{name}: outboxKey, ifMember and asOf work only on a WebSocket."
            ),
            var parsed => parsed,
        };

    /// <summary>
    /// Returns the rejection for a frame that is valid JSON but nested too deeply. Call it only after normal parsing
    /// has failed. Returns null if the JSON is invalid, or if neither the frame nor <paramref name="id"/> supplies a
    /// command id. The HTTP API and the hub, whose commands have no id, pass 1.
    /// </summary>
    /// <remarks>It scans with <see cref="Utf8JsonReader"/>, which takes linear time at any depth.</remarks>
    public static BadCommand? RejectIfTooDeep(ReadOnlySpan<byte> frame, long id = 0)
    {
        var prev = 0L;
        try
        {
            var reader = new Utf8JsonReader(frame, new JsonReaderOptions { MaxDepth = int.MaxValue });
            while (reader.Read())
            {
                if (reader is not { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 })
                    continue;
                if (reader.ValueTextEquals("id"u8) && id == 0 && reader.Read())
                    id = reader.GetInt64();
                else if (reader.ValueTextEquals("prev"u8) && reader.Read() && reader.TokenType == JsonTokenType.Number)
                    prev = reader.GetInt64();
            }
        }
        catch (Exception cause) when (cause is JsonException or InvalidOperationException or FormatException)
        {
            return null;
        }
        return id > 0
            ? new BadCommand(id, CustomData.TooDeep.Message)
            {
                Code = CustomData.TooDeep.Code,
                Prev = prev < id ? prev : null,
            }
            : null;
    }

    private static ClientFrame ParseHello(JsonElement root)
    {
        if (
            root.TryGetProperty("token", out var token)
            && token.ValueKind is not (JsonValueKind.String or JsonValueKind.Null)
        )
            return new Malformed("hello: token must be a string.");
        var rooms = ImmutableArray.CreateBuilder<ResumedRoom>();
        if (root.TryGetProperty("rooms", out var list) && list.ValueKind != JsonValueKind.Null)
        {
            if (list.ValueKind != JsonValueKind.Array)
                return new Malformed("hello: rooms must be an array.");
            foreach (var entry in list.EnumerateArray())
            {
                if (
                    entry.ValueKind != JsonValueKind.Object
                    || AddressOf(entry) is not { } room
                    || NumberOf(entry, "after", 0) is not (>= 0 and var after)
                    || NumberOf(entry, "newest", -1) is not (>= -1 and var newest)
                )
                    return new Malformed(
                        "hello: each entry of rooms needs a room, and a field 'after' of 0 or more; "
                            + "newest, if given, must be 0 or more."
                    );
                rooms.Add(new ResumedRoom(room, after, newest, NumberOf(entry, "at", 0) is > 0 and var at ? at : 0));
            }
        }
        return new Hello(
            NumberOf(root, "v", -1) ?? -1,
            token.ValueKind == JsonValueKind.String ? token.GetString() : null,
            rooms.ToImmutable()
        )
        {
            WantsReads = root.TryGetProperty("reads", out var reads) && reads.ValueKind == JsonValueKind.True,
            BecomesInvisible = root.TryGetProperty("invisible", out var hides) && hides.ValueKind == JsonValueKind.True,
        };
    }

    private static ClientFrame ParseCommand(JsonElement root)
    {
        if (NumberOf(root, "id", 0) is not (> 0 and var id))
            return new BadCommand(0, "id is missing or is not an integer above 0.");
        try
        {
            return TextOf(root, "cmd") is { } name
                ? ParseFields(root, id, name, AddressOf(root))
                : new BadCommand(id, "cmd is missing.");
        }
        catch (InvalidOperationException)
        {
            return new BadCommand(
                id,
                "The command contains half of a surrogate pair; split text only between characters."
            );
        }
    }

    private static ClientFrame ParseFields(JsonElement root, long id, string name, string? address)
    {
        if (NumberOf(root, "prev", 0) is not (>= 0 and var prev) || prev >= id)
            return new BadCommand(id, "prev must be an integer of 0 or more that is less than id.");
        if (name == CommandNames.Say && HasOnlyTextAndRoom(root, address))
            // The two values of -1 mean that "after" and "limit" are absent.
            return new Command(id, name, address, TextOf(root, "text"), prev, -1, -1, []);
        if (EntityFields.IsEntityCommand(name))
            return ParseEntity(root, id, name);
        return ParseAllFields(root, id, name, address, prev) switch
        {
            BadCommand bad => bad with { Prev = prev },
            Command parsed when FieldCheck.FindMistake(root, parsed) is { } error => new BadCommand(
                id,
                $"{name}: {error}"
            )
            {
                Prev = prev,
            },
            var parsed => parsed,
        };
    }

    private static ClientFrame ParseEntity(JsonElement root, long id, string name)
    {
        var (fields, missing) = EntityFields.Parse(root, name);
        return fields is null
            ? new BadCommand(id, $"{name} needs {missing}.")
            : new Command(id, name, null, null, 0, -1, -1, []) { Entity = fields };
    }

    private static ClientFrame ParseAllFields(JsonElement root, long id, string name, string? address, long prev)
    {
        if (NumberOf(root, "after", -1) is not (>= -1 and var after))
            return new BadCommand(id, "after must be an integer of 0 or more.");
        if (NumberOf(root, "limit", -1) is not { } limit)
            return new BadCommand(id, "limit must be an integer.");
        var users = ImmutableArray.CreateBuilder<string>();
        if (root.TryGetProperty("users", out var list))
        {
            if (list.ValueKind != JsonValueKind.Array)
                return new BadCommand(id, "users must be an array.");
            foreach (var user in list.EnumerateArray())
            {
                if (user.ValueKind != JsonValueKind.String)
                    return new BadCommand(id, "users must contain only strings.");
                users.Add(user.GetString()!);
            }
        }
        ConferenceFields? conference = null;
        if (RoomFields.Parse(root, out var error) is not { } fields)
            return new BadCommand(id, $"{name}: {error}");
        var values = Field.ReadOwn(root, CommandBindings.Find(name)?.Fields ?? [], out error);
        if (error.Length > 0)
            return new BadCommand(id, $"{name}: {error}");
        var hasConferenceFields =
            name is CommandNames.Schedule or CommandNames.Reschedule
            || (name == CommandNames.Do && address is not null && ConferenceKey.Is(address));
        if (hasConferenceFields && (conference = ConferenceFields.Parse(root, name, out error)) is null)
            return new BadCommand(id, $"{name}: {error}");
        MediaRequest? media = null;
        var isMediaCommand =
            name
            is CommandNames.Publish
                or CommandNames.Subscribe
                or CommandNames.Answer
                or CommandNames.Candidates
                or CommandNames.Stop;
        if (isMediaCommand && (media = MediaFields.Parse(root, name, out error)) is null)
            return new BadCommand(id, $"{name}: {error}");
        return new Command(id, name, address, TextOf(root, "text"), prev, after, limit, users.ToImmutable())
        {
            Fields = fields,
            Values = values,
            Conference = conference,
            Report = name is CommandNames.Report or CommandNames.Decide ? ReportFields.Parse(root) : null,
            Media = media,
        };
    }

    /// <summary>
    /// Returns true if the command has only a text and a room. Most frames are such plain messages, and this fast path
    /// saves looking up two dozen other fields.
    /// </summary>
    private static bool HasOnlyTextAndRoom(JsonElement root, string? address)
    {
        var texts = 0;
        var addresses = 0;
        foreach (var field in root.EnumerateObject())
        {
            var name = JsonMarshal.GetRawUtf8PropertyName(field);
            if (
                name.SequenceEqual("op"u8)
                || name.SequenceEqual("id"u8)
                || name.SequenceEqual("cmd"u8)
                || name.SequenceEqual("prev"u8)
            )
                continue;
            if (field.Value.ValueKind != JsonValueKind.String)
                return false;
            var isAddress =
                name.SequenceEqual("room"u8) || name.SequenceEqual("direct"u8) || name.SequenceEqual("private"u8);
            if (name.SequenceEqual("text"u8))
                texts++;
            else if (isAddress && address is not null && field.Value.ValueEquals(RoomKey.NameOf(address)))
                addresses++;
            else
                return false;
        }
        return texts == 1 && addresses <= 1;
    }

    /// <summary>
    /// Returns the room's address: the client's name for the room, with a prefix character for its kind unless it is a
    /// public room. Returns null if no room is named.
    /// </summary>
    /// <remarks>
    /// A public room whose name starts with such a prefix gets the empty address, which is later rejected as an invalid
    /// name.
    /// </remarks>
    public static string? AddressOf(JsonElement element) =>
        TextOf(element, "room") is { } room ? (RoomKey.KindOf(room) == RoomKind.Public ? room : "")
        : TextOf(element, "conference") is { } conference ? ConferenceKey.Of(conference)
        : TextOf(element, "private") is { } id ? RoomKey.Private(id)
        : TextOf(element, "direct") is { } other ? RoomKey.DirectOf(other)
        : null;

    public static string? TextOf(JsonElement element, string name) =>
        element.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : null;

    /// <summary>
    /// Returns an integer field, <paramref name="absent"/> if the field is missing or null, or null if it is not an
    /// integer.
    /// </summary>
    public static long? NumberOf(JsonElement element, string name, long absent)
    {
        if (!element.TryGetProperty(name, out var value) || value.ValueKind == JsonValueKind.Null)
            return absent;
        return value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number) ? number : null;
    }
}
