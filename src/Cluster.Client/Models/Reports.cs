namespace ActorCluster.Client;

/// <summary>A report in a moderator's queue.</summary>
/// <param name="Id">Its id.</param>
/// <param name="At">When it was made.</param>
/// <param name="Room">The room's address; empty for the conversation between the reporter and the user.</param>
/// <param name="User">The reported user.</param>
/// <param name="Reporter">The user who has made it; empty once they are erased.</param>
/// <param name="Reason">The reporter's words.</param>
public sealed record OpenReport(long Id, DateTimeOffset At, string Room, string User, string Reporter, string Reason)
{
    /// <summary>The room's title at the time of the report; empty for none.</summary>
    public string Title { get; init; } = "";

    /// <summary>The message as it was at the time of the report; null for a report of a user.</summary>
    public RoomItem? Message { get; init; }

    /// <summary>
    /// In a queue, how many open reports the same text of this message has, or this member. It lists the first five.
    /// </summary>
    public int Count { get; init; } = 1;
}

/// <summary>A page of a moderator's queue.</summary>
/// <param name="Reports">The reports, the newest first.</param>
/// <param name="Before">Pass it to get the next page; 0 if this is the last.</param>
public sealed record ReportPage(IReadOnlyList<OpenReport> Reports, long Before);

/// <summary>What a moderator does about a report. A decision that does nothing dismisses it.</summary>
public sealed record ModeratorDecision
{
    /// <summary>Whether the reported message is deleted.</summary>
    public bool Deletes { get; init; }

    /// <summary>
    /// Whether the user is banned from the report's room, and from each room that the removal covers.
    /// </summary>
    public bool Bans { get; init; }

    /// <summary>
    /// Whether all of the user's messages in the period are deleted, in each room that the moderator moderates.
    /// </summary>
    public bool Removes { get; init; }

    /// <summary>The beginning of the removal's period; null for none.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The end of the removal's period; null for none.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>What the user is told, in up to 1,000 characters.</summary>
    public string Reason { get; init; } = "";
}

/// <summary>The decision of a report that the user has made, or a decision against the user.</summary>
/// <param name="At">When it was decided.</param>
/// <param name="Room">The room's address.</param>
/// <param name="User">The reported user.</param>
public sealed record ReportOutcome(DateTimeOffset At, string Room, string User)
{
    /// <summary>The room's title at the time of the report; empty for none.</summary>
    public string Title { get; init; } = "";

    /// <summary>The id of the user's own report; 0 for a decision against the user.</summary>
    public long Report { get; init; }

    /// <summary>False if the report was dismissed.</summary>
    public bool IsUpheld { get; init; }

    /// <summary>The decision against the user; null for their own report.</summary>
    public ModeratorDecision? Decision { get; init; }

    /// <summary>The beginning of the user's message that the decision has deleted; otherwise null.</summary>
    public RoomItem? Message { get; init; }
}
