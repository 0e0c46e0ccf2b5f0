using ActorCluster.Rooms;

namespace ActorCluster.Entities;

/// <summary>
/// Finds how much of what a reader has seen is still a room's history. A restore or a fail-over of the database can replace its newest events.
/// </summary>
/// <remarks>An event is recognised by its time: one that took its number later has a later time.</remarks>
internal static class StreamRewind
{
    /// <summary>Returns <paramref name="after"/> if the reader's history stands; else the newest event that both have.</summary>
    /// <param name="after">The reader's cursor.</param>
    /// <param name="at">The time of the event that the reader saw there; 0 if it saw none.</param>
    /// <param name="standing">The room, asked after the reader came.</param>
    /// <param name="timeOf">Reads the time of an event; null for one that is not kept.</param>
    public static async Task<long> FindAsync(long after, long at, RoomStanding standing, Func<long, Task<long?>> timeOf)
    {
        if (at == 0 || after < standing.ReadsFrom) return Math.Min(after, standing.Head);
        if (after == standing.Head && at == standing.HeadAt) return after;
        if (after <= standing.Head && (await timeOf(after).ConfigureAwait(false) ?? at) == at) return after;

        var shared = standing.ReadsFrom - 1;
        for (var last = Math.Min(after - 1, standing.Head); shared < last;)
        {
            var middle = shared + ((last - shared + 1) / 2);
            if (await timeOf(middle).ConfigureAwait(false) > at) last = middle - 1;
            else shared = middle;
        }

        return shared;
    }
}
