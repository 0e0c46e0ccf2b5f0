using System.Text.Json;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The public description of a room event, apart from its user and time. <see cref="RoomEntry"/>, the items of the
/// client protocol, webhook bodies and the user export are all made from it.
/// </summary>
/// <param name="Kind">The kind of the history entry, which also decides the type of its webhook.</param>
internal readonly record struct EventFacts(RoomEntryKind Kind)
{
    /// <summary>The sequence number of the message that the event changes; 0 for none.</summary>
    public long MessageSeq { get; init; }

    /// <summary>A <see cref="RoomAct"/>, or an action of another kind of room; null for none.</summary>
    public Enum? Act { get; init; }

    /// <summary>The user whom the action concerns; empty for none.</summary>
    public string Whom { get; init; } = "";

    /// <summary>The title of a new room.</summary>
    public string Title { get; init; } = "";

    /// <summary>The text; null if the event has none, which differs from the empty text.</summary>
    public string? Text { get; init; }

    /// <summary>Whether the event is a message that the server posted, and not a user.</summary>
    public bool IsSystem { get; init; }

    /// <summary>The application's name for the meaning of <see cref="Data"/>; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>The application's data as compact JSON (see <see cref="CustomData"/>); empty for none.</summary>
    public string Data { get; init; } = "";

    /// <summary>The sequence number of the message that this one replies to; 0 for none.</summary>
    public long Reply { get; init; }

    /// <inheritdoc cref="ChatRooms.ChatMessage.Answers" />
    public long Answers { get; init; }

    /// <inheritdoc cref="SayCommand.IsInRoom" />
    public bool IsInRoom { get; init; }

    /// <inheritdoc cref="RoomEntry.EndSeq" />
    public long EndedBy { get; init; }

    /// <summary>Whether the event undoes an earlier one of its kind, such as a reaction or a pin.</summary>
    public bool IsOff { get; init; }

    public bool IsDeleted { get; init; }

    public bool IsEdited { get; init; }

    public StreamState Stream { get; init; }

    public IReadOnlyList<RoomFile> Files { get; init; } = [];

    public IReadOnlyList<Reaction> Reactions { get; init; } = [];

    /// <summary>Writes the fields that are specific to this event; null for none.</summary>
    public Action<Utf8JsonWriter>? OwnFields { get; init; }

    /// <summary>
    /// Writes the values that are set, as the fields of an item (docs/client-protocol.md, "Room streams").
    /// </summary>
    public void Write(Utf8JsonWriter json)
    {
        if (MessageSeq > 0)
            json.WriteNumber("of"u8, MessageSeq);
        if (Act is not null)
            json.WriteString("act"u8, EnumNames.Of(Act));
        if (Whom.Length > 0)
            json.WriteString("whom"u8, Whom);
        if (Title.Length > 0)
            json.WriteString("title"u8, Title);
        if (Text is not null)
            json.WriteString("text"u8, Text);
        if (IsSystem)
            json.WriteBoolean("system"u8, true);
        CustomData.Write(json, Type, Data);
        if (Reply > 0)
            json.WriteNumber("reply"u8, Reply);
        if (Answers > 0)
            json.WriteNumber("answers"u8, Answers);
        if (IsInRoom)
            json.WriteBoolean("inRoom"u8, true);
        if (EndedBy > 0)
            json.WriteNumber("endSeq"u8, EndedBy);
        if (IsOff)
            json.WriteBoolean("off"u8, true);
        if (IsDeleted)
            json.WriteBoolean("deleted"u8, true);
        if (IsEdited)
            json.WriteBoolean("edited"u8, true);
        if (Stream != StreamState.None)
            json.WriteString("stream"u8, EnumNames.Of(Stream));
        if (Files.Count > 0)
            WriteFiles(json, "files");
        if (Reactions.Count > 0)
            WriteReactions(json);
        OwnFields?.Invoke(json);
    }

    public void WriteFiles(Utf8JsonWriter json, string field)
    {
        json.WriteStartArray(field);
        foreach (var file in Files)
        {
            json.WriteStartObject();
            json.WriteString("id", file.Id);
            json.WriteString("name", file.Name);
            json.WriteString("type", file.Type);
            json.WriteNumber("bytes", file.Bytes);
            if (file.Thumbnail is var (id, width, height))
            {
                json.WriteString("thumbnail", id);
                json.WriteNumber("width", width);
                json.WriteNumber("height", height);
            }
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    private void WriteReactions(Utf8JsonWriter json)
    {
        json.WriteStartObject("reactions");
        foreach (var (emoji, users) in Reactions)
        {
            json.WriteStartArray(emoji);
            foreach (var user in users)
                json.WriteStringValue(user);
            json.WriteEndArray();
        }
        json.WriteEndObject();
    }
}
