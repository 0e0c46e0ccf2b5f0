using System.Text.Json;

namespace ActorCluster.ChatRooms;

/// <summary>The kind of an entry in a room's history.</summary>
public enum RoomEntryKind
{
    /// <summary>The user created the room. A join that creates a room has this kind too.</summary>
    Created,

    /// <summary>The user joined the room.</summary>
    Joined,

    /// <summary>The user left the room.</summary>
    Left,

    /// <summary>The user posted a message.</summary>
    Said,

    /// <summary>The user edited a message.</summary>
    Edited,

    /// <summary>The user deleted a message.</summary>
    Deleted,

    /// <summary>The user added a reaction to a message, or removed it.</summary>
    Reacted,

    /// <summary>The user performed the action <see cref="RoomEntry.Act"/>.</summary>
    Did,

    /// <summary>
    /// The user pinned the message <see cref="RoomEntry.Of"/>, or with <see cref="RoomEntry.IsOff"/> unpinned it.
    /// </summary>
    Pinned,

    /// <summary>The user set the room's <see cref="RoomEntry.Type"/> and <see cref="RoomEntry.Data"/>.</summary>
    DataSet,

    /// <summary>
    /// The user blocked the other user of a conversation, or with <see cref="RoomEntry.IsOff"/> unblocked them.
    /// </summary>
    Blocked,

    /// <summary>The user was erased, and their id has lost the rights that it still had in the room.</summary>
    Erased,

    /// <summary>The user deleted the room. Later entries belong to another room of the same name.</summary>
    RoomDeleted,
}

/// <summary>An event in a room.</summary>
/// <param name="Seq">The sequence number, from 1 and without gaps.</param>
/// <param name="At">When the room accepted the event, by the clock of the node that hosted it.</param>
/// <param name="Kind">The kind.</param>
/// <param name="User">The user's id; empty in a system message.</param>
/// <param name="Text">
/// The message's text, the new text, the emoji, the title or the topic; otherwise empty. A message has its current
/// text, after all edits.
/// </param>
public sealed record RoomEntry(long Seq, DateTimeOffset At, RoomEntryKind Kind, string User, string Text)
{
    /// <summary>
    /// The sequence number of the message that was changed, or that this message replies to; 0 for none.
    /// </summary>
    public long Of { get; init; }

    /// <inheritdoc cref="ChatRooms.ChatMessage.Answers" />
    public long Answers { get; init; }

    /// <summary>
    /// The sequence number of the event that ended a streamed message; otherwise 0. The message is unread until the
    /// read position reaches that event.
    /// </summary>
    public long EndSeq { get; init; }

    /// <summary>Whether the message was deleted, or the entry undoes a reaction, pin or block.</summary>
    public bool IsOff { get; init; }

    /// <summary>The action of a <see cref="RoomEntryKind.Did"/> entry; otherwise null.</summary>
    public RoomAct? Act { get; init; }

    /// <summary>The user whom the action concerns; empty if it concerns the room.</summary>
    public string Whom { get; init; } = "";

    /// <summary>The application's type of the message or the room; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>
    /// The application's JSON value on the message or the room; null for none. It is parsed at each call.
    /// </summary>
    public JsonElement? Data
    {
        get => CustomData.ValueOf(DataText);
        init => DataText = CustomData.TextOf(value);
    }

    /// <summary>Whether it is a message that the server posted, and not a user.</summary>
    public bool IsSystem => Kind == RoomEntryKind.Said && User.Length == 0;

    /// <summary>Whether it is a message that was edited.</summary>
    public bool IsEdited { get; init; }

    /// <summary>
    /// The state of a streamed message. It is also set on the <see cref="RoomEntryKind.Edited"/> entry that ends the
    /// message with its whole text.
    /// </summary>
    public StreamState Stream { get; init; }

    /// <summary>The files of a message.</summary>
    public IReadOnlyList<MessageFile> Files { get; init; } = ValueList<MessageFile>.Empty;

    /// <summary>The reactions to a message, the earliest first.</summary>
    public IReadOnlyList<MessageReaction> Reactions { get; init; } = ValueList<MessageReaction>.Empty;

    internal string DataText { get; init; } = "";

    internal static RoomEntry From(RoomItem item)
    {
        var facts = item.Event.Describe();
        // The text of a creation is the room's topic, which applications read from RoomInfo instead.
        var text = facts.Kind == RoomEntryKind.Created ? "" : facts.Text ?? "";
        return new RoomEntry(
            item.Seq,
            DateTimeOffset.FromUnixTimeMilliseconds(item.AtUnixMs),
            facts.Kind,
            item.Event.User,
            text
        )
        {
            Of = facts.Reply > 0 ? facts.Reply : facts.MessageSeq,
            IsOff = facts.IsOff || facts.IsDeleted,
            Act = facts.Act as RoomAct?,
            Whom = facts.Act is null or RoomAct ? facts.Whom : "", // A conference's actions have their own entry type.
            Type = facts.Type,
            DataText = facts.Data,
            IsEdited = facts.IsEdited,
            Stream = facts.Stream,
            Answers = facts.Answers,
            EndSeq = facts.EndedBy,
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
