using System.Security.Cryptography;
using ActorCluster.Common;
using ActorCluster.Hosting;

namespace ActorCluster.Sample;

/// <summary>
/// The default cluster secret for nodes that share one data folder. It is created at the first start, in a file in that
/// folder. On Linux and macOS only the file's owner can read it. On Windows it inherits the folder's permissions.
/// </summary>
internal static class SampleSecret
{
    private const int UnixDiskFull = 28; // ENOSPC
    private const int WindowsDiskFull = unchecked((int)0x80070070); // ERROR_DISK_FULL

    /// <summary>
    /// Returns the secret in the data folder, and creates it if necessary. Blocks while the disk is full.
    /// </summary>
    public static string ReadOrCreate(string dataFolder)
    {
        // Without a data folder, return a dummy secret. The node then fails to start with only the error about the
        // folder, and no second one about a missing secret.
        if (string.IsNullOrWhiteSpace(dataFolder))
            return Guid.NewGuid().ToString("n");
        var path = Path.Combine(dataFolder, "secret");
        for (var hasReported = false; ; Thread.Sleep(500))
        {
            try
            {
                PrivateFolder.Create(dataFolder);
                if (!File.Exists(path))
                    Create(path);
                return SharedFile.ReadAllText(path);
            }
            catch (IOException cause) when (cause.HResult is UnixDiskFull or WindowsDiskFull)
            {
                // Wait for free space instead of failing. The later stages of a node's start also wait on a full disk.
                if (!hasReported)
                    Console.Error.WriteLine(
                        $"Startup is waiting: {path} cannot be written, because the disk is full. Free some space."
                    );
                hasReported = true;
            }
            catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
            {
                throw new ClusterStartException(
                    $"Cluster:Data is '{dataFolder}', but {path} cannot be written or read: {cause.Message} "
                        + "Give this process write access to the folder, or name another one."
                );
            }
        }
    }

    private static void Create(string path)
    {
        // Write a temporary file and rename it, so that a second node that starts at the same time never reads a
        // partial secret.
        var temporaryPath = $"{path}.{Environment.ProcessId}";
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        try
        {
            using var file = new StreamWriter(temporaryPath, options);
            file.Write(Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32)));
        }
        catch (IOException)
        {
            File.Delete(temporaryPath);
            throw;
        }
        try
        {
            File.Move(temporaryPath, path, overwrite: false);
        }
        catch (IOException) when (File.Exists(path))
        {
            File.Delete(temporaryPath); // Another node created the secret first.
        }
    }
}
