namespace ActorCluster.Rooms;

/// <summary>How much of a room's history is kept.</summary>
/// <param name="Age">Events may go when they are older; zero keeps them at any age.</param>
/// <param name="Rows">And those before the newest so many; zero keeps any number.</param>
internal sealed record EventRetention(TimeSpan Age, long Rows)
{
    /// <summary>Younger events never go: an owner that does not know that it was replaced is stopped by them alone.</summary>
    public static readonly TimeSpan AgeMin = TimeSpan.FromDays(1);

    /// <summary>Anything may go at all.</summary>
    public bool IsSet => Age > TimeSpan.Zero || Rows > 0;

    /// <summary>Whether an event may go.</summary>
    /// <param name="seq">Its sequence.</param>
    /// <param name="at">When it was written.</param>
    /// <param name="head">The room's newest event, or one shortly before.</param>
    /// <param name="now">By the clock of people.</param>
    public bool LetsGo(long seq, DateTimeOffset at, long head, DateTimeOffset now) =>
        now - at > AgeMin && ((Age > TimeSpan.Zero && now - at > Age) || (Rows > 0 && seq <= head - Rows));
}
