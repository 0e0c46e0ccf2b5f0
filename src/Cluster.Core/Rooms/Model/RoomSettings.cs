using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>The validated limits of rooms.</summary>
internal sealed record RoomSettings : CallLimits
{
    /// <summary>The age after which a room's events may be deleted; zero keeps them at any age.</summary>
    public TimeSpan JournalAge { get; init; } = TimeSpan.FromDays(365);

    /// <summary>The number of events that a room keeps; zero keeps any number.</summary>
    public long JournalRows { get; init; } = 1_000_000;
}
