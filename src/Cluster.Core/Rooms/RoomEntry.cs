using ActorCluster.Rooms;

namespace ActorCluster.ChatRooms;

/// <summary>The kind of an entry in a room's history.</summary>
public enum RoomEntryKind
{
    /// <summary>The user made the room.</summary>
    Created,

    /// <summary>The user joined it.</summary>
    Joined,

    /// <summary>The user left it.</summary>
    Left,

    /// <summary>The user said something.</summary>
    Said,

    /// <summary>The user gave a message another text.</summary>
    Edited,

    /// <summary>The user deleted a message.</summary>
    Deleted,

    /// <summary>The user reacted to a message, or took that back.</summary>
    Reacted,

    /// <summary>The user did what <see cref="RoomEntry.Act"/> says.</summary>
    Did,

    /// <summary>The user pinned the message <see cref="RoomEntry.Of"/>, or with <see cref="RoomEntry.IsOff"/> unpinned it.</summary>
    Pinned,
}

/// <summary>An event in a room.</summary>
/// <param name="Seq">The sequence number, from 1 and without gaps.</param>
/// <param name="At">When the room accepted the event, by the clock of the node that hosted it.</param>
/// <param name="Kind">The kind.</param>
/// <param name="User">The user's name.</param>
/// <param name="Text">
/// What was said, the new text, the emoji, the title or topic; else empty. A message reads as it does now, after all changes.
/// </param>
public sealed record RoomEntry(long Seq, DateTimeOffset At, RoomEntryKind Kind, string User, string Text)
{
    /// <summary>Sequence of the message that was changed, or that this one answers; 0 for none.</summary>
    public long Of { get; init; }

    /// <summary>A message that was deleted, or a reaction or pin that was taken back.</summary>
    public bool IsOff { get; init; }

    /// <summary>With <see cref="RoomEntryKind.Did"/>.</summary>
    public RoomAct? Act { get; init; }

    /// <summary>To whom it was done; empty where it concerns the room.</summary>
    public string Whom { get; init; } = "";

    internal static RoomEntry From(RoomItem item) => item.Event.Describe(
        new RoomEntry(item.Seq, DateTimeOffset.FromUnixTimeMilliseconds(item.AtUnixMs), RoomEntryKind.Did, item.Event.User, ""));
}
