namespace ActorCluster.ChatRooms;

/// <summary>The state of a chat room other than its members, as snapshots store it.</summary>
/// <param name="IsOwned">
/// Whether the room uses the owner role. Direct conversations do not, and rooms that an upgrade has taken over
/// start without it.
/// </param>
/// <param name="IsClosed">Whether the room is closed to messages and joins.</param>
/// <param name="Banned">The banned users, in ordinal order.</param>
/// <param name="Invited">The invited users, in ordinal order.</param>
internal sealed record ChatRoomMetadata(
    bool IsOwned,
    bool IsClosed,
    IReadOnlyList<string> Banned,
    IReadOnlyList<string> Invited
)
{
    /// <summary>The value for a snapshot that has none of this state.</summary>
    public static readonly ChatRoomMetadata None = new(false, false, [], []);

    /// <summary>
    /// The sender of each invitation in <see cref="Invited"/>; empty if the snapshot does not record the senders.
    /// </summary>
    public IReadOnlyList<string> InvitedBy { get; init; } = [];

    /// <summary>The users who had the guest role when they left, and get it again when they rejoin.</summary>
    public IReadOnlyList<string> FormerGuests { get; init; } = [];

    /// <summary>
    /// The owner whose leave left the room without one, and who may rejoin as its owner; empty for none.
    /// </summary>
    public string LastOwner { get; init; } = "";

    /// <summary>The users of a conversation who have blocked the other.</summary>
    public IReadOnlyList<string> Blockers { get; init; } = [];

    /// <summary>
    /// The ids in a conversation whose users were erased, each with the first event that the id may read.
    /// </summary>
    public IReadOnlyList<(string User, long Seq)> FirstReadable { get; init; } = [];

    /// <summary>The messages that are still being streamed, each with its author.</summary>
    public IReadOnlyList<(long Seq, string User)> OpenMessages { get; init; } = [];

    /// <inheritdoc cref="IRoomRules.DeletedSeq" />
    public long DeletedSeq { get; init; }

    /// <inheritdoc cref="IRoomRules.SharesHistory" />
    public bool SharesHistory { get; init; }
}
