using System.Text.Json;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

internal enum FieldKind
{
    /// <summary>Any JSON value, which the field's parser checks.</summary>
    Other,
    Flag,

    /// <summary>An integer of 0 or more.</summary>
    Number,

    /// <summary>Milliseconds since 1970.</summary>
    Time,
    String,
}

/// <summary>A field of a command, as its descriptor declares it.</summary>
/// <param name="Name">Its name in JSON.</param>
/// <param name="Kind">Its type.</param>
/// <param name="IsOwn">
/// Whether it is parsed for this declaration, into <see cref="ClientFrame.Command.Values"/>. Other fields are
/// properties of the frame, such as those of <see cref="RoomFields"/>.
/// </param>
internal sealed record Field(string Name, FieldKind Kind, bool IsOwn)
{
    public static readonly Field Seq = Parsed("seq", FieldKind.Number);
    public static readonly Field Before = Parsed("before", FieldKind.Number);
    public static readonly Field Limit = Parsed("limit", FieldKind.Number);
    public static readonly Field Off = Parsed("off", FieldKind.Flag);
    public static readonly Field Since = Parsed("since", FieldKind.Time);
    public static readonly Field Until = Parsed("until", FieldKind.Time);
    public static readonly Field Text = Parsed("text", FieldKind.String) with
    {
        LengthMax = ChatRoom.TextCharactersMax,
    };
    public static readonly Field Type = Parsed("type", FieldKind.String) with
    {
        LengthMax = 64,
        Description = "The application's name for what data means.",
    };
    public static readonly Field Data = Parsed("data") with
    {
        Description =
            "The application's JSON value: at most 8,192 bytes without white space, nested at most 16 levels deep.",
    };

    /// <summary>The field's meaning, for the OpenAPI document.</summary>
    public string? Description { get; init; }

    /// <summary>The greatest length of a string, for the OpenAPI document. The command's rules enforce it.</summary>
    public int? LengthMax { get; init; }

    /// <summary>An own field that is missing rejects the command, unless its binding describes what is missing.</summary>
    public bool IsRequired { get; init; }

    public static Field Flag(string name) => new(name, FieldKind.Flag, IsOwn: true);

    public static Field Number(string name) => new(name, FieldKind.Number, IsOwn: true);

    public static Field String(string name) => new(name, FieldKind.String, IsOwn: true);

    /// <summary>Declares a field that is a property of the frame.</summary>
    public static Field Parsed(string name, FieldKind kind = FieldKind.Other) => new(name, kind, IsOwn: false);

    /// <summary>Returns the values of the own fields that were sent; null for none. An error is empty for none.</summary>
    public static Dictionary<string, object>? ReadOwn(JsonElement root, IEnumerable<Field> fields, out string error)
    {
        Dictionary<string, object>? values = null;
        error = "";
        foreach (var (name, kind, isOwn) in fields)
        {
            if (!isOwn || !root.TryGetProperty(name, out var sent) || sent.ValueKind == JsonValueKind.Null)
                continue;
            object? value = (kind, sent.ValueKind) switch
            {
                (FieldKind.Flag, _) => sent.ValueKind == JsonValueKind.True,
                (FieldKind.String, JsonValueKind.String) => sent.GetString(),
                (FieldKind.Number or FieldKind.Time, JsonValueKind.Number)
                    when sent.TryGetInt64(out var number) && number >= 0 => number,
                _ => null,
            };
            if (value is null)
                error = $"{name} must be {(kind == FieldKind.String ? "a string" : "an integer of 0 or more")}.";
            else
                (values ??= [])[name] = value;
        }

        return values;
    }
}
