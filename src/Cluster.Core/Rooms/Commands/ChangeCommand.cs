using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>A command about an earlier message. The room's actor looks the message up before the rules decide.</summary>
/// <param name="User">The user who acts.</param>
/// <param name="Of">The message's sequence number.</param>
internal abstract record ChangeCommand(string User, long Of) : RoomCommand(User)
{
    /// <summary>The message as it reads now; null if there is none.</summary>
    public SaidEvent? Original { get; init; }

    public override Rejection? Validate(RoomKind kind) =>
        RoomTraits.Of(kind) is { HasPlainMessages: true } plain
            ? Rejection.Invalid("room", $"Messages of a {plain.Noun} can only be deleted.")
            : null;
}

/// <summary>An earlier message reads differently from here on. Its row is rewritten in the same commit.</summary>
/// <param name="User">The user who changed it.</param>
/// <param name="Of">The message's sequence number.</param>
internal abstract record ChangedEvent(string User, long Of) : RoomEvent(User)
{
    /// <summary>The message's former text is gone, and so is its fingerprint, from which a short text could be guessed.</summary>
    public bool RemovesText => this is EditedEvent or DeletedEvent;

    /// <summary>If the message is open, it is so no more.</summary>
    public bool EndsStream => this is EditedEvent { Stream: not StreamState.None } or DeletedEvent;

    /// <summary>Returns the message after the change. Applying it twice changes nothing more.</summary>
    /// <param name="message">The message before the change.</param>
    /// <param name="seq">The sequence number of this event.</param>
    public abstract SaidEvent Apply(SaidEvent message, long seq);
}
