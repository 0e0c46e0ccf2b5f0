using System.Collections.Frozen;
using System.Text.Json;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

/// <summary>
/// The fields that several commands share, or that sessions read. A command's other fields are in its descriptor.
/// </summary>
internal sealed record RoomFields
{
    private static readonly string s_actionNames = EnumNames.All<RoomAct>();

    /// <summary>An instance in which all fields are absent.</summary>
    public static readonly RoomFields None = new();

    /// <summary>
    /// The sequence number of the message that a command such as <c>edit</c> or <c>read</c> refers to; 0 if absent.
    /// </summary>
    public long Seq { get; init; }

    /// <summary>
    /// The sequence number of the message that a <c>say</c> replies to, or whose replies a <c>search</c> finds; 0 if
    /// absent.
    /// </summary>
    public long Reply { get; init; }

    /// <inheritdoc cref="ChatRooms.ChatMessage.Answers" />
    public long Answers { get; init; }

    /// <summary>
    /// The item as of which the client means <see cref="Seq"/> or <see cref="Reply"/>; null if absent.
    /// </summary>
    public StreamPosition? AsOf { get; init; }

    /// <summary>For <c>join</c>: true to only subscribe, which fails for a user who is not a member.</summary>
    public bool IfMember { get; init; }

    /// <summary>For <c>join</c>: how many of the newest items the stream starts with; -1 if absent.</summary>
    public long Newest { get; init; } = -1;

    /// <summary>
    /// For <c>history</c> and other paged queries: the position before which the page ends; 0 if absent.
    /// </summary>
    public long Before { get; init; }

    /// <summary>For <c>react</c> and <c>block</c>: true to remove the reaction or the block.</summary>
    public bool IsOff { get; init; }

    /// <summary>
    /// For <c>say</c>, <c>create</c> and <c>setData</c>: the application-defined type of the message or room.
    /// </summary>
    public string Type { get; init; } = "";

    /// <summary>
    /// For <c>say</c>, <c>edit</c>, <c>create</c> and <c>setData</c>: custom JSON, in the form that
    /// <see cref="CustomData"/> stores.
    /// </summary>
    public string Data { get; init; } = "";

    /// <summary>For <c>renew</c>: the new access token. It must never be logged.</summary>
    public string AccessToken { get; init; } = "";

    /// <summary>For <c>attach</c>: the file's name.</summary>
    public string Name { get; init; } = "";

    /// <summary>For <c>attach</c>: the file's length in bytes; -1 if absent.</summary>
    public long Bytes { get; init; } = -1;

    /// <summary>For <c>file</c>: the id of the file to download.</summary>
    public string File { get; init; } = "";

    /// <summary>For <c>say</c>: the ids of the files that are attached to the message.</summary>
    public IReadOnlyList<string> Files { get; init; } = [];

    /// <inheritdoc cref="SayCommand.Thumbnails" />
    public IReadOnlyDictionary<string, Thumbnail> Thumbnails { get; init; } = FrozenDictionary<string, Thumbnail>.Empty;

    /// <inheritdoc cref="SayCommand.IsInRoom" />
    public bool IsInRoom { get; init; }

    /// <summary>For <c>threads</c> and <c>answers</c>: the messages.</summary>
    public IReadOnlyList<long> Seqs { get; init; } = [];

    /// <summary>For <c>do</c>: the user that the action applies to.</summary>
    public string Whom { get; init; } = "";

    /// <summary>For <c>do</c>: the action; null if <c>act</c> does not name an action of chat rooms.</summary>
    public RoomAct? Act { get; init; }

    /// <summary>For <c>focus</c>: true to get the typing of all rooms again.</summary>
    public bool OnAllRooms { get; init; }

    /// <summary>For <c>search</c>: the author whose messages are searched.</summary>
    public string Author { get; init; } = "";

    /// <summary>For <c>search</c>: the start of the time range, in milliseconds since 1970.</summary>
    public long Since { get; init; }

    /// <summary>
    /// The end of the time range of a <c>search</c>, or the expiry of a <c>guestLink</c>, in milliseconds since 1970.
    /// </summary>
    public long Until { get; init; } = long.MaxValue;

    /// <summary>For <c>say</c>: true if the message stays open, so that <c>append</c> can add text to it.</summary>
    public bool IsStreamed { get; init; }

    /// <summary>For <c>history</c>: true to return only messages, and no other items.</summary>
    public bool OnlyMessages { get; init; }

