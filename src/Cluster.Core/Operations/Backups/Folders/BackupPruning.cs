using ActorCluster.Files;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>The file copies that an older backup has and newer backups lack.</summary>
/// <param name="OnlyCopies">The number of existing files of which this backup has the newest intact copy.</param>
/// <param name="Intact">
/// Among the files whose copies differ between backups, the ids that are intact in this backup.
/// </param>
/// <param name="Damaged">Among those files, the ids that are damaged in this backup.</param>
internal sealed record BackupAssessment(int OnlyCopies, IReadOnlySet<string> Intact, IReadOnlySet<string> Damaged);

/// <summary>A backup that is kept although it exceeds the configured number.</summary>
/// <param name="Folder">The backup's folder.</param>
/// <param name="Reason">The reason, as a clause that can follow "because".</param>
/// <param name="IsOnlyHeld">
/// Whether it is only kept because a restore is reading it. The next pruning after that restore deletes it.
/// </param>
internal sealed record SparedBackup(string Folder, string Reason, bool IsOnlyHeld = false);

/// <summary>Deletes the older backups of a database.</summary>
internal static class BackupPruning
{
    /// <summary>
    /// Decides which backups are needed beyond the configured number. A backup is needed while it has the only copy of
    /// a file. It is also needed while it has an intact copy of a file that a newer, kept backup has in damaged form:
    /// for a file without its own hash, only the older copy reveals that damage.
    /// </summary>
    /// <param name="backups">The backups, the newest first.</param>
    /// <param name="count">The number of backups that are kept in any case.</param>
    /// <returns>For each of the remaining backups, the number of files that it is needed for.</returns>
    public static List<int> CountNeededFiles(IEnumerable<BackupAssessment> backups, int count)
    {
        HashSet<string> disputed = [];
        List<int> needs = [];
        foreach (var (position, backup) in backups.Index())
        {
            var needed = backup.OnlyCopies + backup.Intact.Count(disputed.Contains);
            if (position < count || needed > 0)
                disputed.UnionWith(backup.Damaged);
            if (position >= count)
                needs.Add(needed);
        }

        return needs;
    }

    /// <summary>
    /// Deletes old backups of the same database until <paramref name="count"/> are left, including
    /// <paramref name="made"/>. It also keeps, and returns, the backups that <see cref="CountNeededFiles"/> finds to be
    /// needed, that have lost fewer events than all newer ones, or that a restore is reading.
    /// </summary>
    public static async Task<List<SparedBackup>> PruneAsync(
        BackupDirectory directory,
        int count,
        Backup made,
        StoreAddress store
    )
    {
        // Backups that are dated after this one come from a concurrent run or a wrong clock, and are neither counted
        // nor deleted. Backups of a stale standby are sorted last, as if they were the oldest, because their data may
        // be of any age.
        var others = directory
            .ListForDatabase(made.Manifest.Store, made.Manifest.Origin)
            .Where(old => old.Manifest.MadeAt < made.Manifest.MadeAt)
            .OrderBy(old => old.Manifest.IsStale)
            .ToList();
        if (others.Count < count)
            return [];
        var needs = CountNeededFiles(await AssessAsync(others, made, store).ConfigureAwait(false), count - 1);
        var fewestLost = others.Take(count - 1).Append(made).Min(kept => kept.Manifest.LostEvents);
        List<SparedBackup> spared = [];
        foreach (var (old, needed) in others.Skip(count - 1).Zip(needs))
        {
            // A backup is kept if fewer events were missing from it than from every newer backup. The list is ordered
            // newest first, so fewestLost is normally the minimum over the newer backups. The exception is a backup of
            // a stale standby: it is sorted last, although it may be newer than the backups before it. It is therefore
            // compared only with the backup that was just made.
            var lostInNewer = old.Manifest.IsStale ? Math.Max(fewestLost, made.Manifest.LostEvents) : fewestLost;
            if (old.Manifest.LostEvents < lostInNewer)
                spared.Add(new(old.Folder, "it may have events that all newer backups have lost"));
            else if (needed > 0)
                spared.Add(new(old.Folder, $"no newer backup has {needed:N0} of its files"));
            else if (!DeleteUnlessHeld(old))
                spared.Add(new(old.Folder, "a restore is reading it", IsOnlyHeld: true));
            fewestLost = Math.Min(fewestLost, old.Manifest.LostEvents);
        }

        return spared;
    }

