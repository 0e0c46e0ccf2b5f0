using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorCluster.Common;

namespace ActorCluster.Hooks;

/// <summary>Runs programs of the operator's.</summary>
/// <param name="node">Name of this node.</param>
/// <param name="within">How long one may take.</param>
internal sealed class Script(string node, TimeSpan within)
{
    /// <summary>All that they inherit: the node's environment has its secrets.</summary>
    private static readonly string[] Inherited =
    [
        "PATH",
        "HOME",
        "LANG",
        "TZ",
        "TMPDIR",
        "TEMP",
        "SystemRoot",
        "PATHEXT",
    ];

    /// <summary>Without these, batch files and PowerShell find neither their interpreter, their modules nor a temporary folder.</summary>
    private static readonly string[] InheritedOnWindows =
    [
        "TMP",
        "USERPROFILE",
        "APPDATA",
        "LOCALAPPDATA",
        "ComSpec",
        "windir",
        "SystemDrive",
        "ProgramData",
        "ProgramFiles",
        "PSModulePath",
    ];

    public string Node => node;

    /// <summary>Whether a program gets that variable of the node's environment.</summary>
    public static bool Inherits(string variable, OSPlatform system) =>
        Inherited
            .Concat(system == OSPlatform.Windows ? InheritedOnWindows : [])
            .Contains(variable, StringComparer.OrdinalIgnoreCase);

    /// <summary>Null where it can be run, or is none.</summary>
    public static string? Fault(string key, IReadOnlyList<string> words) =>
        words is [var program, ..] && !(Path.IsPathFullyQualified(program) && File.Exists(program))
            ? $"{key} begins with '{OneLine.Of(program.Split(' ')[0])}' and names no file; give the full path of a program as {key}:0, and its arguments as {key}:1 and so on."
            : null;

    /// <summary>What it prints goes where the node's own output does, so a service that it starts may go on printing.</summary>
    /// <param name="words">Program and arguments; none: nothing is run.</param>
    /// <param name="term">The controller's, for its hooks.</param>
    /// <param name="stop">Ends it.</param>
    /// <returns>Why it has failed; null where it has not.</returns>
    public async Task<string?> RunAsync(
        IReadOnlyList<string> words,
        long? term = null,
        CancellationToken stop = default
    )
    {
        if (words.Count == 0)
            return null;
        var (start, name) = (
            new ProcessStartInfo(words[0], words.Skip(1)) { RedirectStandardInput = true },
            Path.GetFileName(words[0])
        );
        foreach (var key in start.Environment.Keys.Where(key => !Inherits(key, CurrentSystem.Platform)).ToList())
            start.Environment.Remove(key);
        (start.Environment["ACTORCLUSTER_NODE"], start.Environment["ACTORCLUSTER_TERM"]) = (node, $"{term}");
        try
        {
            using var process = Process.Start(start)!;
            process.StandardInput.Close();
            await process
                .WaitForExitAsync(stop)
                .WaitAsync(within, stop)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (process.HasExited)
                return process.ExitCode == 0 ? null : $"{name} has ended with {process.ExitCode}";
            process.Kill(entireProcessTree: true);
            return $"{name} did not end within {within} (Cluster:Hooks:Timeout)";
        }
        catch (Exception cause) when (cause is Win32Exception or AggregateException or IOException)
        {
            return $"{name} cannot be run: {(cause is Win32Exception refused ? new Win32Exception(refused.NativeErrorCode) : cause).Message}";
        }
    }
}
