using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Storage;

namespace ActorCluster.Diagnostics;

/// <summary>
/// The database checks for SQLite. It has no server and no sequence, so only its integrity is checked here.
/// </summary>
internal sealed class SqliteStoreChecks(StoreSession db, StoreAddress store) : StoreChecks(db, store)
{
    public override Task<List<Finding>> ServerAsync() => Task.FromResult<List<Finding>>([]);

    public override Task<List<Finding>> SequenceAsync() => Task.FromResult<List<Finding>>([]);

    protected override async Task<List<Finding>> ReadAllAsync() =>
        await Db.AskAsync("PRAGMA integrity_check(1)").ConfigureAwait(false) is string damage and not "ok"
            ? [Finding.OfDamage(OneLine.Of(damage))]
            : [];
}
