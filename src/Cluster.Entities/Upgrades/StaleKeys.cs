using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

/// <summary>
/// The migration that has a kind's keys rebuilt if a node of release 0.3.0 may have hosted it last. That release
/// neither wrote keys nor announced its kinds, and its rows lack <c>actorcluster:effects</c>.
/// </summary>
internal static class StaleKeys
{
    public static IEnumerable<string> Statements(StoreAddress store) =>
        [
            $"""
                DELETE FROM {store.Table(KeyTable.Indexes)}
                WHERE 0 = (
                    SELECT {store.Sql.Position}(roles, 'actorcluster:effects')
                    FROM {store.Table("ac_life")}
                    WHERE place > 0
                        AND ({store.Sql.Position}(roles, 'actorcluster:effects') = 0
                            OR {store.Sql.Position}(roles, '{KindHosts.Prefix}' || kind || ':') > 0)
                    ORDER BY place DESC, 1 LIMIT 1)
                """,
        ];
}
