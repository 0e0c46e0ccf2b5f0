using System.Text.Json;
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

    /// <summary>The user gave the room <see cref="RoomEntry.Type"/> and <see cref="RoomEntry.Data"/>.</summary>
    DataSet,

    /// <summary>The user blocked the other user of a conversation, or with <see cref="RoomEntry.IsOff"/> ended that.</summary>
    Blocked,

    /// <summary>The user was erased, and their id has lost the rights that it still had in the room.</summary>
    Erased,
}

/// <summary>An event in a room.</summary>
/// <param name="Seq">The sequence number, from 1 and without gaps.</param>
/// <param name="At">When the room accepted the event, by the clock of the node that hosted it.</param>
/// <param name="Kind">The kind.</param>
/// <param name="User">The user's id; empty in a system message.</param>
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

    /// <summary>The application's type of the message or the room; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>The application's JSON value on the message or the room; null for none. It is parsed at each call.</summary>
    public JsonElement? Data
    {
        get => CustomData.ValueOf(DataText);
        init => DataText = CustomData.TextOf(value);
    }

    /// <summary>Whether it is a message that the server posted, and not a user.</summary>
    public bool IsSystem => Kind == RoomEntryKind.Said && User.Length == 0;

    /// <summary>Whether it is a message that was edited.</summary>
    public bool IsEdited { get; init; }

    /// <summary>Of a streamed message, and of the <see cref="RoomEntryKind.Edited"/> entry that ends it with its whole text.</summary>
    public StreamState Stream { get; init; }

    /// <summary>The files of a message.</summary>
    public IReadOnlyList<MessageFile> Files { get; init; } = ValueList<MessageFile>.Empty;

    /// <summary>The reactions to a message, the earliest first.</summary>
    public IReadOnlyList<MessageReaction> Reactions { get; init; } = ValueList<MessageReaction>.Empty;

    internal string DataText { get; init; } = "";

    internal static RoomEntry From(RoomItem item)
    {
        var facts = item.Event.Describe();
        var text = facts.Kind == RoomEntryKind.Created ? "" : facts.Text ?? ""; // A new room's topic is in its RoomInfo.
        return new RoomEntry(
            item.Seq,
            DateTimeOffset.FromUnixTimeMilliseconds(item.AtUnixMs),
            facts.Kind,
            item.Event.User,
            text
        )
        {
            Of = facts.Reply > 0 ? facts.Reply : facts.Of,
            IsOff = facts.IsOff || facts.IsDeleted,
            Act = facts.Act as RoomAct?,
            Whom = facts.Act is null or RoomAct ? facts.Whom : "", // The acts of a conference are in its own entries.
            Type = facts.Type,
            DataText = facts.Data,
            IsEdited = facts.IsEdited,
            Stream = facts.Stream,
            Files = ListOf(facts.Files, MessageFile.Of),
            Reactions = ListOf(facts.Reactions, reaction => new MessageReaction(
                reaction.Emoji,
                new ValueList<string>(reaction.Users)
            )),
        };
    }

    private static ValueList<TShown> ListOf<T, TShown>(IReadOnlyList<T> items, Func<T, TShown> show) =>
        items.Count == 0 ? ValueList<TShown>.Empty : new([.. items.Select(show)]);
}
