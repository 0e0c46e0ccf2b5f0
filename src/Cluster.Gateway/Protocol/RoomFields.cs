using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>What some commands of rooms have beside room and text.</summary>
internal sealed record RoomFields
{
    private static readonly string s_acts = EnumNames.All<RoomAct>();

    /// <summary>None of them.</summary>
    public static readonly RoomFields None = new();

    /// <summary>With <c>edit</c>, <c>delete</c>, <c>react</c> and <c>read</c>; 0 for none.</summary>
    public long Seq { get; init; }

    /// <summary>With <c>say</c>; 0 for none.</summary>
    public long Reply { get; init; }

    /// <summary>With <c>join</c>; -1 for none.</summary>
    public long Newest { get; init; } = -1;

    /// <summary>With <c>history</c>; 0 for none.</summary>
    public long Before { get; init; }

    /// <summary>With <c>react</c> and <c>block</c>.</summary>
    public bool IsOff { get; init; }

    /// <summary>With <c>create</c>.</summary>
    public string Title { get; init; } = "";

    /// <inheritdoc cref="Title" />
    public string Topic { get; init; } = "";

    /// <summary>With <c>say</c>, <c>create</c> and <c>setData</c>.</summary>
    public string Type { get; init; } = "";

    /// <summary>With the same and <c>edit</c>, as <see cref="CustomData"/> keeps it.</summary>
    public string Data { get; init; } = "";

    /// <summary>With <c>renew</c>. It must never be logged.</summary>
    public string AccessToken { get; init; } = "";

    /// <summary>With <c>members</c>.</summary>
    public string Behind { get; init; } = "";

    /// <summary>With <c>attach</c>.</summary>
    public string Name { get; init; } = "";

    /// <summary>With <c>attach</c>; -1 for none.</summary>
    public long Bytes { get; init; } = -1;

    /// <summary>With <c>file</c>: its id.</summary>
    public string File { get; init; } = "";

    /// <summary>With <c>say</c>: ids of what the message carries.</summary>
    public IReadOnlyList<string> Files { get; init; } = [];

    /// <summary>With <c>do</c>.</summary>
    public string Whom { get; init; } = "";

    /// <summary>With <c>do</c>; null where it is no act of rooms.</summary>
    public RoomAct? Act { get; init; }

    /// <summary>With <c>status</c>; null where it is no availability.</summary>
    public Availability? Show { get; init; }

    /// <summary>With <c>search</c>.</summary>
    public string Author { get; init; } = "";

    /// <summary>With <c>search</c>, in milliseconds since 1970.</summary>
    public long Since { get; init; }

    /// <inheritdoc cref="Since" />
    public long Until { get; init; } = long.MaxValue;

    /// <summary>With <c>members</c>.</summary>
    public bool Invited { get; init; }

    /// <summary>With <c>say</c>: the message stays open.</summary>
    public bool IsStreamed { get; init; }

    /// <summary>With <c>append</c>; 0 for none.</summary>
    public long Piece { get; init; }

    /// <summary>With <c>append</c>.</summary>
    public bool IsLast { get; init; }

    /// <summary>With <c>history</c>.</summary>
    public bool OnlyMessages { get; init; }

    /// <summary>Said of an act that there is not.</summary>
    public static string Acts => $"one of {s_acts}";

    /// <summary>Reads them; null with the reason where one cannot be.</summary>
    public static RoomFields? Parse(JsonElement root, out string why)
    {
        why = "";
        var fields = new RoomFields
        {
            Seq = Number("seq", 0, ref why),
            Reply = Number("reply", 0, ref why),
            Newest = Number("newest", -1, ref why),
            Before = Number("before", 0, ref why),
            Piece = Number("piece", 0, ref why),
            IsOff = Flag("off"),
            Invited = Flag("invited"),
            IsStreamed = Flag("streamed"),
            IsLast = Flag("last"),
            OnlyMessages = Flag("onlyMessages"),
            Author = Text("author", ref why),
            Since = Number("since", 0, ref why),
            Until = Number("until", long.MaxValue, ref why),
            Title = Text("title", ref why),
            Topic = Text("topic", ref why),
            Type = Text("type", ref why),
            Data = root.TryGetProperty("data", out var data) ? CustomData.TextOf(data) : "",
            AccessToken = Text("accessToken", ref why),
            Behind = Text("behind", ref why),
            Name = Text("name", ref why),
            Bytes = Number("bytes", -1, ref why),
            File = Text("file", ref why),
            Files = FileIds(ref why),
            Whom = Text("whom", ref why),
            Act = EnumNames.Find<RoomAct>(Text("act", ref why)),
            Show = EnumNames.Find<Availability>(Text("show", ref why)),
        };
        return why.Length == 0 ? fields : null;

        bool Flag(string name) => root.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.True;

        long Number(string name, long absent, ref string why)
        {
            if (!root.TryGetProperty(name, out var value) || value.ValueKind == JsonValueKind.Null)
                return absent;
            if (value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number) && number >= 0)
                return number;
            why = $"{name} is no whole number of 0 or more.";
            return absent;
        }

        IReadOnlyList<string> FileIds(ref string why)
        {
            if (!root.TryGetProperty("files", out var value) || value.ValueKind == JsonValueKind.Null)
                return [];
            if (
                value.ValueKind == JsonValueKind.Array
                && value.EnumerateArray().All(id => id.ValueKind == JsonValueKind.String)
            )
                return [.. value.EnumerateArray().Select(id => id.GetString()!)];
            why = "files is no list of texts.";
            return [];
        }

        string Text(string name, ref string why)
        {
            if (!root.TryGetProperty(name, out var value) || value.ValueKind == JsonValueKind.Null)
                return "";
            if (value.ValueKind == JsonValueKind.String)
                return value.GetString()!;
            why = $"{name} is no text.";
            return "";
        }
    }
}
