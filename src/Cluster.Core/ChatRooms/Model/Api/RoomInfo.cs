using System.Text.Json;

namespace ActorCluster.ChatRooms;

/// <summary>The description of a chat room.</summary>
/// <param name="Room">The room's name, in the form that can be passed to other calls.</param>
public sealed record RoomInfo(string Room)
{
    /// <summary>The display title; if it is empty, the room's name is used.</summary>
    public string Title { get; init; } = "";

    /// <summary>The topic; empty for none.</summary>
    public string Topic { get; init; } = "";

    /// <summary>The application's type of the room; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>The application's JSON value on the room; null for none. It is parsed at each call.</summary>
    public JsonElement? Data
    {
        get => CustomData.ValueOf(DataText);
        init => DataText = CustomData.TextOf(value);
    }

    /// <summary>The number of members.</summary>
    public int Members { get; init; }

    /// <summary>The sequence number of the room's newest event.</summary>
    public long Head { get; init; }

    internal string DataText { get; init; } = "";

    /// <summary>Whether the client that requested the description is an administrator of the room.</summary>
    internal bool IsForAdmin { get; init; }
}

/// <summary>A member of a room.</summary>
/// <param name="User">The user's id.</param>
/// <param name="Role">The user's role in the room.</param>
public sealed record MemberRole(string User, RoomRole Role);

/// <summary>A page of the directory of public rooms.</summary>
/// <param name="Rooms">The rooms without their data, by name in the database's sort order.</param>
/// <param name="Next">
/// The cursor of the next page; empty if this is the last. A short page need not be the last.
/// </param>
public sealed record DirectoryPage(IReadOnlyList<RoomInfo> Rooms, string Next);
