using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>The kind of an item in a room's stream.</summary>
public enum RoomItemKind
{
    /// <summary><see cref="RoomItem.User"/> created the room and is its first member.</summary>
    Created,

    /// <summary><see cref="RoomItem.User"/> became a member.</summary>
    Joined,

    /// <summary><see cref="RoomItem.User"/> is no longer a member.</summary>
    Left,

    /// <summary><see cref="RoomItem.User"/> sent a message with <see cref="RoomItem.Text"/>.</summary>
    Message,

    /// <summary>A series of joins and leaves in a large room, summarized as counts.</summary>
    Digest,

    /// <summary>
    /// A kind that this version does not know. It is delivered so that the sequence numbers have no gaps.
    /// </summary>
    Unknown,

    /// <summary>Conferences: <see cref="RoomItem.User"/> created the conference.</summary>
    Scheduled,

    /// <summary>Conferences: <see cref="RoomItem.User"/> is waiting to be admitted.</summary>
    Waits,

    /// <summary>
    /// <see cref="RoomItem.User"/> performed the action <see cref="RoomItem.Deed"/> in a conference, on a room, or on a
    /// user's role.
    /// </summary>
    Did,

    /// <summary>The text of the message <see cref="RoomItem.Of"/> was changed to <see cref="RoomItem.Text"/>.</summary>
    Edited,

    /// <summary>The text of the message <see cref="RoomItem.Of"/> was deleted.</summary>
    Deleted,

    /// <summary>
    /// <see cref="RoomItem.User"/> added the emoji <see cref="RoomItem.Text"/> to the message
    /// <see cref="RoomItem.Of"/>, or removed it if <see cref="RoomItem.IsTakenBack"/> is true.
    /// </summary>
    Reacted,

    /// <summary>
    /// <see cref="RoomItem.User"/> pinned the message <see cref="RoomItem.Of"/>, or with
    /// <see cref="RoomItem.IsTakenBack"/> unpinned it.
    /// </summary>
    Pinned,

    /// <summary>
    /// The room's type and data are <see cref="RoomItem.Type"/> and <see cref="RoomItem.Data"/> from now on.
    /// </summary>
    Data,

    /// <summary>
    /// The user blocked the other user of the conversation, or removed the block if <see cref="RoomItem.IsTakenBack"/>
    /// is true.
    /// </summary>
    Blocked,

    /// <summary>
    /// The personal data of <see cref="RoomItem.User"/> was erased, and that user id no longer has any rights in the
    /// room.
    /// </summary>
    Erased,

    /// <summary>The user deleted the room. This ends its stream.</summary>
    RoomDeleted,
}

/// <summary>
/// One item of a room's stream. It covers the sequence numbers <paramref name="From"/> to <paramref name="Seq"/>.
/// </summary>
/// <param name="From">
/// The first sequence number covered, which is the previous item's <see cref="Seq"/> + 1. It equals <see cref="Seq"/>,
/// except in digests.
/// </param>
/// <param name="Seq">The last sequence number covered. The numbers start at 1.</param>
/// <param name="Kind">The kind of item.</param>
/// <param name="User">The acting user; empty in a digest.</param>
/// <param name="Text">
/// Depending on the kind: a message's text, which may be empty, its edited text, a reaction's emoji, or a room's new
/// title or topic.
/// </param>
/// <param name="At">The time at which the room recorded the item, by the server's clock.</param>
/// <param name="JoinedCount">Digests: how many joined.</param>
/// <param name="LeftCount">Digests: how many left.</param>
/// <param name="Members">Digests: how many members the room has after these joins and leaves.</param>
public readonly record struct RoomItem(
    long From,
    long Seq,
    RoomItemKind Kind,
    string User,
    string Text,
    DateTimeOffset At,
    int JoinedCount = 0,
    int LeftCount = 0,
    int Members = 0
)
{
    private static readonly IReadOnlyDictionary<string, IReadOnlyList<string>> NoReactions =
        new Dictionary<string, IReadOnlyList<string>>();

    private readonly ComparableJson? _data;

    /// <summary>The action of a <see cref="RoomItemKind.Did"/> item; null for all other kinds.</summary>
    public ConferenceDeed? Deed { get; init; }

    /// <summary>Messages: the sequence number of the message that this one replies to; 0 for none.</summary>
    public long Reply { get; init; }

    /// <summary>
    /// The sequence number of the message within the thread that this one answers; 0 if it replies to the thread as a
    /// whole.
    /// </summary>
    public long Answers { get; init; }

    /// <summary>
    /// The sequence number of the event that ended a streamed message; otherwise 0. The message is unread until the
    /// read position reaches that event.
    /// </summary>
    public long EndSeq { get; init; }

    /// <summary>Messages: whether the text has been edited.</summary>
    public bool IsEdited { get; init; }

    /// <summary>
    /// The state of a streamed message. It is also set on the <see cref="RoomItemKind.Edited"/> item that ends the
    /// message and carries its whole text.
    /// </summary>
    public StreamState Stream { get; init; }

    /// <summary>Messages: whether the text has been deleted.</summary>
    public bool IsDeleted { get; init; }

    /// <summary>Messages: the users who have reacted, by emoji. Later reactions arrive as separate items.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Reactions
    {
        get => field ?? NoReactions;
        init;
    }

    /// <summary>Messages: the attached files. <see cref="ClusterClient.OpenFileAsync"/> downloads them.</summary>
    public IReadOnlyList<RoomFile> Files
    {
        get => field ?? [];
        init;
    }

    /// <summary>
    /// The sequence number of the message that an edit, deletion, reaction or pin applies to; 0 for other kinds.
    /// </summary>
    public long Of { get; init; }

    /// <summary>
    /// Edited: whether a later change, which has its own item, has replaced this edit. This item then has no text.
    /// </summary>
    public bool IsSuperseded { get; init; }

    /// <summary>Reacted, Pinned and Blocked: whether the reaction, pin or block was removed.</summary>
    public bool IsTakenBack { get; init; }

    /// <summary>Message, Created and Data: the application's type of the message or room; empty for none.</summary>
    public string Type
    {
        get => field ?? "";
        init => field = value is "" ? null : value;
    }

    /// <summary>
    /// Message, Created and Data: the application's JSON value; null for none. Edited: the message's new data; null if
    /// the data is unchanged. Record equality compares the value by its compact JSON text.
    /// </summary>
    public JsonElement? Data
    {
        get => _data?.Value;
        init => _data = ComparableJson.From(value);
    }

    /// <summary>Messages: whether the server posted the message. <see cref="User"/> is then empty.</summary>
    public bool IsSystem { get; init; }
}

