using ActorCluster.Files;
using ActorCluster.Storage;

namespace ActorCluster.Backups;

/// <summary>What an older backup has that the newer ones lack.</summary>
/// <param name="OnlyCopies">Of how many files that still exist it has the newest sound copy.</param>
/// <param name="Sound">Of the files that backups disagree about, those of which it has the sound copy.</param>
/// <param name="Damaged">Those of which it has another.</param>
internal sealed record BackupWorth(int OnlyCopies, IReadOnlySet<string> Sound, IReadOnlySet<string> Damaged);

/// <summary>A backup that stays beyond the number to keep.</summary>
/// <param name="Folder">Its own.</param>
/// <param name="Why">As a clause that follows "because".</param>
/// <param name="IsOnlyHeld">It goes at the next pruning after a restore has read it.</param>
internal sealed record SparedBackup(string Folder, string Why, bool IsOnlyHeld = false);

/// <summary>Deletes the older backups of a database.</summary>
internal static class BackupPruning
{
    /// <summary>
    /// Beyond the first few, a backup stays while it has the only copy of a file, or shows that the copy in one that stays is damaged.
    /// </summary>
    /// <param name="backups">The newest first.</param>
    /// <param name="count">So many stay in any case.</param>
    /// <returns>For each of the others, how many files it is needed for.</returns>
    public static List<int> NeedsOf(IEnumerable<BackupWorth> backups, int count)
    {
        HashSet<string> disputed = [];
        List<int> needs = [];
        foreach (var (position, backup) in backups.Index())
        {
            var needed = backup.OnlyCopies + backup.Sound.Count(disputed.Contains);
            if (position < count || needed > 0)
                disputed.UnionWith(backup.Damaged);
            if (position >= count)
                needs.Add(needed);
        }

        return needs;
    }

    /// <summary>
    /// Leaves so many backups of this one's database, itself among them. It spares those of <see cref="NeedsOf"/>, and one that has
    /// lost fewer events than all newer ones.
    /// </summary>
    public static async Task<List<SparedBackup>> KeepAsync(
        BackupShelf shelf,
        int count,
        Backup made,
        StoreAddress store
    )
    {
        // One with a later time, of a run that has overtaken this one or of a wrong clock, is neither counted nor deleted.
        // One of a stale standby counts as the oldest.
        var others = shelf
            .Of(made.Manifest.Store, made.Manifest.Origin)
            .Where(old => old.Manifest.MadeAt < made.Manifest.MadeAt)
            .OrderBy(old => old.Manifest.IsStale)
            .ToList();
        if (others.Count < count)
            return [];
        var needs = NeedsOf(await WorthOfAsync(others, made, store).ConfigureAwait(false), count - 1);
        var fewestLost = others.Take(count - 1).Append(made).Min(kept => kept.Manifest.LostEvents);
        List<SparedBackup> spared = [];
        foreach (var (old, needed) in others.Skip(count - 1).Zip(needs))
        {
            // A stale one may be newer than those that came before it here.
            if (
                old.Manifest.LostEvents
                < (old.Manifest.IsStale ? Math.Max(fewestLost, made.Manifest.LostEvents) : fewestLost)
            )
                spared.Add(new(old.Folder, "it may have events that all newer backups have lost"));
            else if (needed > 0)
                spared.Add(new(old.Folder, $"no newer backup has {needed:N0} of its files"));
            else if (!DeleteUnlessHeld(old))
                spared.Add(new(old.Folder, "a restore reads it", IsOnlyHeld: true));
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
            BackupShelf.Delete(old);
            return true;
        }
        catch (IOException cause)
            when (cause is DirectoryNotFoundException or FileNotFoundException && !Directory.Exists(old.Folder))
        {
            return true; // Another run has pruned it.
        }
    }

    private static async Task<List<BackupWorth>> WorthOfAsync(List<Backup> others, Backup made, StoreAddress store)
    {
        var saved = FileHashes.In(made).Select(file => file.Id).ToHashSet();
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
                .In(old)
                .Where(copy => withoutHash.TryGetValue(copy.Id, out var file) && !known.Accepts(file, copy.Sha256))
                .Select(copy => copy.Id)
                .ToHashSet()
        );
        var disputed = damaged.SelectMany(ids => ids).ToHashSet();
        List<BackupWorth> worth = [];
        foreach (var (old, ofOld) in others.Zip(damaged))
        {
            var sound = FileHashes.In(old).Select(copy => copy.Id).Where(disputed.Contains).Except(ofOld).ToHashSet();
            worth.Add(new BackupWorth(await RemoveSavedAsync(unsaved, old, known).ConfigureAwait(false), sound, ofOld));
        }

        return worth;
    }

    /// <summary>Removes the files of which a backup has a sound copy, and returns their number.</summary>
    /// <exception cref="IOException">A copy cannot be read, so nothing may be deleted.</exception>
    private static async Task<int> RemoveSavedAsync(List<StoredFile> unsaved, Backup backup, FileHashes known)
    {
        if (unsaved.Count == 0)
            return 0;
        var copies = new BackupFiles(backup.Folder) { Known = known };
        HashSet<StoredFile> sound =
        [
            .. await new DatabaseFileCopies(backup).AmongAsync(unsaved, known, default).ConfigureAwait(false),
        ];
        foreach (var file in unsaved)
        {
            // A copy whose line of the index is lost may still be the only one.
            var path = copies.PathOf(file.Id);
            var isSound = copies.HashFor(file) is { } hash
                ? await BackupFiles.HasHashAsync(path, hash, default).ConfigureAwait(false)
                : File.Exists(path);
            if (isSound)
                sound.Add(file);
        }

        return unsaved.RemoveAll(sound.Contains);
    }
}
