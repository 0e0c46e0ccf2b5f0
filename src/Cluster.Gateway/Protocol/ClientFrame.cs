using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>What a client says, after its syntax was checked (docs/client-protocol.md).</summary>
internal abstract record ClientFrame
{
    /// <summary>The frame's own object, and data in it.</summary>
    public const int DepthMax = CustomData.DepthMax + 1;

    /// <summary>The first frame.</summary>
    public sealed record Hello(long Version, string? Token, ImmutableArray<ResumedRoom> Rooms) : ClientFrame
    {
        /// <summary>The client understands the frame <c>read</c>.</summary>
        public bool WantsReads { get; init; }
    }

    /// <summary>A command. Fields that it does not have are null, or -1 for numbers but <c>Prev</c>, which is 0.</summary>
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
        /// <summary>What else a room's command has.</summary>
        public RoomFields Fields { get; init; } = RoomFields.None;

        /// <summary>With <c>schedule</c>, and with <c>do</c> in a conference.</summary>
        public ConferenceFields? Conference { get; init; }

        /// <summary>With what is asked of a conference's media server.</summary>
        public MediaRequest? Media { get; init; }

        /// <summary>With the commands for the application's entities.</summary>
        public EntityFields? Entity { get; init; }

        /// <summary>The names that the client gave as <c>users</c> and that nobody has.</summary>
        public ImmutableArray<string> Unknown { get; init; } = [];
    }

    /// <summary>A command that cannot be understood, but whose id can: the client is told which.</summary>
    public sealed record BadCommand(long Id, string Why) : ClientFrame
    {
        public string Code { get; init; } = Rejection.BadCommand;

        /// <summary>The command that it follows; null if that is not known.</summary>
        public long? Prev { get; init; }
    }

    /// <summary>Nothing that this protocol knows.</summary>
    public sealed record Bad(string Why) : ClientFrame;

    public static ClientFrame Parse(ReadOnlyMemory<byte> frame)
    {
        JsonDocument document;
        try
        {
            document = JsonDocument.Parse(frame, new JsonDocumentOptions { MaxDepth = DepthMax });
        }
        catch (JsonException)
        {
            return TooDeep(frame.Span) ?? (ClientFrame)new Bad("The frame is not JSON; send one JSON object a frame.");
        }
        using (document)
        {
            try
            {
                var root = document.RootElement;
                if (root.ValueKind != JsonValueKind.Object)
                    return new Bad("The frame is no JSON object.");
                return TextOf(root, "op") switch
                {
                    "hello" => ParseHello(root),
                    "cmd" => ParseCommand(root),
                    null => new Bad("The frame has no op; send hello or cmd."),
                    var op => new Bad($"Unknown op {Mistakes.Quoted(op)}; send hello or cmd."),
                };
            }
            catch (InvalidOperationException)
            {
                return new Bad("The frame holds text that is no UTF-8 or lone surrogates.");
            }
        }
    }

    /// <summary>A command whose name and room came another way than in its fields.</summary>
    /// <exception cref="InvalidOperationException">A text has half of a surrogate pair.</exception>
    public static ClientFrame Parse(JsonElement fields, string name, string? address) =>
        ParseFields(fields, long.MaxValue, name, address);

    /// <summary>The rejection of a frame that is JSON but for its depth, if it has an id. A reader takes linear time at any depth.</summary>
    public static BadCommand? TooDeep(ReadOnlySpan<byte> frame, long id = 0)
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
            return new Bad("hello: token is no text.");
        var rooms = ImmutableArray.CreateBuilder<ResumedRoom>();
        if (root.TryGetProperty("rooms", out var list) && list.ValueKind != JsonValueKind.Null)
        {
            if (list.ValueKind != JsonValueKind.Array)
                return new Bad("hello: rooms is no list.");
            foreach (var entry in list.EnumerateArray())
            {
                if (
                    entry.ValueKind != JsonValueKind.Object
                    || AddressOf(entry) is not { } room
                    || NumberOf(entry, "after", 0) is not (>= 0 and var after)
                    || NumberOf(entry, "newest", -1) is not (>= -1 and var newest)
                )
                    return new Bad(
                        "hello: each of rooms needs a room and an after of 0 or more, and a newest of 0 or more if any."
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
        };
    }

    private static ClientFrame ParseCommand(JsonElement root)
    {
        if (NumberOf(root, "id", 0) is not (> 0 and var id))
            return new BadCommand(0, "id is missing or no whole number above 0.");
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
                "The command holds half of a surrogate pair, which is no text; split text only between characters."
            );
        }
    }

    private static ClientFrame ParseFields(JsonElement root, long id, string name, string? address)
    {
        if (NumberOf(root, "prev", 0) is not (>= 0 and var prev) || prev >= id)
            return new BadCommand(id, "prev is no whole number from 0 to below id.");
        if (name == "say" && IsPlain(root, address))
            return new Command(id, name, address, TextOf(root, "text"), prev, -1, -1, []);
        if (EntityFields.AreOf(name))
            return ParseEntity(root, id, name);
        return ParseAll(root, id, name, address, prev) switch
        {
            BadCommand bad => bad with { Prev = prev },
            Command read when FieldCheck.WhyNot(root, read) is { } why => new BadCommand(id, $"{name}: {why}")
            {
                Prev = prev,
            },
            var read => read,
        };
    }

    private static ClientFrame ParseEntity(JsonElement root, long id, string name)
    {
        var (fields, lacks) = EntityFields.Parse(root, name);
        return fields is null
            ? new BadCommand(id, $"{name} needs {lacks}.")
            : new Command(id, name, null, null, 0, -1, -1, []) { Entity = fields };
    }

    private static ClientFrame ParseAll(JsonElement root, long id, string name, string? address, long prev)
    {
        if (NumberOf(root, "after", -1) is not (>= -1 and var after))
            return new BadCommand(id, "after is no whole number of 0 or more.");
        if (NumberOf(root, "limit", -1) is not { } limit)
            return new BadCommand(id, "limit is no whole number.");
        var users = ImmutableArray.CreateBuilder<string>();
        if (root.TryGetProperty("users", out var list))
        {
            if (list.ValueKind != JsonValueKind.Array)
                return new BadCommand(id, "users is no list.");
            foreach (var user in list.EnumerateArray())
            {
                if (user.ValueKind != JsonValueKind.String)
                    return new BadCommand(id, "users holds something that is no text.");
                users.Add(user.GetString()!);
            }
        }
        ConferenceFields? conference = null;
        if (RoomFields.Parse(root, out var why) is not { } fields)
            return new BadCommand(id, $"{name}: {why}");
        if (
            (name is "schedule" or "reschedule" || (name == "do" && address is not null && ConferenceKey.Is(address)))
            && (conference = ConferenceFields.Parse(root, name, out why)) is null
        )
            return new BadCommand(id, $"{name}: {why}");
        MediaRequest? media = null;
        if (
            name is "publish" or "subscribe" or "answer" or "candidates" or "stop"
            && (media = MediaFields.Parse(root, name, out why)) is null
        )
            return new BadCommand(id, $"{name}: {why}");
        return new Command(id, name, address, TextOf(root, "text"), prev, after, limit, users.ToImmutable())
        {
            Fields = fields,
            Conference = conference,
            Media = media,
        };
    }

    /// <summary>Most frames are a text for a room and nothing else, and two dozen other fields need not be looked for.</summary>
    private static bool IsPlain(JsonElement root, string? address)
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

    /// <summary>What the client calls a room, behind the mark of its kind. A public room that is named like one of the others has no legal name, and is refused as such.</summary>
    public static string? AddressOf(JsonElement of) =>
        TextOf(of, "room") is { } room ? (RoomKey.KindOf(room) == RoomKind.Public ? room : "")
        : TextOf(of, "conference") is { } conference ? ConferenceKey.Of(conference)
        : TextOf(of, "private") is { } id ? RoomKey.Private(id)
        : TextOf(of, "direct") is { } other ? RoomKey.DirectOf(other)
        : null;

    public static string? TextOf(JsonElement of, string name) =>
        of.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;

    /// <summary>The number, <paramref name="absent"/> where the field is missing, null where it is something else.</summary>
    public static long? NumberOf(JsonElement of, string name, long absent)
    {
        if (!of.TryGetProperty(name, out var value) || value.ValueKind == JsonValueKind.Null)
            return absent;
        return value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number) ? number : null;
    }
}
