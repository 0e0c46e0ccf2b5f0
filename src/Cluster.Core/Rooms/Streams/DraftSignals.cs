using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>Notifies the nodes that subscribe to a room of a change to a message that is being streamed.</summary>
/// <param name="Key">The room's key.</param>
/// <param name="MessageSeq">The message's sequence number.</param>
/// <param name="Head">
/// The room's newest event. A reader must have reached it first, because an event up to it may have ended their
/// membership.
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
