using ActorCluster.Demo;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>
/// A wall clock for each node: a library before the C library adds what a file says. Under faketime(1) the waits of
/// .NET end at once.
/// </summary>
internal sealed class WallClocks(string folder)
{
    /// <summary>Seconds by which this process is ahead itself, under <c>./test.sh --days-ahead</c>.</summary>
    private readonly long _own = Environment.GetEnvironmentVariable("WALL_CLOCK") is { } file
        ? BitConverter.ToInt64(File.ReadAllBytes(file))
        : 0;

    private string Library => Path.Combine(folder, "wallclock.so");

    /// <exception cref="CouldNotRunException">There is no compiler, or the library has no effect.</exception>
    public async Task BuildAsync()
    {
        var probe = string.Join(' ', Within("probe"));
        Set("probe", TimeSpan.FromHours(1));
        var (code, said) = await Shell.TryAsync(
            $"""
            "$(command -v cc || echo tcc)" -shared -fPIC -nostdlib -w -o {Library} '{Path.Combine(
                AppContext.BaseDirectory,
                "wallclock.c"
            )}'
            test $(($({probe} date +%s) - $(date +%s))) -ge 3590
            """
        );
        if (code != 0)
            throw new CouldNotRunException($"Nodes cannot be given clocks of their own ({said}). Install tcc.");
    }

    /// <summary>What a node's command is put behind; its clock is right at first.</summary>
    public string[] Within(string node)
    {
        Set(node, TimeSpan.Zero);
        return ["env", $"LD_PRELOAD={Library}", $"WALL_CLOCK={FileOf(node)}"];
    }

    public void Set(string node, TimeSpan ahead)
    {
        using var mapped = new FileStream(FileOf(node), FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
        mapped.Write(BitConverter.GetBytes(_own + (long)ahead.TotalSeconds));
    }

    private string FileOf(string node) => Path.Combine(folder, $"{node}.clock");
}