    /// <summary>For <c>rooms</c>: the index of each fingerprint that the client has sent; null if absent.</summary>
    public IReadOnlyDictionary<ulong, int>? Known { get; init; }

    /// <summary>For the hub's <c>Listen</c>: true to get receipts.</summary>
    public bool WithReceipts { get; init; }

    /// <summary>For <c>notify</c>: the name of the level; null if absent.</summary>
    public string? Level { get; init; }

    /// <summary>For <c>say</c> on a WebSocket: an idempotency key that outlasts the session; empty for none.</summary>
    public string OutboxKey { get; init; } = "";

    /// <inheritdoc cref="RoomCommand.Seen" />
    public long SeenSeq { get; init; }

    /// <inheritdoc cref="RoomCommand.SeenAt" />
    public long SeenAt { get; init; }

    /// <summary>The list of valid actions, for the error message about an unknown one.</summary>
    public static string Acts => $"one of {s_actionNames}";

    /// <summary>Parses the fields. Returns null and an error message if one of them is invalid.</summary>
    public static RoomFields? Parse(JsonElement root, out string error)
    {
        error = "";
        var fields = new RoomFields
        {
            Seq = Number("seq", 0, ref error),
            Reply = Number("reply", 0, ref error),
            Answers = Number("answers", 0, ref error),
            AsOf = Position("asOf", ref error),
            IfMember = Flag("ifMember"),
            Newest = Number("newest", -1, ref error),
            Before = Number("before", 0, ref error),
            OnAllRooms = Flag("allRooms"),
            WithReceipts = Flag("withReceipts"),
            Level =
                root.TryGetProperty("level", out var level) && level.ValueKind != JsonValueKind.Null
                    ? level.ToString()
                    : null,
            OutboxKey = Text("outboxKey", ref error),
            SeenSeq = Number("seenSeq", 0, ref error),
            SeenAt = Number("seenAt", 0, ref error),
            IsOff = Flag("off"),
            IsStreamed = Flag("streamed"),
            OnlyMessages = Flag("onlyMessages"),
            Known = RoomListDelta.ParseKnown(root),
            Author = Text("author", ref error),
            Since = Number("since", 0, ref error),
            Until = Number("until", long.MaxValue, ref error),
            Type = Text("type", ref error),
            Data = root.TryGetProperty("data", out var data) ? CustomData.TextOf(data) : "",
            AccessToken = Text("accessToken", ref error),
            Name = Text("name", ref error),
            Bytes = Number("bytes", -1, ref error),
            File = Text("file", ref error),
            Files = FileIds(ref error),
            Thumbnails = ThumbnailFields.Parse(root),
            IsInRoom = Flag("inRoom"),
            Seqs = ThreadFrames.ParseSeqs(root),
            Whom = Text("whom", ref error),
            Act = EnumNames.Find<RoomAct>(Text("act", ref error)),
        };
        return error.Length == 0 ? fields : null;

        bool Flag(string name) => root.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.True;

        long Number(string name, long absent, ref string error)
        {
            if (!root.TryGetProperty(name, out var value) || value.ValueKind == JsonValueKind.Null)
                return absent;
            if (value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number) && number >= 0)
                return number;
            error = $"{name} must be an integer of 0 or more.";
            return absent;
        }

        StreamPosition? Position(string name, ref string error)
        {
            if (!root.TryGetProperty(name, out var value) || value.ValueKind == JsonValueKind.Null)
                return null;
            if (
                value.ValueKind == JsonValueKind.Object
                && ClientFrame.NumberOf(value, "seq", 0) is > 0 and var seq
                && ClientFrame.NumberOf(value, "at", 0) is > 0 and var at
            )
                return new StreamPosition(seq, at);
            error = $"{name} must be an object with the seq and at of an item.";
            return null;
        }

        IReadOnlyList<string> FileIds(ref string error)
        {
            if (!root.TryGetProperty("files", out var value) || value.ValueKind == JsonValueKind.Null)
                return [];
            if (
                value.ValueKind == JsonValueKind.Array
                && value.EnumerateArray().All(id => id.ValueKind == JsonValueKind.String)
            )
                return [.. value.EnumerateArray().Select(id => id.GetString()!)];
            error = "files must be an array of strings.";
            return [];
        }

        string Text(string name, ref string error)
        {
            if (!root.TryGetProperty(name, out var value) || value.ValueKind == JsonValueKind.Null)
                return "";
            if (value.ValueKind == JsonValueKind.String)
                return value.GetString()!;
            error = $"{name} must be a string.";
            return "";
        }
    }
}
