using System.Runtime.CompilerServices;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>One piece of a file that is stored in the database, which is one row of <c>ac_file_part</c>.</summary>
internal sealed record FilePiece(string File, int Part, byte[] Data);

/// <summary>Reads the files that are inside a backup's database copy, without restoring that copy.</summary>
internal sealed class DatabaseFileCopies(Backup backup)
{
    /// <summary>
    /// The size limit of the temporary file in which pieces are put in order, since a dump has its rows in any order.
    /// Files are read in batches of this total size. A file that is larger by itself forms its own batch.
    /// </summary>
    private const long MaxStagedBytes = 1L << 30;

    /// <summary>
    /// Whether <see cref="FindContainedAsync"/> needed the database copy and found it missing or damaged.
    /// </summary>
    public bool HasChanged { get; private set; }

    /// <summary>
    /// Returns those of the given files that the database copy contains, or none if the copy is missing or no longer
    /// matches its hash.
    /// </summary>
    /// <remarks>A file whose content differs from the <paramref name="known"/> hash does not count.</remarks>
    /// <exception cref="BackupException">The copy cannot be read.</exception>
    public async Task<List<StoredFile>> FindContainedAsync(
        IEnumerable<StoredFile> files,
        FileHashes known,
        CancellationToken cancel
    )
    {
        if (backup.Manifest.Rows.GetValueOrDefault(FileTables.PiecesName) == 0)
            return [];
        var listed = DatabaseFileList.ReadLines(backup)?.ToDictionary();
        var filesByIsUnchecked = files
            .Where(file =>
                ListedHash(file) is { } hash && (hash == DatabaseFileList.Unchecked || known.Accepts(file, hash))
            )
            .ToLookup(file => ListedHash(file) == DatabaseFileList.Unchecked);
        if (filesByIsUnchecked.Count == 0)
            return [];
        HasChanged = !await BackupFiles
            .HasHashAsync(backup.DatabaseCopyPath, backup.Manifest.Sha256, cancel)
            .ConfigureAwait(false);
        if (HasChanged)
            return [];
        var verifiedByBackup = filesByIsUnchecked[false];
        var notYetVerified = filesByIsUnchecked[true];
        var verifiedNow = notYetVerified.Any()
            ? await SearchAsync([.. notYetVerified], known, cancel).ConfigureAwait(false)
            : [];
        return [.. verifiedByBackup, .. verifiedNow];

        string? ListedHash(StoredFile file) =>
            listed is null ? DatabaseFileList.Unchecked : listed.GetValueOrDefault(file.Id);
    }

    /// <summary>
    /// Yields each of the given files of which the copy has all pieces. The stream is positioned at the start of that
    /// file, and is valid until the next file is yielded.
    /// </summary>
    /// <exception cref="BackupException">The copy cannot be read.</exception>
    public async IAsyncEnumerable<(StoredFile File, Stream Content)> ReadAsync(
        IEnumerable<StoredFile> files,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        foreach (var batch in Batches(files))
        {
            await using var staging = CreateStagingFile();
            await BackupMethod
                .For(backup.IsPostgres)
                .ReadPiecesAsync(
                    backup,
                    batch.Keys.ToHashSet(),
                    piece => batch[piece.File].Write(piece, staging),
                    cancel
                )
                .ConfigureAwait(false);
            foreach (var staged in batch.Values.Where(staged => staged.IsComplete))
            {
                staging.Position = staged.Start;
                yield return (staged.File, staging);
            }
        }
    }

    /// <summary>
    /// Returns those of the given files that are intact in the database copy, by reading their pieces. This is needed
    /// for files that the <see cref="DatabaseFileList"/> has no hash for, and for all files in a backup that has
    /// no such list. A file whose expected hash is known is assembled and hashed. For any other file,
    /// only the total length of its pieces is checked.
    /// </summary>
    private async Task<List<StoredFile>> SearchAsync(List<StoredFile> files, FileHashes known, CancellationToken cancel)
    {
        var bytes = files.ToDictionary(file => file.Id, _ => 0L);
        await BackupMethod
            .For(backup.IsPostgres)
            .ReadPiecesAsync(backup, bytes.Keys.ToHashSet(), piece => bytes[piece.File] += piece.Data.Length, cancel)
            .ConfigureAwait(false);
        var completeByHasHash = files
            .Where(file => bytes[file.Id] == file.Bytes)
            .ToLookup(file => known.ExpectedHash(file) is not null);
        var withoutHash = completeByHasHash[false];
        var withHash = completeByHasHash[true];
        List<StoredFile> intact = [.. withoutHash];
        await foreach (var (file, content) in ReadAsync(withHash, cancel).ConfigureAwait(false))
        {
            await using var hashed = new HashingStream(content);
            await hashed.SkipAsync(file.Bytes, cancel).ConfigureAwait(false);
            if (known.Accepts(file, hashed.Sha256))
                intact.Add(file);
        }

        return intact;
    }

    private static IEnumerable<Dictionary<string, StagedFile>> Batches(IEnumerable<StoredFile> files)
    {
        Dictionary<string, StagedFile> batch = [];
        var end = 0L;
        foreach (var file in files)
        {
            if (end > 0 && end + file.Bytes > MaxStagedBytes)
            {
                yield return batch;
                batch = [];
                end = 0;
            }

            batch[file.Id] = new StagedFile(file, end);
            end += file.Bytes;
        }

        if (batch.Count > 0)
            yield return batch;
    }

    /// <summary>
    /// Creates the temporary file. It holds users' files, so it must disappear even if the process is killed. On Unix,
    /// it is unlinked immediately.
    /// </summary>
    private static FileStream CreateStagingFile()
    {
        var path = Path.GetTempFileName();
        var options = OperatingSystem.IsWindows() ? FileOptions.DeleteOnClose : FileOptions.None;
        var staging = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None, bufferSize: 0, options);
        if (!OperatingSystem.IsWindows())
            File.Delete(path);
        return staging;
    }

    /// <summary>The region of the temporary file in which one file's pieces are assembled.</summary>
    private sealed class StagedFile(StoredFile file, long start)
    {
        private long _written;

        public StoredFile File => file;

        public long Start => start;

        public bool IsComplete => _written == file.Bytes;

        /// <summary>
        /// Writes a piece at its position. A piece of the wrong length is ignored, so that it cannot overwrite the next
        /// file.
        /// </summary>
        public void Write(FilePiece piece, FileStream staging)
        {
            var offset = (long)piece.Part * ForwardStream.PieceBytes;
            if (offset < 0 || piece.Data.Length != Math.Min(ForwardStream.PieceBytes, file.Bytes - offset))
                return;
            staging.Position = start + offset;
            staging.Write(piece.Data);
            _written += piece.Data.Length;
        }
    }
}
