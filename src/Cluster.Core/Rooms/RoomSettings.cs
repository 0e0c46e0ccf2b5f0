using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>Bounds of the chat rooms, already checked.</summary>
internal sealed record RoomSettings : CallLimits
{
    /// <summary>Age after which a room's events may go; zero keeps them at any age.</summary>
    public TimeSpan JournalAge { get; init; } = TimeSpan.FromDays(365);

    /// <summary>Most events of a room; zero keeps any number.</summary>
    public long JournalRows { get; init; } = 1_000_000;
}
