namespace ActorCluster.Rooms;

/// <summary>Bounds of the chat rooms, already checked.</summary>
internal sealed record RoomSettings
{
    /// <summary>How long a call is repeated until it is answered.</summary>
    public TimeSpan AskTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Idle time after which a room leaves memory.</summary>
    public TimeSpan PassivateAfter { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Age after which a room's events may go; zero keeps them at any age.</summary>
    public TimeSpan JournalAge { get; init; } = TimeSpan.FromDays(365);

    /// <summary>Most events of a room; zero keeps any number.</summary>
    public long JournalRows { get; init; } = 1_000_000;

    /// <summary>Most unanswered calls of this node to one room.</summary>
    public int CallsPerRoomMax { get; init; } = 1_024;

    /// <summary>Most unanswered calls of this node.</summary>
    public int CallsMax { get; init; } = 32_768;
}
