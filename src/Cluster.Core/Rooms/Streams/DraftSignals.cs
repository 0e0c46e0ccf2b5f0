using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>Tells the nodes that follow a room of a change of an open message.</summary>
/// <param name="Key">The room's.</param>
/// <param name="Of">The message's sequence number.</param>
/// <param name="Head">The room's newest event. A reader who has not had it may have been removed by it.</param>
/// <param name="Piece">The change.</param>
internal sealed record DraftChanged(string Key, long Of, long Head, Piece Piece) : IEntitySignal, ISized
{
    /// <summary>It only names the current version, for nodes that may lack it.</summary>
    public bool IsReminder { get; init; }

    public bool MayBeLate => false;

    public int Size => FrameBudget.OfText(Key.Length + Piece.Text.Length);
}

/// <summary>A node lacks a piece, and asks the room for the whole text.</summary>
internal sealed record DraftWanted(string Key, long Of) : IEntitySignal;
