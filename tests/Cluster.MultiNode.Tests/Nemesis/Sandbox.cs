using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorCluster.Demo;
using ActorCluster.MultiNode.Tests.Nemesis.Mirror;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>
/// Runs the nemesis in namespaces of its own: processes, network and mounts. They end with their first process, which
/// ends with this one, so whatever happens the kernel leaves no node, no interface and no filter behind.
/// </summary>
internal static class Sandbox
{
    private static readonly string[] Unshare =
    [
        "unshare",
        "--net",
        "--pid",
        "--mount",
        "--fork",
        "--kill-child",
        "--mount-proc",
    ];

    // Names of network namespaces are mounts; a disk of our own over the place keeps them from everybody else's.
    private const string OwnNames = "mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns && exec \"$@\"";

    /// <exception cref="CouldNotRunException">No namespaces can be made here: why, and what would do.</exception>
    public static async Task<int> RunAsync(NemesisOptions options, string[] arguments)
    {
        using (
            var probe = Start(
                [
                    "sh",
                    "-c",
                    "ip link add probe type bridge && ip netns add probe && ip netns exec probe iptables -w -L >/dev/null",
                ],
                tied: false
            )
        )
        {
            var error = probe.StandardError.ReadToEndAsync();
            await probe.WaitForExitAsync();
            if (probe.ExitCode != 0)
                throw new CouldNotRunException(
                    $"No network of its own can be made ({(await error).Trim().ReplaceLineEndings(" ")}). Run it as root or as one who may use sudo, with iproute2 and iptables installed."
                );
        }
        var folder = Directory.CreateTempSubdirectory("actorcluster-nemesis-").FullName;
        string[] program =
        [
            "env",
            $"SSL_CERT_FILE={MirrorSite.AuthorityIn(folder)}",
            $"TOOLS_HOME={Environment.GetEnvironmentVariable("HOME")}", // Helm is installed there, and sudo changes it.
            "dotnet",
            typeof(Sandbox).Assembly.Location,
        ];
        using var inside = Start(
            [.. program, "nemesis", .. arguments, "--seed", $"{options.Seed}", "--inside", folder],
            tied: true
        );
        void End(PosixSignalContext context)
        {
            context.Cancel = true;
            inside.StandardInput.Close();
        }
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, End);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, End);
        await inside.WaitForExitAsync();
        var clean = inside.ExitCode == 0;
        if (clean && !options.Keep)
            await Shell.RunAsync($"{string.Join(' ', Shell.Root)} rm -rf {folder}");
        else
            await Console.Error.WriteLineAsync($"nemesis: plan, figures and logs are in {folder}");
        return inside.ExitCode is 0 or 1 ? inside.ExitCode : 2;
    }

    private static Process Start(string[] command, bool tied)
    {
        string[] all = [.. Shell.Root, .. Unshare, "sh", "-c", OwnNames, "sh", .. command];
        return Process.Start(
            new ProcessStartInfo(all[0], all[1..]) { RedirectStandardInput = tied, RedirectStandardError = !tied }
        ) ?? throw new CouldNotRunException("unshare did not start.");
    }
}
