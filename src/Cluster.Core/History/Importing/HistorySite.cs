using ActorCluster.Persistence;
using ActorCluster.Rooms;

namespace ActorCluster.History;

/// <summary>The database that is imported into, as a node or the tool sees it.</summary>
internal sealed record HistorySite(
    RoomJournal Journal,
    JournalStore Writer,
    EventRetention Retention,
    DateTimeOffset Now
)
{
    /// <summary>A running node that lacks <see cref="HistoryFeature.Capability"/>; null for none.</summary>
    public string? OlderNode { get; init; }

    /// <inheritdoc cref="ImportTable.IsMissing" />
    public bool LacksImportTable { get; init; }
}
