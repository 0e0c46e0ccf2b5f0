using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>A database's identity as its nodes have it. The tool may reach a SQLite file by another path, as beside a container.</summary>
/// <param name="Identity">That of the running nodes, or else this process's own.</param>
/// <param name="IsCertain">False for a SQLite file that no node has served by this path: it is a copy, or nodes have another.</param>
internal sealed record ServedPlace(string Identity, bool IsCertain)
{
    public static async Task<ServedPlace> ReadAsync(StoreSession db, StoreAddress store)
    {
        if (store.IsPostgres || !await Migrations.ExistsAsync(db, store, StoreOrigin.Table).ConfigureAwait(false))
            return new(await store.Engine.IdentityAsync(db, store).ConfigureAwait(false), IsCertain: true);
        var (here, before) = await StoreOrigin.ReadAsync(db, store).ConfigureAwait(false);
        if (before is null || before == here)
            return new(here, IsCertain: before is not null);

        // The locks lie beside the file, and a copy of them is not locked.
        var members = await db.ReadAsync(row => row.GetInt64(0), "SELECT id FROM ac_life WHERE state = 'In'")
            .ConfigureAwait(false);
        return members.Exists(id => SqliteMembershipTable.IsLocked(store, id))
            ? new(before, IsCertain: true)
            : new(here, IsCertain: false);
    }
}
