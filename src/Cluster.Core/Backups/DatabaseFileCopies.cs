using System.Runtime.CompilerServices;
using ActorCluster.Files;

namespace ActorCluster.Backups;

/// <summary>One row of a file that is kept in the database.</summary>
internal sealed record FilePiece(string File, int Part, byte[] Data);

/// <summary>The files inside a backup's copy of the database. They are read without restoring it.</summary>
internal sealed class DatabaseFileCopies(Backup backup)
{
    /// <summary>A dump has its rows in any order, so they are sorted in a temporary file. Only a single file exceeds this.</summary>
    private const long StagedBytesMax = 1L << 30;

    /// <summary>Whether <see cref="AmongAsync"/> has needed the copy, and found it missing or damaged.</summary>
    public bool HasChanged { get; private set; }

    /// <summary>Those of these files that it has; none if the copy has changed.</summary>
    /// <remarks>A copy that differs from what is <paramref name="known"/> does not count.</remarks>
    /// <exception cref="BackupException">The copy cannot be read.</exception>
    public async Task<List<StoredFile>> AmongAsync(
        IEnumerable<StoredFile> files,
        FileHashes known,
        CancellationToken cancel
    )
    {
        if (backup.Manifest.Rows.GetValueOrDefault(FileTables.PiecesName) == 0)
            return [];
        var listed = DatabaseFileList.LinesOf(backup)?.ToDictionary();
        var byDoubt = files
            .Where(file =>
                HashOf(file) is { } hash && (hash == DatabaseFileList.Unchecked || known.Accepts(file, hash))
            )
            .ToLookup(file => HashOf(file) == DatabaseFileList.Unchecked);
        if (byDoubt.Count == 0)
            return [];
        HasChanged = !await BackupFiles.HasHashAsync(backup.Copy, backup.Manifest.Sha256, cancel).ConfigureAwait(false);
        if (HasChanged)
            return [];
        var found = byDoubt.Contains(true)
            ? await SearchAsync([.. byDoubt[true]], known, cancel).ConfigureAwait(false)
            : [];
        return [.. byDoubt[false], .. found];

        string? HashOf(StoredFile file) =>
            listed is null ? DatabaseFileList.Unchecked : listed.GetValueOrDefault(file.Id);
    }

    /// <summary>Each of these files of which it has all pieces. The stream is at that file's start, and valid until the next one.</summary>
    /// <exception cref="BackupException">The copy cannot be read.</exception>
    public async IAsyncEnumerable<(StoredFile File, Stream Content)> ReadAsync(
        IEnumerable<StoredFile> files,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        foreach (var batch in Batches(files))
        {
            await using var stage = NewStage();
            await BackupMethod
                .For(backup.IsPostgres)
                .ReadPiecesAsync(backup, batch.Keys.ToHashSet(), piece => batch[piece.File].Write(piece, stage), cancel)
                .ConfigureAwait(false);
            foreach (var staged in batch.Values.Where(staged => staged.IsWhole))
            {
                stage.Position = staged.Start;
                yield return (staged.File, stage);
            }
        }
    }

    /// <summary>For unchecked files, as are all in a backup of 0.3.0. It stages only those whose hash is known.</summary>
    private async Task<List<StoredFile>> SearchAsync(List<StoredFile> files, FileHashes known, CancellationToken cancel)
    {
        var bytes = files.ToDictionary(file => file.Id, _ => 0L);
        await BackupMethod
            .For(backup.IsPostgres)
            .ReadPiecesAsync(backup, bytes.Keys.ToHashSet(), piece => bytes[piece.File] += piece.Data.Length, cancel)
            .ConfigureAwait(false);
        var whole = files.Where(file => bytes[file.Id] == file.Bytes).ToLookup(file => known.Of(file) is not null);
        List<StoredFile> sound = [.. whole[false]];
        await foreach (var (file, content) in ReadAsync(whole[true], cancel).ConfigureAwait(false))
        {
            await using var hashed = new HashingStream(content);
            await hashed.SkipAsync(file.Bytes, cancel).ConfigureAwait(false);
            if (known.Accepts(file, hashed.Sha256))
                sound.Add(file);
        }

        return sound;
    }

    private static IEnumerable<Dictionary<string, StagedFile>> Batches(IEnumerable<StoredFile> files)
    {
        Dictionary<string, StagedFile> batch = [];
        var end = 0L;
        foreach (var file in files)
        {
            if (end > 0 && end + file.Bytes > StagedBytesMax)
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

    /// <summary>It has users' files, so it must go also if the process is killed. On Unix, it loses its name at once.</summary>
    private static FileStream NewStage()
    {
        var path = Path.GetTempFileName();
        var options = OperatingSystem.IsWindows() ? FileOptions.DeleteOnClose : FileOptions.None;
        var stage = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None, bufferSize: 0, options);
        if (!OperatingSystem.IsWindows())
            File.Delete(path);
        return stage;
    }

    private sealed class StagedFile(StoredFile file, long start)
    {
        private long _written;

        public StoredFile File => file;

        public long Start => start;

        public bool IsWhole => _written == file.Bytes;

        /// <summary>A piece of another length than its place is left out, so that it cannot reach into the next file.</summary>
        public void Write(FilePiece piece, FileStream stage)
        {
            var offset = (long)piece.Part * ForwardStream.PieceBytes;
            if (offset < 0 || piece.Data.Length != Math.Min(ForwardStream.PieceBytes, file.Bytes - offset))
                return;
            stage.Position = start + offset;
            stage.Write(piece.Data);
            _written += piece.Data.Length;
        }
    }
}
