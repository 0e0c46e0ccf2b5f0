using ActorCluster.Common;
using ActorCluster.Hosting;

namespace ActorCluster.Storage;

/// <summary>
/// Records in the node's data folder which database the node has used. If a mistake in the settings later points the
/// node at another database, the start is rejected, instead of silently beginning with empty rooms there.
/// </summary>
/// <param name="dataFolder">The path of the data folder. Nodes that use the same database may share it.</param>
/// <param name="store">The database that is configured for this start.</param>
internal sealed class KnownStore(string dataFolder, StoreAddress store)
{
    // ENOSPC and ERROR_DISK_FULL, as they appear in the HResult of an IOException.
    private const int DiskFull = 28;
    private const int DiskFullOnWindows = unchecked((int)0x80070070);

    private readonly string _path = Path.Combine(dataFolder, "store");

    /// <summary>
    /// Returns the statements that give a database a permanent id, which outlasts the clusters that run on it.
    /// </summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
                // The column "one" restricts the table to a single row.
                $"""
                CREATE TABLE IF NOT EXISTS {store.Table("ac_store")}(
                    one INTEGER PRIMARY KEY CHECK (one = 1), id TEXT NOT NULL)
                """,
            $"INSERT INTO {store.Table("ac_store")}(one, id) VALUES(1, '{Guid.NewGuid():n}') ON CONFLICT DO NOTHING",
        ];

    /// <summary>Checks that the database with this id is the one that the node used at its last start.</summary>
    /// <exception cref="ClusterStartException">It is another database, or the data folder cannot be used.</exception>
    public void Check(string id)
    {
        if (Read() is not { } recorded || recorded.StartsWith(id, StringComparison.Ordinal))
            return;
        var currentLocation = StoreLocation.Describe(store);
        var previousLocation = recorded[(recorded.IndexOf(' ', StringComparison.Ordinal) + 1)..];
        var problem =
            currentLocation == previousLocation
                ? $"{currentLocation} is not the database that this node has used before: "
                    + "that one was deleted or replaced. Restore it, or correct Cluster:Store"
                : $"{currentLocation} is not the database that this node has used before ({previousLocation}). "
                    + "Correct Cluster:Store";
        throw new ClusterStartException(
            ExitCodes.StoreMismatch,
            $"{problem}; if the database was changed or recreated on purpose, delete {_path}."
        );
    }

    /// <summary>
    /// Records the database's id and location for the next start. If the disk is full, nothing is recorded, and the
    /// node starts anyway.
    /// </summary>
    /// <exception cref="ClusterStartException">The data folder cannot be used.</exception>
    public void Record(string id)
    {
        var line = $"{id} {StoreLocation.Describe(store)}";
        if (Read() == line)
            return;
        // The name is unique to this process, because another node may write to this folder at the same time.
        var temporaryPath = $"{_path}.{Environment.ProcessId}";
        try
        {
            PrivateFolder.Create(dataFolder);
            File.WriteAllText(temporaryPath, line);
            File.Move(temporaryPath, _path, overwrite: true);
        }
        catch (IOException full) when (full.HResult is DiskFull or DiskFullOnWindows)
        {
            if (File.Exists(temporaryPath))
                File.Delete(temporaryPath);
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            // Windows cannot replace a file that another node is reading. That is harmless if it has the same content.
            if (Read() != line)
                throw UnusableFolderError(cause);
            File.Delete(temporaryPath);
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
            throw UnusableFolderError(cause);
        }
    }

    private ClusterStartException UnusableFolderError(Exception cause) =>
        new(
            $"Cluster:Data is '{dataFolder}', but {_path} cannot be written or read: {cause.Message.TrimEnd('.')}. "
                + "Give this process write access to the folder, or name another one.",
            cause
        );
}
