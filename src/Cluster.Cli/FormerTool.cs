using System.CommandLine;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace ActorCluster.Cli;

/// <summary>The former engine's tool, which lies beside this one and is started as a process, so that its verbs and flags go on as they are.</summary>
internal static class FormerTool
{
    public static readonly Option<bool> Flag = new("--former")
    {
        Description = "Use the classic engine's tool, even for a database that was already migrated.",
        Recursive = true,
    };

    /// <summary>Those that only it has.</summary>
    public static readonly (string Name, string Does)[] Verbs =
    [
        ("reappend", "restores rows that a database has lost."),
        ("recover", "returns a database to service after it has lost commits."),
        ("replay", "plays one simulated run again."),
        ("simulate", "plays seeded faults in virtual time."),
    ];

    public static bool IsMeant(string[] words) =>
        words.Contains(Flag.Name)
        || words.FirstOrDefault(w => w != Output.Json.Name) switch
        {
            "move" => words.Any(w => w.StartsWith("--from", StringComparison.Ordinal)),
            var verb => Verbs.Any(v => v.Name == verb),
        };

    /// <summary>With this process's input and output; returns its exit code.</summary>
    public static async Task<int> RunAsync(string[] words)
    {
        var tool = Path.Combine(AppContext.BaseDirectory, "former", "ActorCluster.Cli.dll");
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
            [tool, .. words.Where(w => w != Flag.Name)]
        );
        using var stopped = PosixSignalRegistration.Create(PosixSignal.SIGTERM, _ => process.Kill());
        await process.WaitForExitAsync().ConfigureAwait(false);
        return process.ExitCode;
    }
}
