using System.Security.Cryptography;
using ActorCluster.Common;
using ActorCluster.Hosting;

namespace ActorCluster.Sample;

/// <summary>The secret of nodes that share one data folder, made at the first start, readable by its owner alone.</summary>
internal static class SampleSecret
{
    private const int DiskFull = 28;

    public static string In(string data)
    {
        if (string.IsNullOrWhiteSpace(data))
            return Guid.NewGuid().ToString("n"); // Never used: a node without a data folder is refused, with a line for that alone.
        var path = Path.Combine(data, "secret");
        for (var said = false; ; Thread.Sleep(500))
        {
            try
            {
                Directory.CreateDirectory(data);
                if (!File.Exists(path))
                    Make(path);
                return SharedFile.ReadAllText(path);
            }
            catch (IOException full) when (full.HResult is DiskFull or unchecked((int)0x80070070))
            {
                // As the node waits for room, later on.
                if (!said)
                    Console.Error.WriteLine(
                        $"The start waits: {path} cannot be written, the disk is full. Free some space."
                    );
                said = true;
            }
            catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
            {
                throw new ClusterStartException(
                    $"Cluster:Data is '{data}', but {path} cannot be written or read: {cause.Message} Give this process write access to the folder, or name another one."
                );
            }
        }
    }

    private static void Make(string path)
    {
        // Written beside and moved whole: a second node of the folder, started at the same time, must not read half of it.
        var own = $"{path}.{Environment.ProcessId}";
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        try
        {
            using var file = new StreamWriter(own, options);
            file.Write(Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32)));
        }
        catch (IOException)
        {
            File.Delete(own);
            throw;
        }
        try
        {
            File.Move(own, path, overwrite: false);
        }
        catch (IOException) when (File.Exists(path))
        {
            File.Delete(own);
        } // The other one was first.
    }
}
