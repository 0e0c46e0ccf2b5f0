namespace ActorCluster.ChatRooms;

/// <summary>
/// A command about an earlier message. The room's actor looks the message up before the rules decide.
/// </summary>
/// <param name="User">The user who acts.</param>
/// <param name="MessageSeq">The message's sequence number.</param>
internal abstract record ChangeCommand(string User, long MessageSeq) : RoomCommand(User)
{
    /// <summary>The message in its current state, as the actor has looked it up; null if there is none.</summary>
    public SaidEvent? Original { get; init; }

    /// <summary>Whether the actor also looks up <see cref="FirstKept"/>.</summary>
    public virtual bool NeedsFirstKept => false;

    /// <summary>The sequence number of the room's first event that has not expired.</summary>
    public long FirstKept { get; init; }

    public override Rejection? Validate(RoomKind kind) =>
        RoomTraits.Of(kind) is { HasPlainMessages: true } plain
            ? Rejection.Invalid("room", $"Messages of a {plain.Noun} can only be deleted.")
            : null;
}

/// <summary>
/// An event that changes an earlier message. The message's row in the journal is rewritten in the same commit.
/// </summary>
/// <param name="User">The user who changed it.</param>
/// <param name="MessageSeq">The message's sequence number.</param>
internal abstract record ChangedEvent(string User, long MessageSeq) : RoomEvent(User)
{
    /// <summary>
    /// Whether the change removes the message's previous text. The fingerprint of the command that posted the message
    /// is then removed too, because a short text could be guessed from that hash.
    /// </summary>
    public bool RemovesText => this is EditedEvent or DeletedEvent;

    /// <summary>Whether the change ends a message that is still being streamed.</summary>
    public bool EndsStream => this is EditedEvent { Stream: not StreamState.None } or DeletedEvent;

    /// <summary>Returns the message after the change. It is idempotent.</summary>
    /// <param name="message">The message before the change.</param>
    /// <param name="seq">The sequence number of this event.</param>
    public abstract SaidEvent Apply(SaidEvent message, long seq);
}
