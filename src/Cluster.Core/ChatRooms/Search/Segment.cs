namespace ActorCluster.Search;

/// <summary>
/// The search index for one range of journal positions. A segment is immutable, and is replaced as a whole.
/// </summary>
/// <param name="Id">The segment's id, which is never reused.</param>
/// <param name="After">The journal position (<c>ordering</c>) just before the range.</param>
/// <param name="Last">The last position in the range.</param>
internal sealed record Segment(long Id, long After, long Last)
{
    /// <summary>The number of the part that lists the messages of each room.</summary>
    public const int RoomsPart = 0;

    /// <summary>
    /// The most parts that a segment has. Row ids are computed from it, so it is part of the stored format.
    /// </summary>
    public const int PartsMax = 8_192;

    /// <summary>
    /// The number of parts, each of which is a row in the database. Each key's <see cref="Postings"/> are in one part.
    /// </summary>
    public int Parts { get; init; }

    /// <summary>
    /// The number of messages in the range, including deleted ones. If the journal has fewer, the retention has removed
    /// some.
    /// </summary>
    public long Messages { get; init; }

    /// <summary>The time of the oldest message, in Unix milliseconds.</summary>
    public long Oldest { get; init; }

    /// <summary>The time of the newest message, in Unix milliseconds.</summary>
    public long Newest { get; init; }

    /// <summary>Whether the segment has its final size, and is not merged with later ones.</summary>
    public bool IsFull { get; init; }

    /// <summary>
    /// Whether the segment lists text that has since been edited or deleted, and is due to be rebuilt.
    /// </summary>
    public bool IsDue { get; init; }

    /// <summary>Returns the number of the part that holds a key, which is never <see cref="RoomsPart"/>.</summary>
    public static int PartOf(uint key, int parts) => 1 + (int)(key % (parts - 1));

    /// <summary>Returns the id of a part's row in <see cref="IndexTables.Parts"/>.</summary>
    public long RowOf(int part) => (Id * PartsMax) + part;
}
