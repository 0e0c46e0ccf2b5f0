using System.CommandLine;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace ActorCluster.Cli;

/// <summary>
/// Runs the command-line tool of the classic engine, which preceded the current, Akka.NET-based engine. The classic
/// tool is installed in the subfolder <c>former</c> of this tool's folder. It runs as a separate process, so that its
/// verbs and flags keep working unchanged.
/// </summary>
internal static class ClassicTool
{
    public static readonly Option<bool> Flag = new("--former")
    {
        Description = "Use the classic engine's tool, even for a database that was already migrated.",
        Recursive = true,
    };

    /// <summary>The verbs that only the classic tool has.</summary>
    public static readonly (string Name, string Description)[] Verbs =
    [
        ("reappend", "restores rows that a database has lost."),
        ("recover", "returns a database to service after it has lost commits."),
        ("replay", "replays one simulated run."),
        ("simulate", "simulates seeded faults in virtual time."),
    ];

    /// <summary>
    /// Returns whether the command line is for the classic tool. Both tools have a verb <c>move</c>, but only the
    /// classic one takes <c>--from</c>.
    /// </summary>
    public static bool Handles(string[] args) =>
        args.Contains(Flag.Name)
        || args.FirstOrDefault(arg => arg != Output.Json.Name) switch
        {
            "move" => args.Any(arg => arg.StartsWith("--from", StringComparison.Ordinal)),
            var verb => Verbs.Any(v => v.Name == verb),
        };

    /// <summary>Runs the classic tool with this process's input and output, and returns its exit code.</summary>
    public static async Task<int> RunAsync(string[] args)
    {
        var tool = Path.Combine(AppContext.BaseDirectory, "former", "ActorCluster.Cli.dll");
        // The runtime is in ROOT/shared/Microsoft.NETCore.App/VERSION, and the dotnet executable in ROOT.
        var dotnet = Path.GetFullPath(
            Path.Combine(
                RuntimeEnvironment.GetRuntimeDirectory(),
                "..",
                "..",
                "..",
                OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet"
            )
        );
        using var process = Process.Start(
            File.Exists(dotnet) ? dotnet : "dotnet",
            [tool, .. args.Where(arg => arg != Flag.Name)]
        );
        using var onTerminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, _ => process.Kill());
        await process.WaitForExitAsync().ConfigureAwait(false);
        return process.ExitCode;
    }
}
