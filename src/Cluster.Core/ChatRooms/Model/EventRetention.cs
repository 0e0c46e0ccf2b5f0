using System.Globalization;
using ActorCluster.Common;

namespace ActorCluster.ChatRooms;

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

    /// <summary>Keeps everything.</summary>
    public static readonly EventRetention None = new(TimeSpan.Zero, 0);

    private const string CapabilityPrefix = "actorcluster:retention=";

    /// <summary>Returns the retention that a node has announced among its roles; null for none.</summary>
    public static EventRetention? AnnouncedIn(string roles) =>
        CommaList
            .Split(roles)
            .FirstOrDefault(role => role.StartsWith(CapabilityPrefix, StringComparison.Ordinal))
            ?[CapabilityPrefix.Length..].Split('/')
            is [var seconds, var rows]
            ? new(
                TimeSpan.FromSeconds(long.Parse(seconds, CultureInfo.InvariantCulture)),
                long.Parse(rows, CultureInfo.InvariantCulture)
            )
            : null;

    /// <summary>Returns the retention that keeps whatever one of these keeps; null if there are none.</summary>
    public static EventRetention? LongestOf(IReadOnlyList<EventRetention> all) =>
        all.Count == 0
            ? null
            : new(
                all.Any(one => one.Age == TimeSpan.Zero) ? TimeSpan.Zero : all.Max(one => one.Age),
                all.Any(one => one.Rows == 0) ? 0 : all.Max(one => one.Rows)
            );

    /// <summary>Returns the capability by which a node announces this retention.</summary>
    public string ToCapability() =>
        string.Create(CultureInfo.InvariantCulture, $"{CapabilityPrefix}{(long)Age.TotalSeconds}/{Rows}");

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
