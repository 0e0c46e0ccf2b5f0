namespace ActorCluster.Rooms;

/// <summary>How much of a room's history is kept.</summary>
/// <param name="Age">Older events may be deleted; zero keeps events of any age.</param>
/// <param name="Rows">Events beyond this many of the newest may be deleted; zero keeps any number.</param>
internal sealed record EventRetention(TimeSpan Age, long Rows)
{
    /// <summary>
    /// Younger events are never deleted. After a room has moved to another node, its previous actor may still be
    /// running. That actor stops when its next write collides with a row that the new actor has written under the same
    /// sequence number, so recent rows must stay.
    /// </summary>
    public static readonly TimeSpan AgeMin = TimeSpan.FromDays(1);

    /// <summary>Whether any limit is set.</summary>
    public bool IsSet => Age > TimeSpan.Zero || Rows > 0;

    /// <summary>Returns what all of these keep; null if there are none.</summary>
    public static EventRetention? StrictestOf(IReadOnlyList<EventRetention> all) =>
        all.Count == 0
            ? null
            : new(
                all.Select(one => one.Age).Where(age => age > TimeSpan.Zero).DefaultIfEmpty().Min(),
                all.Select(one => one.Rows).Where(rows => rows > 0).DefaultIfEmpty().Min()
            );

    /// <summary>Returns whether an event may be deleted.</summary>
    /// <param name="seq">The event's sequence number.</param>
    /// <param name="at">When the event was written.</param>
    /// <param name="head">The sequence number of the room's newest event, or of one shortly before.</param>
    /// <param name="now">The current wall-clock time.</param>
    public bool MayDelete(long seq, DateTimeOffset at, long head, DateTimeOffset now)
    {
        var age = now - at;
        var exceedsAge = Age > TimeSpan.Zero && age > Age;
        var exceedsRows = Rows > 0 && seq <= head - Rows;
        return age > AgeMin && (exceedsAge || exceedsRows);
    }
}
