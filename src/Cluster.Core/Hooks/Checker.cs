using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorCluster.Common;
using ActorCluster.Storage;

namespace ActorCluster.Hooks;

/// <summary>Looks at one thing, and remembers how it has been.</summary>
internal sealed class Checker(string name, CheckerOptions options, Script script, StoreAddress store)
{
    private static readonly TimeSpan AnswerWithin = TimeSpan.FromSeconds(10);

    private Task<string?> _look = Task.FromResult<string?>(null);
    private int _otherwise;

    public string Name { get; } = name;

    public CheckerOptions Options { get; } = options;

    /// <summary>Why it counts as failed; null while it does not.</summary>
    public string? Fault { get; private set; }

    /// <summary>The name by which .NET finds a process. Windows shows it with <c>.exe</c>, which .NET leaves out.</summary>
    public static string ProcessName(string given, OSPlatform system) =>
        system == OSPlatform.Windows && given.EndsWith(".exe", StringComparison.OrdinalIgnoreCase)
            ? given[..^".exe".Length]
            : given;

    /// <summary>Takes in a look; true where that changes <see cref="Fault"/>.</summary>
    public bool Saw(string? fault, bool isFirst = false)
    {
        _otherwise = fault is null == Fault is null ? 0 : _otherwise + 1;
        if (_otherwise < (isFirst ? 1 : Options.Times))
            return false;
        (Fault, _otherwise) = (fault, 0);
        return true;
    }

    /// <summary>What is wrong now; null for nothing.</summary>
    public async Task<string?> LookAsync(CancellationToken stop)
    {
        if (Options.Run.Count > 0)
            return await script.RunAsync(Options.Run, stop: stop).ConfigureAwait(false);
        if (_look.IsCompleted)
            _look = Task.Run(ProbeAsync, CancellationToken.None); // A disk that hangs keeps its one thread.
        try
        {
            return await _look.WaitAsync(AnswerWithin, stop).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is not OperationCanceledException)
        {
            return cause.Message;
        }
    }

    private async Task<string?> ProbeAsync()
    {
        if (Options.Store)
        {
            await using var line = new StoreLine(store);
            await line.ReadAsync(db => db.CountAsync($"SELECT count(*) FROM {store.Table("ac_cluster")}"))
                .ConfigureAwait(false);
            return null;
        }
        if (Options.Disk.Length > 0)
        {
            if (!Directory.Exists(Options.Disk))
                return $"there is no folder {Options.Disk}";
            var free = new DriveInfo(Path.GetFullPath(Options.Disk)).AvailableFreeSpace / 1_000_000;
            return free >= Options.FreeMegabytes
                ? null
                : $"{Options.Disk} has less than {Options.FreeMegabytes} MB free";
        }
        var found = Process.GetProcessesByName(ProcessName(Options.Process, CurrentSystem.Platform));
        foreach (var process in found)
            process.Dispose();
        return found.Length > 0 ? null : $"no process {Options.Process} runs";
    }
}
