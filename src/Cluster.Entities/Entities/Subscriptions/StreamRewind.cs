namespace ActorCluster.Entities;

/// <summary>The range of an entity's events that a reader may read.</summary>
/// <param name="First">The sequence number of the first event.</param>
/// <param name="Head">The sequence number of the newest event.</param>
/// <param name="HeadAt">The time of the newest event, in milliseconds since 1970; 0 if it is not known.</param>
internal readonly record struct StreamBounds(long First, long Head, long HeadAt)
{
    /// <summary>Whether the entity is deleted, so that there is nothing to read.</summary>
    public bool IsDeleted { get; init; }
}

/// <summary>
/// Finds the point up to which the events that a reader has seen still exist. A restore or a failover of the database
/// can lose an entity's newest events, and new events then reuse their sequence numbers.
/// </summary>
/// <remarks>
/// An event is recognized by its time: an event that later reused its sequence number has a later time.
/// </remarks>
internal static class StreamRewind
{
    /// <summary>
    /// Returns the newest event that both the reader and the entity have. That is <paramref name="after"/> if nothing
    /// was replaced.
    /// </summary>
    /// <param name="after">The reader's cursor.</param>
    /// <param name="at">The time of the event that the reader saw at its cursor; 0 if it saw none.</param>
    /// <param name="bounds">The entity's current bounds. They must not be older than the reader's request.</param>
    /// <param name="timeOf">Reads the time of an event; null for an event that is no longer stored.</param>
    public static async Task<long> FindAsync(long after, long at, StreamBounds bounds, Func<long, Task<long?>> timeOf)
    {
        if (at == 0 || after < bounds.First)
            return Math.Min(after, bounds.Head);
        if (after == bounds.Head && at == bounds.HeadAt)
            return after;
        if (after <= bounds.Head)
        {
            var storedAt = await timeOf(after).ConfigureAwait(false) ?? at;
            if (storedAt == at)
                return after;
            // A second restore has brought back events that the first had lost. Times cannot tell where they begin.
            if (storedAt < at)
                return bounds.First - 1;
        }

        // Binary search for the newest event whose time is not later than that of the reader's last event.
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
