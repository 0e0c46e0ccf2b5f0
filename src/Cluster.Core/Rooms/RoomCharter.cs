namespace ActorCluster.Rooms;

/// <summary>What a room is beside its members, for snapshots.</summary>
/// <param name="IsOwned">It has owners.</param>
/// <param name="IsClosed">Nobody speaks in it or joins it.</param>
/// <param name="Banned">Who cannot come back, in ordinal order.</param>
/// <param name="Invited">Who may join, in ordinal order.</param>
internal sealed record RoomCharter(
    bool IsOwned,
    bool IsClosed,
    IReadOnlyList<string> Banned,
    IReadOnlyList<string> Invited
)
{
    /// <summary>As rooms were before there were owners.</summary>
    public static readonly RoomCharter None = new(false, false, [], []);

    /// <summary>Who invited each of <see cref="Invited"/>; empty where a snapshot does not say.</summary>
    public IReadOnlyList<string> InvitedBy { get; init; } = [];

    /// <summary>Who left as a guest, and comes back as one.</summary>
    public IReadOnlyList<string> FormerGuests { get; init; } = [];

    /// <summary>Who left the room without an owner, and may take it back; empty for nobody.</summary>
    public string LastOwner { get; init; } = "";

    /// <summary>The users of a conversation who have blocked the other.</summary>
    public IReadOnlyList<string> Blockers { get; init; } = [];

    /// <summary>The ids in a conversation whose users were erased, each with the first event that the id may read.</summary>
    public IReadOnlyList<(string User, long Seq)> FirstReadable { get; init; } = [];

    /// <summary>The messages that are still being written, each with its author.</summary>
    public IReadOnlyList<(long Seq, string User)> OpenMessages { get; init; } = [];
}
