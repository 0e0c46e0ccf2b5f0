using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorCluster.Common;

namespace ActorCluster.Hooks;

/// <summary>Runs the programs that an operator has configured as hooks or checkers.</summary>
/// <param name="node">The name of this node.</param>
/// <param name="timeout">The time after which a program is killed.</param>
internal sealed class ScriptRunner(string node, TimeSpan timeout)
{
    /// <summary>
    /// The only environment variables that programs inherit, because the node's environment contains its secrets.
    /// </summary>
    private static readonly string[] s_inherited =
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

    /// <summary>
    /// The additional variables on Windows. Without them, batch files and PowerShell cannot find their interpreter,
    /// their modules or a temporary folder.
    /// </summary>
    private static readonly string[] s_inheritedOnWindows =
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

    /// <summary>Returns true if programs inherit the given variable of the node's environment.</summary>
    public static bool Inherits(string variable, OSPlatform system) =>
        s_inherited
            .Concat(system == OSPlatform.Windows ? s_inheritedOnWindows : [])
            .Contains(variable, StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Validates a configured command line. Returns an error message, or null if it is empty or names an existing file
    /// by its full path.
    /// </summary>
    public static string? Validate(string key, IReadOnlyList<string> commandLine) =>
        commandLine is [var program, ..] && !(Path.IsPathFullyQualified(program) && File.Exists(program))
            ? $"{key} begins with '{OneLine.Sanitize(program.Split(' ')[0])}', which is not the full path of a file; "
                + $"give the full path of a program as {key}:0, and its arguments as {key}:1 and so on."
            : null;

    /// <summary>
    /// Runs a program and waits for it to exit. It shares the node's standard output, so a service that it starts can
    /// keep writing there.
    /// </summary>
    /// <param name="commandLine">The program and its arguments. If it is empty, nothing is run.</param>
    /// <param name="term">
    /// For a controller hook, the fencing token of the controller's term (its current run on this node), which the
    /// program receives in <c>ACTORCLUSTER_TERM</c>; otherwise null.
    /// </param>
    /// <param name="stop">Kills the program.</param>
    /// <returns>The reason for a failure, or null on success.</returns>
    public async Task<string?> RunAsync(
        IReadOnlyList<string> commandLine,
        long? term = null,
        CancellationToken stop = default
    )
    {
        if (commandLine.Count == 0)
            return null;
        var start = new ProcessStartInfo(commandLine[0], commandLine.Skip(1)) { RedirectStandardInput = true };
        var name = Path.GetFileName(commandLine[0]);
        foreach (var key in start.Environment.Keys.Where(key => !Inherits(key, CurrentSystem.Platform)).ToList())
            start.Environment.Remove(key);
        start.Environment["ACTORCLUSTER_NODE"] = node;
        start.Environment["ACTORCLUSTER_TERM"] = $"{term}";
        try
        {
            using var process = Process.Start(start)!;
            process.StandardInput.Close();
            await process
                .WaitForExitAsync(stop)
                .WaitAsync(timeout, stop)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (process.HasExited)
                return process.ExitCode == 0 ? null : $"{name} exited with code {process.ExitCode}";
            process.Kill(entireProcessTree: true);
            return $"{name} did not end within {timeout} (Cluster:Hooks:Timeout)";
        }
        catch (Exception cause) when (cause is Win32Exception or AggregateException or IOException)
        {
            // Recreate the Win32Exception from its error code, so that the message has only the operating system's
            // short text.
            var error = cause is Win32Exception native ? new Win32Exception(native.NativeErrorCode) : cause;
            return $"{name} cannot be run: {error.Message}";
        }
    }
}
