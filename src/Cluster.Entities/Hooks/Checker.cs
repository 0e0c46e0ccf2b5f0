using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorCluster.Common;
using ActorCluster.Storage;

namespace ActorCluster.Hooks;

/// <summary>
/// Runs one configured health check (<see cref="CheckerOptions"/>), and tracks whether it counts as failed.
/// </summary>
internal sealed class Checker(string name, CheckerOptions options, ScriptRunner script, StoreAddress store)
{
    private static readonly TimeSpan s_probeTimeout = TimeSpan.FromSeconds(10);

    private Task<string?> _probe = Task.FromResult<string?>(null);

    /// <summary>The number of consecutive results that contradict the current state.</summary>
    private int _contraryResults;

    public string Name { get; } = name;

    public CheckerOptions Options { get; } = options;

    /// <summary>The reason why the check counts as failed; null while it counts as passed.</summary>
    public string? Failure { get; private set; }

    /// <summary>
    /// Returns the name by which .NET finds a process. Windows shows names with <c>.exe</c>, which .NET omits.
    /// </summary>
    public static string ProcessName(string given, OSPlatform system) =>
        system == OSPlatform.Windows && given.EndsWith(".exe", StringComparison.OrdinalIgnoreCase)
            ? given[..^".exe".Length]
            : given;

    /// <summary>
    /// Records the result of a check (null if it passed), and returns true if the checker has changed between passing
    /// and failing. A change takes <see cref="CheckerOptions.Times"/> consecutive results, or a single one if
    /// <paramref name="isFirst"/> is true.
    /// </summary>
    public bool Record(string? failure, bool isFirst = false)
    {
        var confirmsState = (failure is null) == (Failure is null);
        _contraryResults = confirmsState ? 0 : _contraryResults + 1;
        if (_contraryResults < (isFirst ? 1 : Options.Times))
            return false;
        Failure = failure;
        _contraryResults = 0;
        return true;
    }

    /// <summary>Runs the check once. Returns the reason for a failure, or null if it passes.</summary>
    public async Task<string?> CheckAsync(CancellationToken stop)
    {
        if (Options.Run.Count > 0)
            return await script.RunAsync(Options.Run, stop: stop).ConfigureAwait(false);

        // Reuse a probe that is still running, so that a hanging disk blocks only one thread.
        if (_probe.IsCompleted)
            _probe = Task.Run(ProbeAsync, CancellationToken.None);
        try
        {
            return await _probe.WaitAsync(s_probeTimeout, stop).ConfigureAwait(false);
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
            await using var connection = new StoreConnection(store);
            await connection
                .ReadAsync(db => db.CountAsync($"SELECT count(*) FROM {store.Table("ac_cluster")}"))
                .ConfigureAwait(false);
            return null;
        }
        if (Options.Disk.Length > 0)
        {
            if (!Directory.Exists(Options.Disk))
                return $"there is no folder {Options.Disk}";
            var freeMegabytes = new DriveInfo(Path.GetFullPath(Options.Disk)).AvailableFreeSpace / 1_000_000;
            return freeMegabytes >= Options.FreeMegabytes
                ? null
                : $"{Options.Disk} has less than {Options.FreeMegabytes} MB free";
        }
        var found = Process.GetProcessesByName(ProcessName(Options.Process, CurrentSystem.Platform));
        foreach (var process in found)
            process.Dispose();
        return found.Length > 0 ? null : $"no process {Options.Process} is running";
    }
}
