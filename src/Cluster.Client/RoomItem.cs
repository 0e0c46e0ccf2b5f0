using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>The kind of an item in a room's stream.</summary>
public enum RoomItemKind
{
    /// <summary><see cref="RoomItem.User"/> made the room and is its first member.</summary>
    Created,

    /// <summary><see cref="RoomItem.User"/> became a member.</summary>
    Joined,

    /// <summary><see cref="RoomItem.User"/> is no member any more.</summary>
    Left,

    /// <summary><see cref="RoomItem.User"/> said <see cref="RoomItem.Text"/>.</summary>
    Message,

    /// <summary>A run of joins and leaves in a large room, told as counts.</summary>
    Digest,

    /// <summary>A kind that this version does not know. It is delivered so that the sequences stay gapless.</summary>
    Unknown,

    /// <summary>Conferences: <see cref="RoomItem.User"/> made it.</summary>
    Scheduled,

    /// <summary>Conferences: <see cref="RoomItem.User"/> waits to be let in.</summary>
    Waits,

    /// <summary>
    /// <see cref="RoomItem.User"/> did <see cref="RoomItem.Deed"/>: in a conference, or to a room or somebody's role in it.
    /// </summary>
    Did,

    /// <summary>The message <see cref="RoomItem.Of"/> reads <see cref="RoomItem.Text"/> from now on.</summary>
    Edited,

    /// <summary>The text of the message <see cref="RoomItem.Of"/> is gone.</summary>
    Deleted,

    /// <summary>
    /// <see cref="RoomItem.User"/> gave the message <see cref="RoomItem.Of"/> the emoji <see cref="RoomItem.Text"/>, or took it
    /// back.
    /// </summary>
    Reacted,

    /// <summary>
    /// <see cref="RoomItem.User"/> pinned the message <see cref="RoomItem.Of"/>, or with <see cref="RoomItem.IsTakenBack"/>
    /// unpinned it.
    /// </summary>
    Pinned,

    /// <summary>The room's type and data are <see cref="RoomItem.Type"/> and <see cref="RoomItem.Data"/> from now on.</summary>
    Data,

    /// <summary>The user blocked the other user of the conversation, or with <see cref="RoomItem.IsTakenBack"/> ended that.</summary>
    Blocked,

    /// <summary>The user was erased, and their id has lost the rights that it still had in the room.</summary>
    Erased,
}

/// <summary>One item of a room's stream. It covers the sequences <paramref name="From"/> to <paramref name="Seq"/>.</summary>
/// <param name="From">The first sequence covered: the last item's <see cref="Seq"/> + 1. Equal to <see cref="Seq"/> but in digests.</param>
/// <param name="Seq">The last sequence covered, from 1.</param>
/// <param name="Kind">What happened.</param>
/// <param name="User">The acting user; empty in a digest.</param>
/// <param name="Text">What was said, which may be empty; what a message reads now, a reaction's emoji, a room's new title or topic.</param>
/// <param name="At">When the room recorded it, in the server's clock.</param>
/// <param name="JoinedCount">Digests: how many joined.</param>
/// <param name="LeftCount">Digests: how many left.</param>
/// <param name="Members">Digests: how many members the room has after it.</param>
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

    /// <summary>What was done, in items that are <see cref="RoomItemKind.Did"/>; null in all others.</summary>
    public ConferenceDeed? Deed { get; init; }

    /// <summary>Messages: the sequence of the one that this one answers; 0 for none.</summary>
    public long Reply { get; init; }

    /// <summary>Messages: the text is not the first one.</summary>
    public bool IsEdited { get; init; }

    /// <summary>Of a streamed message, and of the <see cref="RoomItemKind.Edited"/> item that ends it with its whole text.</summary>
    public StreamState Stream { get; init; }

    /// <summary>Messages: the text is gone.</summary>
    public bool IsDeleted { get; init; }

    /// <summary>Messages: who reacted, by emoji. What comes later is told by items of its own.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Reactions
    {
        get => field ?? NoReactions;
        init;
    }

    /// <summary>Messages: what it carries; <see cref="ClusterClient.OpenFileAsync"/> gets them.</summary>
    public IReadOnlyList<RoomFile> Files
    {
        get => field ?? [];
        init;
    }

    /// <summary>Edited, deleted, reacted: the sequence of the message that is meant; 0 in all others.</summary>
    public long Of { get; init; }

    /// <summary>Edited: another change followed, which has an item of its own; there is no text.</summary>
    public bool IsSuperseded { get; init; }

    /// <summary>Reacted and Pinned: the emoji or the pin was taken back.</summary>
    public bool IsTakenBack { get; init; }

    /// <summary>Message, Created and Data: the application's type of the message or room; empty for none.</summary>
    public string Type
    {
        get => field ?? "";
        init => field = value is "" ? null : value;
    }

    /// <summary>
    /// Message, Created and Data: the application's JSON value; null for none. Edited: the message's new data; null if it is
    /// unchanged. Items compare it by its compact JSON text.
    /// </summary>
    public JsonElement? Data
    {
        get => _data?.Value;
        init => _data = ComparableJson.Of(value);
    }

    /// <summary>Messages: the server posted it, and <see cref="User"/> is empty.</summary>
    public bool IsSystem { get; init; }
}

