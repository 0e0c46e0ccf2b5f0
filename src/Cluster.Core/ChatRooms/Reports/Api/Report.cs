using ActorCluster.ChatRooms;

namespace ActorCluster.Reports;

/// <summary>A user's report of a message, or of another member of a room.</summary>
/// <param name="Id">Later reports have higher ids.</param>
/// <param name="At">When it was made.</param>
/// <param name="Room">The room, as <c>IChatRooms</c> takes it.</param>
/// <param name="User">The reported user, who is the message's author.</param>
/// <param name="Reporter">The user who has made it; empty once they are erased.</param>
/// <param name="Reason">The reporter's words; empty once they are erased.</param>
public sealed record Report(long Id, DateTimeOffset At, string Room, string User, string Reporter, string Reason)
{
    /// <summary>The room's title at the time of the report; empty for none.</summary>
    public string Title { get; init; } = "";

    /// <summary>
    /// The message as it was at the time of the report, without reactions; null for a report of a user. The contents of
    /// its files are not copied.
    /// </summary>
    public RoomEntry? Message => Item is null ? null : RoomEntry.From(Item);

    /// <summary>
    /// In a queue, how many open reports the same text of this message has, or this member. It lists the first five.
    /// </summary>
    public int Count { get; init; } = 1;

    /// <summary>Null while the report is open.</summary>
    public ReportDecision? Decision { get; init; }

    /// <summary>
    /// Who has decided it. It is empty while the report is open, for the application, and after an erasure.
    /// </summary>
    public string Moderator { get; init; } = "";

    /// <summary>Null while the report is open.</summary>
    public DateTimeOffset? DecidedAt { get; init; }

    internal RoomItem? Item { get; init; }

    /// <summary>The room's newest event at the time of the report.</summary>
    internal long Head { get; init; }
}

/// <summary>What a moderator does about a report. A decision that does nothing dismisses it.</summary>
public sealed record ReportDecision
{
    /// <summary>Whether the reported message is deleted.</summary>
    public bool Deletes { get; init; }

    /// <summary>
    /// Whether the user is banned from the report's room, and from each room that the removal covers.
    /// </summary>
    public bool Bans { get; init; }

    /// <summary>
    /// Whether all messages that the user has written from <see cref="Since"/> to <see cref="Until"/> are deleted, in
    /// each room that the moderator may moderate.
    /// </summary>
    public bool Removes { get; init; }

    /// <summary>The beginning of the removal's period; null for none.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The end of the removal's period; null for none.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>What the user is told, in up to 1,000 characters. After a dismissal they are told nothing.</summary>
    public string Reason { get; init; } = "";

    /// <summary>Whether it does nothing to the user.</summary>
    public bool IsDismissal => !Deletes && !Bans && !Removes;
}
