namespace ActorCluster.Search;

/// <summary>The index of one range of the journal. It never changes; it is replaced.</summary>
/// <param name="Id">Unique for good.</param>
/// <param name="After">The position (<c>ordering</c>) before its range.</param>
/// <param name="Last">The last position of its range.</param>
internal sealed record Segment(long Id, long After, long Last)
{
    /// <summary>The part that lists the messages of each room.</summary>
    public const int RoomsPart = 0;

    public const int PartsMax = 8_192;

    /// <summary>The number of its rows in the database. A key is in one of them.</summary>
    public int Parts { get; init; }

    /// <summary>Deleted ones too. If the journal has fewer, the retention has removed some.</summary>
    public long Messages { get; init; }

    /// <summary>The time of its oldest message, in milliseconds since 1970.</summary>
    public long Oldest { get; init; }

    public long Newest { get; init; }

    /// <summary>It is not merged with later ones.</summary>
    public bool IsFull { get; init; }

    /// <summary>It lists text that was edited or deleted since, and is due to be rebuilt.</summary>
    public bool IsDue { get; init; }

    public static int PartOf(uint key, int parts) => 1 + (int)(key % (parts - 1));

    public long RowOf(int part) => (Id * PartsMax) + part;
}
