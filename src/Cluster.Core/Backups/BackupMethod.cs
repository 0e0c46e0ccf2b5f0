using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>How a kind of database is copied, verified and restored.</summary>
internal abstract class BackupMethod
{
    public static BackupMethod For(bool isPostgres) =>
        isPostgres ? new PostgresBackupMethod() : new SqliteBackupMethod();

    /// <summary>Checks that this machine can copy the database. Returns the server's major version; 0 if there is no server.</summary>
    public abstract Task<int> CheckServerAsync(WholeStore source, CancellationToken cancel);

    /// <summary>Writes a consistent copy to a file, and returns how many rows each of its tables has.</summary>
    public abstract Task<SortedDictionary<string, long>> CopyAsync(
        WholeStore source,
        string file,
        CancellationToken cancel
    );

    /// <summary>Has the database read all of a copy that this method has made.</summary>
    /// <exception cref="BackupException">The copy is damaged.</exception>
    public abstract Task VerifyAsync(Backup backup, CancellationToken cancel);

    /// <summary>Reads all pieces that a backup's database has of these files, in any order.</summary>
    /// <exception cref="BackupException">The copy cannot be read.</exception>
    public abstract Task ReadPiecesAsync(
        Backup backup,
        IReadOnlySet<string> files,
        Action<FilePiece> found,
        CancellationToken cancel
    );

    /// <summary>Whether an earlier run has restored this backup's tables, so that only files are left. It changes nothing.</summary>
    /// <exception cref="BackupException">Something else is there.</exception>
    public abstract Task<bool> HasTablesOfAsync(Backup backup, StoreAddress store);

    /// <summary>Restores the tables of a verified backup, together with a <see cref="RestoreMarker"/>.</summary>
    /// <returns>Tables that were left out.</returns>
    public abstract Task<IReadOnlyList<string>> RestoreAsync(
        Backup backup,
        StoreAddress store,
        IReadOnlyList<Migration> schema,
        CancellationToken cancel
    );
}
