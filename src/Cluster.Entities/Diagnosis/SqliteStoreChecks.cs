using ActorCluster.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Diagnosis;

/// <summary>
/// The database checks for SQLite. It has no server and no sequence, so only its integrity is checked here.
/// </summary>
internal sealed class SqliteStoreChecks(StoreSession db, StoreAddress store) : StoreChecks(db, store)
{
    public override Task<List<Finding>> CheckServerAsync() => Task.FromResult<List<Finding>>([]);

    public override Task<List<Finding>> CheckSequenceAsync() => Task.FromResult<List<Finding>>([]);

    protected override async Task<List<Finding>> ReadAllAsync() =>
        await SqliteCustomTables.FindDamageAsync(Db).ConfigureAwait(false) switch
        {
            ({ } damage, _) => [Finding.ForDamage(OneLine.Sanitize(damage))],
            var (_, skipped) => [.. skipped.Take(Finding.ReportedMax).Select(NotChecked)],
        };

    private static Finding NotChecked(string table) =>
        Finding.Warning(
            Codes.Configuration,
            $"The table {OneLine.Sanitize(table)} was not checked, because it may need a collation, function or module "
                + "of your application. Run PRAGMA integrity_check on the application's connection."
        );
}
