using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>
/// A database's identity (see <see cref="StoreEngine.IdentityAsync"/>) as the nodes that run on it know it. On SQLite
/// the identity is the file's path, so this process may see another identity than the nodes do. For example, the
/// command-line tool may open the file from outside their container.
/// </summary>
/// <param name="Identity">The identity that the running nodes use, or else the one that this process sees.</param>
/// <param name="IsCertain">
/// False for a SQLite file that no node has used under this path. It may be a copy, or the nodes may use another path.
/// </param>
internal sealed record ServedIdentity(string Identity, bool IsCertain)
{
    public static async Task<ServedIdentity> ReadAsync(StoreSession db, StoreAddress store)
    {
        if (store.IsPostgres || !await Migrations.ExistsAsync(db, store, StoreOrigin.Table).ConfigureAwait(false))
            return new(await store.Engine.IdentityAsync(db, store).ConfigureAwait(false), IsCertain: true);
        var (current, recorded) = await StoreOrigin.ReadAsync(db, store).ConfigureAwait(false);
        if (recorded is null || recorded == current)
            return new(current, IsCertain: recorded is not null);

        // The nodes' lock files are beside the database, and copies of them are not locked. So a held lock proves that
        // running nodes use this very file. The state 'In' means that a node is up.
        var members = await db.ReadAsync(row => row.GetInt64(0), "SELECT id FROM ac_life WHERE state = 'In'")
            .ConfigureAwait(false);
        return members.Exists(id => SqliteMembershipTable.IsLocked(store, id))
            ? new(recorded, IsCertain: true)
            : new(current, IsCertain: false);
    }
}
