using ActorCluster.Backups;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Restoring;

/// <summary>Restores a backup's tables into one kind of database: PostgreSQL or SQLite.</summary>
internal abstract class RestoreMethod
{
    public static RestoreMethod For(bool isPostgres) => isPostgres ? new PostgresRestore() : new SqliteRestore();

    /// <summary>
    /// Returns whether an earlier run has already restored this backup's tables, so that only the files remain to be
    /// restored. It changes nothing.
    /// </summary>
    /// <exception cref="BackupException">The target contains other data.</exception>
    public abstract Task<bool> HasTablesOfAsync(Backup backup, StoreAddress store);

    /// <summary>Restores the tables of a verified backup, together with a <see cref="RestoreMarker"/>.</summary>
    /// <returns>
    /// The names of the application's own tables that were not copied from a backup of SQLite into PostgreSQL. It is
    /// empty for every other restore.
    /// </returns>
    public abstract Task<IReadOnlyList<string>> RestoreAsync(
        Backup backup,
        StoreAddress store,
        IReadOnlyList<Migration> schema,
        Action<string> warn,
        CancellationToken cancel
    );
}
