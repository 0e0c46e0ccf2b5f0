namespace ActorCluster.Backups;

/// <summary>Copies and reads one kind of database: PostgreSQL or SQLite.</summary>
internal abstract class BackupMethod
{
    public static BackupMethod For(bool isPostgres) =>
        isPostgres ? new PostgresBackupMethod() : new SqliteBackupMethod();

    /// <summary>
    /// Checks that this machine can copy the database. Returns the server's major version, or 0 for SQLite.
    /// </summary>
    public abstract Task<int> CheckServerAsync(BulkConnection source, CancellationToken cancel);

    /// <summary>Writes a consistent copy to a file, and returns how many rows each of its tables has.</summary>
    public abstract Task<SortedDictionary<string, long>> CopyAsync(
        BulkConnection source,
        string file,
        CancellationToken cancel
    );

    /// <summary>Has the database engine read all of a backup's database copy.</summary>
    /// <exception cref="BackupException">The copy is damaged.</exception>
    public abstract Task VerifyAsync(Backup backup, CancellationToken cancel);

    /// <summary>
    /// Reads all pieces (see <see cref="FilePiece"/>) of the files with the given ids from a backup's database copy,
    /// and passes them to <paramref name="found"/> in any order.
    /// </summary>
    /// <exception cref="BackupException">The copy cannot be read.</exception>
    public abstract Task ReadPiecesAsync(
        Backup backup,
        IReadOnlySet<string> files,
        Action<FilePiece> found,
        CancellationToken cancel
    );
}
