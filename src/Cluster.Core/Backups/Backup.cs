namespace ActorCluster.Backups;

/// <summary>A folder with a copy of the store as it was at one moment, and its <see cref="Backups.Manifest"/>.</summary>
internal sealed record Backup(string Folder, Manifest Manifest)
{
    /// <summary>Of one that has just been made: see <see cref="PostgresScope.OtherSchemasAsync"/>.</summary>
    public string? OtherSchemas { get; init; }

    public bool IsPostgres => Manifest.Schema.Length > 0;

    public string Copy => Manifest.CopyIn(Folder, Manifest.Schema);

    /// <summary>False once it has been deleted, or its share has dropped out.</summary>
    public bool IsThere => File.Exists(ManifestFile);

    private string ManifestFile => Path.Combine(Folder, Manifest.Name);

    /// <inheritdoc cref="Manifest.In" />
    public static Backup At(string folder) => new(folder, Manifest.In(folder));

    /// <summary>For one that has lost events.</summary>
    /// <param name="older">See <see cref="BackupShelf.WithMoreEventsThan"/>.</param>
    public string LostEventsNote(Backup? older) =>
        $"The backed-up database has lost {Manifest.LostEvents:N0} events; actorcluster check names their rooms."
        + (
            older is null
                ? ""
                : $" The backup {Path.GetFileName(older.Folder)} may have them: restore it elsewhere, and run check. "
                    + "To accept the loss, move the backups up to that one to another folder."
        );

    /// <summary>Compares the hash, and has the database read all of it.</summary>
    /// <exception cref="BackupException">What is wrong.</exception>
    public async Task VerifyAsync(CancellationToken cancel)
    {
        await VerifyDatabaseAsync(cancel).ConfigureAwait(false);
        if (Manifest.Files is { } files)
            await new BackupFiles(Folder).VerifyAsync(files, cancel).ConfigureAwait(false);
        if (await DatabaseFileList.DamageOfAsync(this, cancel).ConfigureAwait(false) is { } damage)
            throw new BackupException($"{damage} The backup can still be restored.");
    }

    /// <summary>The same without the files, for a restore, which one damaged file must not stop.</summary>
    /// <exception cref="BackupException">What is wrong.</exception>
    public async Task VerifyDatabaseAsync(CancellationToken cancel)
    {
        if (!File.Exists(Copy))
            throw new BackupException($"{Copy} is missing. Take another backup.");
        if (!Manifest.HashOf(Copy).Equals(Manifest.Sha256, StringComparison.OrdinalIgnoreCase))
            throw new BackupException($"{Copy} has changed since it was made. Take another backup.");
        await BackupMethod.For(IsPostgres).VerifyAsync(this, cancel).ConfigureAwait(false);
    }

    /// <summary>Keeps it from being pruned, by a shared lock on its manifest.</summary>
    public IDisposable Hold() => File.OpenHandle(ManifestFile, share: FileShare.Read);

    /// <summary>NFS gives an exclusive lock only to a handle that can write, and the runtime ignores that refusal.</summary>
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
        catch (IOException) when (IsThere)
        {
            return true;
        }
    }
}
