using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Feed;

/// <summary>The stored state of a feed handler that is in use.</summary>
/// <param name="Name">The handler's name.</param>
/// <param name="IncarnationId">The node incarnation that runs the handler's controller, or 0 for none.</param>
/// <param name="Since">When the first row after the handler's cursor was written, or null if there is none.</param>
internal sealed record HandlerState(string Name, long IncarnationId, DateTimeOffset? Since)
{
    public static Task<List<HandlerState>> ReadAllAsync(StoreSession db, StoreAddress store) =>
        db.ReadAsync(
            row => new HandlerState(
                row.GetString(0),
                row.GetInt64(1),
                row.IsDBNull(2) ? null : new DateTimeOffset(row.GetInt64(2), TimeSpan.Zero)
            ),
            $"""
            SELECT f.name, coalesce(c.life, 0),
                (SELECT created FROM {store.Table(JournalSchema.Journal)}
                 WHERE ordering > f.position ORDER BY ordering LIMIT 1)
            FROM {store.Table(FeedCursorTable.Name)} f
            LEFT JOIN {store.Table("ac_controller")} c ON c.name = '{FeedFeature.ControllerPrefix}' || f.name
            WHERE {FeedCursorTable.IsInUse(store)}
            ORDER BY f.name
            """
        );
}
