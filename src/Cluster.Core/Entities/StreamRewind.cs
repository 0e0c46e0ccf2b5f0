namespace ActorCluster.Entities;

/// <summary>The part of an entity's stream that a reader may have.</summary>
/// <param name="First">The sequence number of its first event.</param>
/// <param name="Head">That of the newest.</param>
/// <param name="HeadAt">The time of the newest; 0 if it is not known.</param>
internal readonly record struct StreamBounds(long First, long Head, long HeadAt);

/// <summary>
/// Finds how much of what a reader has seen is still an entity's history. A restore or a failover of the database can replace its
/// newest events.
/// </summary>
/// <remarks>An event is recognized by its time: one that took its number later has a later time.</remarks>
internal static class StreamRewind
{
    /// <summary>Returns <paramref name="after"/> if the reader's history stands; else the newest event that both have.</summary>
    /// <param name="after">The reader's cursor.</param>
    /// <param name="at">The time of the event that the reader saw there; 0 if it saw none.</param>
    /// <param name="bounds">Asked of the entity after the reader came.</param>
    /// <param name="timeOf">Reads the time of an event; null for one that is not kept.</param>
    public static async Task<long> FindAsync(long after, long at, StreamBounds bounds, Func<long, Task<long?>> timeOf)
    {
        if (at == 0 || after < bounds.First)
            return Math.Min(after, bounds.Head);
        if (after == bounds.Head && at == bounds.HeadAt)
            return after;
        if (after <= bounds.Head && (await timeOf(after).ConfigureAwait(false) ?? at) == at)
            return after;

        var shared = bounds.First - 1;
        for (var last = Math.Min(after - 1, bounds.Head); shared < last; )
        {
            var middle = shared + ((last - shared + 1) / 2);
            if (await timeOf(middle).ConfigureAwait(false) > at)
                last = middle - 1;
            else
                shared = middle;
        }

        return shared;
    }
}
