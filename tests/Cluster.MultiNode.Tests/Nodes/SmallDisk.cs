namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>A disk in memory of a few megabytes, and something to fill it with.</summary>
internal sealed class SmallDisk : IAsyncDisposable
{
    private readonly string _folder;

    private SmallDisk(string folder) => _folder = folder;

    /// <summary>Mounts one over a folder that there is; it must outlive the disk.</summary>
    /// <exception cref="InvalidOperationException">
    /// This process may not mount, and may not ask for it by sudo.
    /// </exception>
    public static async Task<SmallDisk> MountAsync(string folder, int megabytes)
    {
        await Shell.RunAsync(
            $"{string.Join(' ', Shell.Root)} mount -t tmpfs -o size={megabytes}m,mode=777 tmpfs '{folder}'"
        );
        return new SmallDisk(folder);
    }

    public string At(string name) => Path.Combine(_folder, name);

    /// <summary>Not one byte is left.</summary>
    public void Fill()
    {
        using var ballast = new FileStream(
            At("ballast"),
            FileMode.Append,
            FileAccess.Write,
            FileShare.Read,
            bufferSize: 0
        );
        for (var size = 65_536; size > 0; size /= 2)
        {
            try
            {
                while (true)
                    ballast.Write(new byte[size]);
            }
            catch (IOException)
            {
                // Smaller steps take the rest.
            }
        }
    }

    public void Free() => File.Delete(At("ballast"));

    /// <remarks>Lazily: should a process still have a file open, the disk goes with it.</remarks>
    public async ValueTask DisposeAsync() =>
        await Shell.RunAsync($"{string.Join(' ', Shell.Root)} umount -l '{_folder}'");
}
