using ActorCluster.Common;
using ActorCluster.Hosting;

namespace ActorCluster.Storage;

/// <summary>Which store a node has used, kept in its data folder: a slip in the settings must not begin an empty history beside the real one.</summary>
/// <param name="data">The data folder; nodes of one store may share it.</param>
/// <param name="store">Where this start finds its store.</param>
internal sealed class KnownStore(string data, StoreAddress store)
{
    private const int DiskFull = 28;
    private const int DiskFullOnWindows = unchecked((int)0x80070070);

    private readonly string _path = Path.Combine(data, "store");

    /// <summary>Statements that give a store an id for as long as it lives, whatever becomes of its cluster.</summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"CREATE TABLE IF NOT EXISTS {store.Table("ac_store")}(one INTEGER PRIMARY KEY CHECK (one = 1), id TEXT NOT NULL)",
            $"INSERT INTO {store.Table("ac_store")} VALUES(1, '{Guid.NewGuid():n}') ON CONFLICT DO NOTHING",
        ];

    /// <summary>Looks whether this is the store of the last start.</summary>
    /// <exception cref="ClusterStartException">It is another one, or the folder cannot be used.</exception>
    public void Check(string id)
    {
        if (Read() is not { } known || known.StartsWith(id, StringComparison.Ordinal))
            return;
        var (now, before) = (
            StoreLocation.Describe(store),
            known[(known.IndexOf(' ', StringComparison.Ordinal) + 1)..]
        );
        var fault =
            now == before
                ? $"{now} is not the database that this node has used before: that one was deleted or replaced. Restore it, or correct Cluster:Store"
                : $"{now} is not the database that this node has used before ({before}). Correct Cluster:Store";
        throw new ClusterStartException(
            ExitCodes.StoreMismatch,
            $"{fault}; if the database was changed or recreated on purpose, delete {_path}."
        );
    }

    /// <summary>Keeps it for the next start. A full disk costs the check, not the service.</summary>
    /// <exception cref="ClusterStartException">The folder cannot be used.</exception>
    public void Note(string id)
    {
        var line = $"{id} {StoreLocation.Describe(store)}";
        if (Read() == line)
            return;
        var own = $"{_path}.{Environment.ProcessId}"; // Another node of this folder may write at the same time.
        try
        {
            Directory.CreateDirectory(data);
            File.WriteAllText(own, line);
            File.Move(own, _path, overwrite: true);
        }
        catch (IOException full) when (full.HResult is DiskFull or DiskFullOnWindows)
        {
            if (File.Exists(own))
                File.Delete(own);
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            // Windows replaces no file that another node is reading. That is no failure if a node has written the same.
            if (Read() != line)
                throw Unusable(cause);
            File.Delete(own);
        }
    }

    private string? Read()
    {
        try
        {
            return File.Exists(_path) ? SharedFile.ReadAllText(_path) : null;
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            throw Unusable(cause);
        }
    }

    private ClusterStartException Unusable(Exception cause) =>
        new(
            $"Cluster:Data is '{data}', but {_path} cannot be written or read: {cause.Message.TrimEnd('.')}. Give this process write access to the folder, or name another one.",
            cause
        );
}
