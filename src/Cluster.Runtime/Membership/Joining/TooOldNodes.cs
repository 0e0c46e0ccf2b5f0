using ActorCluster.Common;
using ActorCluster.Storage;
using ActorCluster.Upgrades;

namespace ActorCluster.Membership;

/// <summary>Finds the nodes beside which this release must not write; see <see cref="ReleaseLevel"/>.</summary>
internal static class TooOldNodes
{
    /// <summary>Returns the refusal that names such a node whose process runs; null if there is none.</summary>
    /// <remarks>It reads only columns that every release has, so it can run before the migrations.</remarks>
    public static async Task<string?> FindRunningAsync(StoreSession db, StoreAddress store)
    {
        if (!await Migrations.ExistsAsync(db, store, "ac_life").ConfigureAwait(false))
            return null;

        // Only a cluster that ActorCluster runs has a secret. In an application's cluster, a member without rooms or
        // entities announces nothing, and shares no stored events with this node.
        var rows = await db.ReadAsync(
                row => (Id: row.GetInt64(0), Name: row.GetString(1), Roles: row.GetString(2), IsOwn: row.GetBoolean(3)),
                $"""
                SELECT l.id, l.name, l.roles, c.secret_mark <> ''
                FROM {store.Table("ac_life")} l, {store.Table("ac_cluster")} c
                WHERE l.state <> 'Out'
                """
            )
            .ConfigureAwait(false);
        foreach (var (id, name, roles, isOwn) in rows)
        {
            if (
                (isOwn || CommaList.Split(roles).Contains(NodeState.Participant))
                && ReleaseLevel.IsTooOld(roles)
                && await MembershipTable.IsRunningAsync(db, store, id).ConfigureAwait(false)
            )
                return ReleaseLevel.DescribeTooOld(name);
        }

        return null;
    }
}
