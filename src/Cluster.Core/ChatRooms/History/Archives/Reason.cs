namespace ActorCluster.History;

/// <summary>Why a record, or a part of it, is left out. Scripts depend on the names.</summary>
/// <param name="Name">The key in a <see cref="HistoryReport"/>.</param>
/// <param name="Text">The explanation for the operator.</param>
internal sealed record Reason(string Name, string Text)
{
    public static readonly Reason AlreadyImported = new("already-imported", "An earlier import has added these.");

    public static readonly Reason BeforeImported = new(
        "before-imported",
        "An earlier import has added newer ones, and a room grows only at its end. "
            + "To get them, delete the room and import the oldest export first."
    )
    {
        NeedsAttention = true,
    };

    public static readonly Reason OtherKind = new(
        "other-kind",
        "The original has become public or private since an earlier import, so it now has two rooms here. Delete the older."
    )
    {
        NeedsAttention = true,
    };

    public static readonly Reason OtherUsers = new(
        "other-users",
        "A user has another id than in an earlier import, so the conversation is imported again for that id. "
            + "An account that the earlier mapping gave it to can no longer read it."
    );

    public static readonly Reason RoomExists = new(
        "room-exists",
        "The room exists, and did not come from this source. "
            + "Add the history to its end with --append, or give a room another name with --room-prefix."
    )
    {
        NeedsAttention = true,
    };

    public static readonly Reason OlderState = new(
        "older-state",
        "The export ends before what is already imported, so the room's members and topic were not updated."
    );

    public static readonly Reason KeptName = new("kept-name", "The room keeps the name that its first import gave it.");

    public static readonly Reason KeptLonger = new(
        "kept-longer",
        "These follow newer events of their room, so Cluster:Retention:JournalAge counts their age from those."
    );

    public static readonly Reason ErasedUser = new("erased-user", "The user has been erased here.");
    public static readonly Reason ChangedHere = new("changed-here", "The same was changed here, which wins.");
    public static readonly Reason NoEffect = new("no-effect", "The event does not fit the room's state at its time.");
    public static readonly Reason RoomFull = new(
        "room-full",
        "A room has at most 10,000 members, invitations and bans."
    );
    public static readonly Reason NoMessage = new("no-message", "The message that it refers to was not imported.");
    public static readonly Reason Shortened = new("shortened", "A text, title, topic or room name was too long.");

    public static readonly Reason Reaction = new(
        "reaction",
        "A reaction must be one standard emoji. A message has at most 10, each by at most 100 users."
    );

    public static readonly Reason Data = new("data", "Custom data was too large or too deep, or its type too long.");

    public static readonly Reason LostFile = new(
        "lost-file",
        "The file's content is lost. Run: actorcluster check --contents"
    )
    {
        NeedsAttention = true,
    };

    public static readonly Reason Unmapped = new("unmapped-user", "The mapping lacks the user, who keeps their id.");
    public static readonly Reason UnusedMapping = new("unused-mapping", "The source has no such user.");

    /// <summary>Whether the operator should decide on it.</summary>
    public bool NeedsAttention { get; init; }
}
