using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>The result of <see cref="ClusterClient.InfoAsync"/>.</summary>
public sealed record RoomDetails
{
    private readonly ComparableJson? _data;

    /// <summary>The display title; empty for none.</summary>
    public string Title { get; init; } = "";

    /// <summary>The topic; empty for none.</summary>
    public string Topic { get; init; } = "";

    /// <summary>The type that the application has assigned to the room; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>
    /// The JSON value that the application has attached to the room; null for none. Record equality compares it by its
    /// compact JSON text.
    /// </summary>
    public JsonElement? Data
    {
        get => _data?.Value;
        init => _data = ComparableJson.From(value);
    }

    /// <summary>The number of members.</summary>
    public int Members { get; init; }

    /// <summary>The room's newest sequence number.</summary>
    public long Head { get; init; }

    /// <summary>
    /// Whether the user is an administrator of the room, who has an owner's permissions regardless of their role.
    /// </summary>
    public bool IsAdmin { get; init; }
}
