using System.IO.Compression;
using ActorCluster.Common;

namespace ActorCluster.History;

/// <summary>
/// The files of a folder or a ZIP file, which is never unpacked to disk. Paths are relative, with slashes. Not
/// thread-safe.
/// </summary>
internal sealed class ArchiveFolder : IDisposable
{
    /// <summary>A ZIP file may expand to this many times its size, or to <see cref="ExpandedBytesAlways"/>.</summary>
    public const int ExpansionMax = 100;
    public const long ExpandedBytesAlways = 1L << 30;

    /// <summary>How many folders may be around the files.</summary>
    private const int WrappersMax = 3;

    private readonly string _path;
    private readonly ZipArchive? _zip;
    private readonly Dictionary<string, ZipArchiveEntry> _entries = new(StringComparer.Ordinal);
    private string _root = "";

    /// <exception cref="HistoryException">The path is neither a folder nor an acceptable ZIP file.</exception>
    public ArchiveFolder(string path)
    {
        _path = Path.TrimEndingDirectorySeparator(path);
        if (Directory.Exists(path))
            return;
        if (!File.Exists(path))
            throw new HistoryException($"{path} does not exist. Give a folder or a ZIP file.");
        try
        {
            _zip = ZipFile.OpenRead(path);
            ListEntries(_zip, new FileInfo(path).Length);
        }
        catch (Exception cause)
        {
            _zip?.Dispose();
            if (cause is InvalidDataException)
                throw new HistoryException(
                    $"{path} is cut off, or is not a ZIP file. Give it whole, or a folder.",
                    cause
                );
            throw;
        }
    }

    public static bool IsReadError(Exception cause) =>
        cause is IOException or InvalidDataException or UnauthorizedAccessException;

    /// <summary>Makes the folder that has one of these files the root. Returns false if there is none.</summary>
    public bool TryEnterFolderOf(params string[] names)
    {
        for (var depth = 0; depth <= WrappersMax; depth++)
        {
            var found = Paths(depth)
                .Where(path => names.Contains(path[(path.LastIndexOf('/') + 1)..]))
                .Select(path => path[..(path.LastIndexOf('/') + 1)])
                .Distinct()
                .ToList();
            if (found is [var first, var second, ..])
                throw new HistoryException($"{_path} has several exports, in {first} and {second}. Import each alone.");
            if (found is not [var root])
                continue;
            _root += root;
            return true;
        }
        return false;
    }

    /// <summary>Lists the files, down to a number of folders below the root, without those of macOS's Finder.</summary>
    public IEnumerable<string> Paths(int depth)
    {
        var root = Path.Combine(_path, _root);
        var options = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            MaxRecursionDepth = depth,
            IgnoreInaccessible = false,
        };
        var all = _zip is null
            ? Directory
                .EnumerateFiles(root, "*", options)
                .Select(file => Path.GetRelativePath(root, file).Replace('\\', '/'))
            : _entries
                .Keys.Where(key => key.StartsWith(_root, StringComparison.Ordinal))
                .Select(key => key[_root.Length..]);
        return all.Where(path =>
            path.Split('/') is var parts
            && parts.Length <= depth + 1
            && !parts.Any(part => part is ['.', ..] or "__MACOSX")
        );
    }

    public ArchivePlace PlaceOf(string path) => new(Path.Combine(_path, _root + path));

    /// <summary>Returns a file's length; null if it is missing or outside the archive.</summary>
    public long? LengthOf(string path)
    {
        if (!StaysInside(path))
            return null;
        if (_zip is not null)
            return _entries.GetValueOrDefault(_root + path)?.Length;

        // A link could give users any file that this process may read.
        for (var part = path; !string.IsNullOrEmpty(part); part = Path.GetDirectoryName(part))
        {
            if (new FileInfo(PlaceOf(part).File).LinkTarget is not null)
                return null;
        }
        return new FileInfo(PlaceOf(path).File) is { Exists: true } file ? file.Length : null;
    }

    /// <summary>Opens a file that <see cref="Paths"/> or <see cref="LengthOf"/> has found.</summary>
    public Stream Open(string path) => _zip is null ? File.OpenRead(PlaceOf(path).File) : _entries[_root + path].Open();

    public void Dispose() => _zip?.Dispose();

    private static bool StaysInside(string path) =>
        path is not ([] or ['/' or '\\', ..] or [_, ':', ..])
        && !path.Contains('\0')
        && !path.Split('/', '\\').Contains("..");

    private void ListEntries(ZipArchive zip, long zipBytes)
    {
        // An entry's stream ends at the length that is stated here.
        var left = Math.Max(ExpandedBytesAlways, ExpansionMax * zipBytes);
        foreach (var entry in zip.Entries)
        {
            var name = entry.FullName.Replace('\\', '/');
            if (!StaysInside(name))
                throw new HistoryException($"{_path} has the path {entry.FullName}, which leaves its folder.");
            if ((left -= entry.Length) < 0 || entry.Length < 0)
                throw new HistoryException(
                    $"{_path} expands to more than {ByteSize.Describe(ExpandedBytesAlways)} and {ExpansionMax} times "
                        + "its size. If you trust it, unpack it and import the folder."
                );
            if (entry.IsEncrypted)
                throw new HistoryException($"{_path} has a password. Unpack it, and import the folder.");
            if (!name.EndsWith('/'))
                _entries[name.StartsWith("./", StringComparison.Ordinal) ? name[2..] : name] = entry;
        }
    }
}
