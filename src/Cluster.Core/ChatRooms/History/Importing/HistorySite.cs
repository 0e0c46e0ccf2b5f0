using ActorCluster.ChatRooms;
using ActorCluster.Persistence;

namespace ActorCluster.History;

/// <summary>The database that is imported into, as a node or the tool sees it.</summary>
internal sealed record HistorySite(
    RoomJournal Journal,
    JournalStore Writer,
    EventRetention Retention,
    DateTimeOffset Now
)
{
    /// <inheritdoc cref="ImportTable.IsMissing" />
    public bool LacksImportTable { get; init; }

    /// <summary>The ids of all the application's accounts; null if they are unknown.</summary>
    public IReadOnlySet<string>? Accounts { get; init; }
}
