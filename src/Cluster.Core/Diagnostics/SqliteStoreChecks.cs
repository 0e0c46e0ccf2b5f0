using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Storage;

namespace ActorCluster.Diagnostics;

/// <summary>
/// The database checks for SQLite. It has no server and no sequence, so only its integrity is checked here.
/// </summary>
internal sealed class SqliteStoreChecks(StoreSession db, StoreAddress store) : StoreChecks(db, store)
{
    public override Task<List<Finding>> CheckServerAsync() => Task.FromResult<List<Finding>>([]);

    public override Task<List<Finding>> CheckSequenceAsync() => Task.FromResult<List<Finding>>([]);

    protected override async Task<List<Finding>> ReadAllAsync() =>
        await SqliteCustomTables.FindDamageAsync(Db).ConfigureAwait(false) is { } damage
            ? [Finding.ForDamage(OneLine.Sanitize(damage))]
            : [];
}
