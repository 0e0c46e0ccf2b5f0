namespace ActorCluster.Backups;

/// <summary>
/// One backup: a folder with a point-in-time copy of the database, and its <see cref="Backups.Manifest"/>.
/// </summary>
internal sealed record Backup(string Folder, Manifest Manifest)
{
    /// <summary>
    /// A note that names the PostgreSQL schemas which the backup does not include, or null if there are none. It is not
    /// stored, so it is set only on a backup that was just made.
    /// </summary>
    public string? OtherSchemas { get; init; }

    public bool IsPostgres => Manifest.Schema.Length > 0;

    /// <summary>The path of the database copy: an SQLite file or a PostgreSQL dump.</summary>
    public string DatabaseCopyPath => Manifest.DatabaseCopyPath(Folder, Manifest.Schema);

    /// <summary>False once the backup has been deleted or its network share has been unmounted.</summary>
    public bool Exists => File.Exists(ManifestFile);

    private string ManifestFile => Path.Combine(Folder, Manifest.Name);

    /// <summary>Opens the backup in a folder by reading its manifest.</summary>
    /// <inheritdoc cref="Manifest.Read" path="/exception" />
    public static Backup Open(string folder) => new(folder, Manifest.Read(folder));

    /// <summary>
    /// Returns the warning for a backup that was made while events were missing from rooms or entities; see
    /// <see cref="Backups.Manifest.LostEvents"/>.
    /// </summary>
    /// <param name="older">An earlier backup that has lost fewer events, or null if there is none.</param>
    public string LostEventsNote(Backup? older) =>
        $"The backed-up database has lost {Manifest.LostEvents:N0} events; actorcluster check shows where."
        + (
            older is null
                ? ""
                : $" The backup {Path.GetFileName(older.Folder)} may have them: restore it elsewhere, and run check. "
                    + "To accept the loss, move that backup and all older ones to another folder."
        );

    /// <summary>Verifies the database copy and the backed-up files.</summary>
    /// <exception cref="BackupException">The backup is damaged. The message says how.</exception>
    public async Task VerifyAsync(CancellationToken cancel)
    {
        await VerifyDatabaseAsync(cancel).ConfigureAwait(false);
        if (Manifest.Files is { } files)
            await new BackupFiles(Folder).VerifyAsync(files, cancel).ConfigureAwait(false);
        if (await DatabaseFileList.FindDamageAsync(this, cancel).ConfigureAwait(false) is { } damage)
            throw new BackupException($"{damage} The backup can still be restored.");
    }

    /// <summary>
    /// Compares the database copy with its hash, and has the database engine read all of it. A restore verifies only
    /// this much, because one damaged file must not stop it.
    /// </summary>
    /// <exception cref="BackupException">The database copy is missing or damaged.</exception>
    public async Task VerifyDatabaseAsync(CancellationToken cancel)
    {
        if (!File.Exists(DatabaseCopyPath))
            throw new BackupException($"{DatabaseCopyPath} is missing. Use or make another backup.");
        if (!Manifest.HashOf(DatabaseCopyPath).Equals(Manifest.Sha256, StringComparison.OrdinalIgnoreCase))
            throw new BackupException($"{DatabaseCopyPath} has changed since it was made. Use or make another backup.");
        await BackupMethod.For(IsPostgres).VerifyAsync(this, cancel).ConfigureAwait(false);
    }

    /// <summary>
    /// Keeps the backup from being pruned until the result is disposed, by a shared lock on its manifest.
    /// </summary>
    public IDisposable Hold() => File.OpenHandle(ManifestFile, share: FileShare.Read);

    /// <summary>
    /// Returns whether a process has called <see cref="Hold"/>, by trying to lock the manifest exclusively. It tries
    /// with a read-only and with a writable handle: NFS grants an exclusive lock only to a writable handle, and .NET
    /// silently opens a read-only one without the lock.
    /// </summary>
    public bool IsHeld() => IsLocked(FileAccess.Read) || IsLocked(FileAccess.ReadWrite);

    private bool IsLocked(FileAccess access)
    {
        try
        {
            File.OpenHandle(ManifestFile, FileMode.Open, access, FileShare.None).Dispose();
            return false;
        }
        catch (UnauthorizedAccessException) when (access != FileAccess.Read)
        {
            return false; // A read-only manifest can still be deleted.
        }
        catch (IOException) when (Exists)
        {
            return true;
        }
    }
}
