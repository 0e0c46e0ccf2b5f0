namespace ActorCluster.ChatRooms;

/// <summary>The text so far of an open message, which is a message that is being streamed in pieces.</summary>
/// <param name="Version">The version of the last piece.</param>
/// <param name="Text">The text, of at most <see cref="CharactersMax"/> UTF-16 code units.</param>
internal sealed record Draft(long Version, string Text)
{
    /// <summary>
    /// The maximum length in UTF-16 code units. Even at three UTF-8 bytes each, the whole text fits into one frame of
    /// Akka.Remote.
    /// </summary>
    public const int CharactersMax = 32_000;

    public static readonly Draft Empty = new(0, "");

    /// <summary>
    /// Returns a piece's version, from the writer's attempt number and the piece's number within that attempt. A
    /// server-side writer that takes a message over has a higher attempt number, so its versions exceed all earlier
    /// ones. Clients write as attempt 0.
    /// </summary>
    public static long VersionOf(int attempt, int piece) => ((long)attempt << 32) + piece;

    /// <summary>
    /// Returns whether a piece with this version comes from a writer that has been superseded. That is the case for any
    /// older version once a server-side writer has written. While only a client writes (attempt 0), an older version is
    /// a harmless duplicate, because clients need not wait for each reply and may resend pieces.
    /// </summary>
    public bool Outranks(long version) => version < Version && Version >= VersionOf(1, 0);

    public Draft OrNewer(Draft? other) => other?.Version > Version ? other : this;

    /// <summary>
    /// Applies a piece. Returns this draft if it already has the piece, and null if an earlier piece is missing.
    /// </summary>
    public Draft? With(Piece piece)
    {
        if (piece.Version <= Version)
            return this;
        if (piece.Keep == 0)
            return new(piece.Version, piece.Text);
        if (piece.Version != Version + 1 || piece.Keep > Text.Length)
            return null;
        var kept = piece.Keep == Piece.KeepAll ? Text : Text[..piece.Keep];
        return new(piece.Version, kept + piece.Text);
    }
}

/// <summary>A change of a <see cref="Draft"/>.</summary>
/// <param name="Version">The version, from <see cref="Draft.VersionOf"/>.</param>
/// <param name="Keep">
/// How many UTF-16 code units of the draft are kept, or <see cref="KeepAll"/>. With 0, the piece replaces the whole
/// text, and needs no earlier piece.
/// </param>
/// <param name="Text">The text that is appended to the kept part.</param>
internal readonly record struct Piece(long Version, int Keep, string Text)
{
    public const int KeepAll = -1;

    /// <summary>Returns the piece that turns one text into another. It splits no surrogate pair.</summary>
    public static Piece Between(string before, string after, long version)
    {
        var keep = before.AsSpan().CommonPrefixLength(after);
        if (keep > 0 && char.IsHighSurrogate(after[keep - 1]))
            keep--;
        return new(version, keep, after[keep..]);
    }
}
