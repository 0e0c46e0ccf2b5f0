namespace ActorCluster.Rooms;

/// <summary>The text so far of an open message.</summary>
/// <param name="Version">That of its last piece.</param>
/// <param name="Text">At most <see cref="CharactersMax"/>.</param>
internal sealed record Draft(long Version, string Text)
{
    /// <summary>At three bytes each, the whole text fits into one frame of Akka.Remote.</summary>
    public const int CharactersMax = 32_000;

    public static readonly Draft Empty = new(0, "");

    /// <summary>A later attempt outranks all pieces of an earlier one. Clients write as attempt 0.</summary>
    public static long VersionOf(int attempt, int piece) => ((long)attempt << 32) + piece;

    /// <summary>
    /// Whether a piece is of a former writer. Only clients may repeat older pieces, since they need not wait for each answer.
    /// </summary>
    public bool Outranks(long version) => version < Version && Version >= VersionOf(1, 0);

    public Draft OrNewer(Draft? other) => other?.Version > Version ? other : this;

    /// <summary>Itself for a piece that it has, and null if an earlier piece is missing.</summary>
    public Draft? With(Piece piece) =>
        piece.Version <= Version ? this
        : piece.Keep == 0 ? new(piece.Version, piece.Text)
        : piece.Version != Version + 1 || piece.Keep > Text.Length ? null
        : new(piece.Version, (piece.Keep == Piece.KeepAll ? Text : Text[..piece.Keep]) + piece.Text);
}

/// <summary>A change of a <see cref="Draft"/>.</summary>
/// <param name="Version">From <see cref="Draft.VersionOf"/>.</param>
/// <param name="Keep">How many characters stay before the text. With 0 it needs no earlier piece.</param>
/// <param name="Text">What is added.</param>
internal readonly record struct Piece(long Version, int Keep, string Text)
{
    public const int KeepAll = -1;

    /// <summary>The piece that turns one text into another. It splits no surrogate pair.</summary>
    public static Piece Between(string before, string after, long version)
    {
        var keep = before.AsSpan().CommonPrefixLength(after);
        if (keep > 0 && char.IsHighSurrogate(after[keep - 1]))
            keep--;
        return new(version, keep, after[keep..]);
    }
}