/// <summary>The next items of one room's stream.</summary>
/// <param name="Room">The room.</param>
/// <param name="Items">At least one, in order.</param>
public sealed record RoomItems(string Room, IReadOnlyList<RoomItem> Items);

/// <summary>
/// The stream of a room ended although this client did not call <see cref="ClusterClient.LeaveAsync"/>. The client
/// forgets its position in that stream.
/// </summary>
/// <param name="Room">The room.</param>
/// <param name="Code">The reason as an error code, usually <see cref="ErrorCodes.NotInRoom"/>.</param>
/// <param name="Message">A human-readable reason.</param>
public sealed record RoomEnded(string Room, string Code, string Message);

/// <summary>
/// Items have expired before they were delivered, or the client was disconnected and missed more than
/// <see cref="ClusterClientOptions.NewestMax"/>.
/// </summary>
/// <param name="Room">The room.</param>
/// <param name="After">
/// Items between the last delivered item and this sequence number were skipped;
/// <see cref="ClusterClient.HistoryAsync"/> returns those that have not expired.
/// </param>
public sealed record RoomSkipped(string Room, long After);

/// <summary>The server's database has lost a room's newest items, after a restore or a database fail-over.</summary>
/// <param name="Room">The room.</param>
/// <param name="After">
/// The sequence number of the last item that still exists. Edits and deletions after it are undone too, so read earlier
/// pages again.
/// </param>
public sealed record RoomRewound(string Room, long After);

/// <summary>A user is typing. The notification is repeated every 5 s.</summary>
/// <param name="Room">The room.</param>
/// <param name="User">The user's id, not the display name.</param>
public sealed record RoomTyping(string Room, string User);

/// <summary>The result of <see cref="ClusterClient.JoinAsync"/>.</summary>
/// <param name="Seq">The sequence number of the user's join.</param>
/// <param name="Members">How many members the room has after the item <see cref="Head"/>, the user included.</param>
public readonly record struct Joined(long Seq, int Members)
{
    private readonly long? _head;
    private readonly long? _after;

    /// <summary>The room's newest sequence number at the time of the reply.</summary>
    public long Head
    {
        get => _head ?? Seq;
        init => _head = value == Seq ? null : value;
    }

    /// <summary>
    /// The sequence number after which the stream begins. It equals <see cref="Seq"/>, except after
    /// <see cref="ClusterClient.JoinNewestAsync"/>.
    /// </summary>
    public long After
    {
        get => _after ?? Seq;
        init => _after = value == Seq ? null : value;
    }
}

/// <summary>The result of <see cref="ClusterClient.HistoryAsync"/>.</summary>
/// <param name="Items">The items, in order. There are fewer than requested if the reply would be too large.</param>
/// <param name="Head">
/// The room's newest sequence number. More items follow if the last item's <see cref="RoomItem.Seq"/> is below it.
/// </param>
/// <param name="IsStale">
/// Whether the database is unavailable and the page comes from the node's cache of a room to which this connection
/// subscribes. Items that others have received since may be missing.
/// </param>
public sealed record HistoryPage(IReadOnlyList<RoomItem> Items, long Head, bool IsStale = false)
{
    /// <summary>
    /// The sequence number of the oldest item that the user can read. It is above 0 only if some requested items are no
    /// longer kept, or are not visible to this user.
    /// </summary>
    public long Begins { get; init; }
}
