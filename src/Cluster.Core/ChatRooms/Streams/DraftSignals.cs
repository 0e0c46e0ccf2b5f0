using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>Notifies the nodes that subscribe to a room of a change to a message that is being streamed.</summary>
/// <param name="Key">The room's key.</param>
/// <param name="MessageSeq">The message's sequence number.</param>
/// <param name="Head">
/// The sequence number of the room's newest event. A reader gets the change only after it has read up to that event,
/// because one of those events may have ended its user's membership.
/// </param>
/// <param name="Piece">The change.</param>
internal sealed record DraftChanged(string Key, long MessageSeq, long Head, Piece Piece) : IEntitySignal, ISized
{
    /// <summary>
    /// Whether the signal has no text, and only announces the current version to nodes that may lack it.
    /// </summary>
    public bool IsReminder { get; init; }

    public bool MayBeLate => false;

    public int Size => FrameBudget.OfText(Key.Length + Piece.Text.Length);
}

/// <summary>Asks the room for the whole text of a streamed message, because a node has missed a piece.</summary>
internal sealed record DraftWanted(string Key, long MessageSeq) : IEntitySignal;