    private static bool DeleteUnlessHeld(Backup old)
    {
        try
        {
            if (old.IsHeld())
                return false;
            BackupDirectory.Delete(old);
            return true;
        }
        catch (IOException cause)
            when (cause is DirectoryNotFoundException or FileNotFoundException && !Directory.Exists(old.Folder))
        {
            return true; // Another run has pruned it.
        }
    }

    /// <summary>
    /// Assesses each of the older backups, which are given newest first. A file counts as <i>saved</i> once the new
    /// backup, or an older one that was already assessed, has an intact copy of it.
    /// </summary>
    private static async Task<List<BackupAssessment>> AssessAsync(List<Backup> others, Backup made, StoreAddress store)
    {
        var saved = FileHashes.ReadFrom(made).Select(file => file.Id).ToHashSet();
        using var contents = new FileContents(store);
        var files = made.Manifest.Rows.ContainsKey(FileTables.ObjectsName)
            ? await new FileInventory(contents)
                .AllAsync()
                .Where(file => !file.HasHash || !saved.Contains(file.Id))
                .ToListAsync()
                .ConfigureAwait(false)
            : [];
        var unsaved = files.FindAll(file => !saved.Contains(file.Id));
        var withoutHash = files.Where(file => !file.HasHash).ToDictionary(file => file.Id);
        var known = new FileHashes(others);
        var damaged = others.ConvertAll(old =>
            FileHashes
                .ReadFrom(old)
                .Where(copy => withoutHash.TryGetValue(copy.Id, out var file) && !known.Accepts(file, copy.Sha256))
                .Select(copy => copy.Id)
                .ToHashSet()
        );
        var disputed = damaged.SelectMany(ids => ids).ToHashSet();
        List<BackupAssessment> assessments = [];
        foreach (var (old, damagedInOld) in others.Zip(damaged))
        {
            var intact = FileHashes
                .ReadFrom(old)
                .Select(copy => copy.Id)
                .Where(disputed.Contains)
                .Except(damagedInOld)
                .ToHashSet();
            assessments.Add(
                new BackupAssessment(
                    await RemoveSavedAsync(unsaved, old, known).ConfigureAwait(false),
                    intact,
                    damagedInOld
                )
            );
        }

        return assessments;
    }

    /// <summary>
    /// Removes from the list the files of which a backup has an intact copy, and returns their number.
    /// </summary>
    /// <exception cref="IOException">A copy cannot be read, so nothing may be deleted.</exception>
    private static async Task<int> RemoveSavedAsync(List<StoredFile> unsaved, Backup backup, FileHashes known)
    {
        if (unsaved.Count == 0)
            return 0;
        var copies = new BackupFiles(backup.Folder) { ExpectedHashes = known };
        HashSet<StoredFile> inDatabase =
        [
            .. await new DatabaseFileCopies(backup).FindContainedAsync(unsaved, known, default).ConfigureAwait(false),
        ];
        HashSet<StoredFile> needed = [];
        foreach (var file in unsaved)
        {
            var state = await InspectAsync(file).ConfigureAwait(false);
            var onlyHere = Copies.Of(file) with { Current = CopyState.Missing, Spare = state };
            if (CopyPlan.Next(CopyCommand.PruneBackup, onlyHere, StoreAccess.Full) == CopyStep.Keep)
                needed.Add(file);
        }

        return unsaved.RemoveAll(needed.Contains);

        async Task<CopyState> InspectAsync(StoredFile file)
        {
            var path = copies.PathOf(file.Id);
            if (inDatabase.Contains(file))
                return CopyState.Intact;
            if (copies.HashFor(file) is not { } hash)
                return File.Exists(path) ? CopyState.Unreadable : CopyState.Missing;
            return await BackupFiles.HasHashAsync(path, hash, default).ConfigureAwait(false)
                ? CopyState.Intact
                : CopyState.Damaged;
        }
    }
}