/// <summary>Items of one room, the next ones after those delivered before.</summary>
/// <param name="Room">The room.</param>
/// <param name="Items">At least one, in order.</param>
public sealed record RoomItems(string Room, IReadOnlyList<RoomItem> Items);

/// <summary>
/// The stream of a room ended without a <see cref="ClusterClient.LeaveAsync"/> of this client. The room's cursor is forgotten.
/// </summary>
/// <param name="Room">The room.</param>
/// <param name="Code">Why, as a code: <see cref="ErrorCodes.NotInRoom"/> as a rule.</param>
/// <param name="Message">Why, for people.</param>
public sealed record RoomEnded(string Room, string Code, string Message);

/// <summary>
/// Items have expired before they were delivered, or the client was disconnected and missed more than
/// <see cref="ClusterClientOptions.NewestMax"/>.
/// </summary>
/// <param name="Room">The room.</param>
/// <param name="After">
/// Items between the last delivered item and this sequence number were skipped; <see cref="ClusterClient.HistoryAsync"/> returns
/// them.
/// </param>
public sealed record RoomSkipped(string Room, long After);

/// <summary>A room no longer has its newest items.</summary>
/// <param name="Room">The room.</param>
/// <param name="After">The last item that still stands. Edits and deletions after it are undone too, so read earlier pages again.</param>
public sealed record RoomRewound(string Room, long After);

/// <summary>A user is typing. The notification is repeated every 5 s.</summary>
/// <param name="Room">The room.</param>
/// <param name="User">The user's name.</param>
public sealed record RoomTyping(string Room, string User);

/// <summary>The answer to <see cref="ClusterClient.JoinAsync"/>.</summary>
/// <param name="Seq">The sequence number of the user's join.</param>
/// <param name="Members">How many members the room has after the item <see cref="Head"/>, the user included.</param>
public readonly record struct Joined(long Seq, int Members)
{
    private readonly long? _head;
    private readonly long? _after;

    /// <summary>The room's newest sequence when it was answered.</summary>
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

/// <summary>The answer to <see cref="ClusterClient.HistoryAsync"/>.</summary>
/// <param name="Items">In order; fewer than asked for where the answer would be too large.</param>
/// <param name="Head">The room's newest sequence: there is more while the last item's <see cref="RoomItem.Seq"/> is below it.</param>
/// <param name="IsStale">
/// Whether the database is unavailable and the page comes from the node's cache of a room to which this connection subscribes.
/// Items that others have received since may be missing.
/// </param>
public sealed record HistoryPage(IReadOnlyList<RoomItem> Items, long Head, bool IsStale = false)
{
    /// <summary>
    /// The sequence number of the oldest item that the user can read. It is above 0 only if some requested items are no longer
    /// kept, or are not visible to this user.
    /// </summary>
    public long Begins { get; init; }
}
