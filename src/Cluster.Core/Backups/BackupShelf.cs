using System.Globalization;
using ActorCluster.Common;

namespace ActorCluster.Backups;

/// <summary>The folder in which backups lie, each called by its time. Whatever is called otherwise is not touched.</summary>
internal sealed class BackupShelf(string folder)
{
    private const string Time = "yyyy-MM-dd'T'HHmmss.fff'Z'";
    private const string Unfinished = ".unfinished";
    private static readonly TimeSpan GivenUpAfter = TimeSpan.FromDays(1);

    /// <summary>Those of a database, the newest first. Those of its copies, which have the same id, are not among them.</summary>
    public IEnumerable<Backup> Of(string store, string origin) => Folders("").OrderByDescending(f => f.At).Select(f => Read(f.Path)).OfType<Backup>()
        .Where(b => b.Manifest.Store == store && (b.Manifest.Origin == origin || b.Manifest.Origin.Length == 0));

    /// <summary>Whether it holds no backup of any database.</summary>
    public bool IsEmpty => !Folders("").Any();

    /// <summary>A new folder that only its owner reads: it will hold all messages.</summary>
    public string Begin(DateTimeOffset now)
    {
        foreach (var (left, _) in Folders(Unfinished).Where(f => now - f.At > GivenUpAfter)) Directory.Delete(left, recursive: true);
        var path = Path.Combine(folder, now.UtcDateTime.ToString(Time, CultureInfo.InvariantCulture) + Unfinished);
        return PrivateFolder.Create(path);
    }

    /// <summary>Returns its lasting name.</summary>
    public static string Finish(string begun)
    {
        foreach (var file in Directory.GetFiles(begun)) Flush(file);
        Directory.Move(begun, begun[..^Unfinished.Length]);
        return begun[..^Unfinished.Length];
    }

    public static void Flush(string file)
    {
        using var handle = File.OpenHandle(file, FileMode.Open, FileAccess.Write);
        RandomAccess.FlushToDisk(handle);
    }

    /// <summary>Leaves so many of this one's store, itself among them whatever clocks have said.</summary>
    public void Keep(int count, Backup made)
    {
        foreach (var old in Of(made.Manifest.Store, made.Manifest.Origin).Where(b => b.Manifest.MadeAt != made.Manifest.MadeAt).Skip(count - 1))
            Directory.Delete(old.Folder, recursive: true);
    }

    private static Backup? Read(string path)
    {
        try { return Backup.At(path); }
        catch (BackupException) { return null; }
    }

    private IEnumerable<(string Path, DateTimeOffset At)> Folders(string ending)
    {
        foreach (var path in Directory.Exists(folder) ? Directory.GetDirectories(folder) : [])
            if (DateTimeOffset.TryParseExact(Path.GetFileName(path), $"{Time}'{ending}'", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at)) yield return (path, at);
    }
}
