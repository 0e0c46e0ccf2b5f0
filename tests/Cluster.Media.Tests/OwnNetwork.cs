using System.Diagnostics;
using System.Net.NetworkInformation;

namespace ActorCluster.Media.Tests;

/// <summary>
/// Runs this program again in a network of its own, without a way out. Janus takes no media on loopback, so there is
/// one more interface, with an address that browsers take for loopback. Whatever happens, the kernel ends all that was
/// started there with its first process, and that with this one.
/// </summary>
internal static class OwnNetwork
{
    public const string Address = "127.9.9.1";

    /// <summary>
    /// Chromium aborts its requests whenever an address appears. An automatic IPv6 address would appear about two
    /// seconds after the start, just as the first page loads, so the interfaces get none.
    /// </summary>
    private const string Furnish = $"""
        ip link set lo up
        ip link add media0 type veth peer name media1
        for link in media0 media1; do
          [ ! -e /proc/sys/net/ipv6 ] || ip link set $link addrgenmode none
          ip link set $link up
        done
        ip addr add {Address}/32 dev media0
        exec "$@"
        """;

    /// <summary>This process is in it.</summary>
    public static bool IsHere => NetworkInterface.GetAllNetworkInterfaces().Any(n => n.Name == "media0");

    /// <summary>Runs <c>ip</c> or <c>iptables</c> in this network, whose changes end with it.</summary>
    public static async Task ChangeAsync(string command)
    {
        if (!IsHere)
            throw new InvalidOperationException("This is the machine's own network.");
        var words = command.Split(' ');
        using var program = Process.Start(words[0], words[1..]);
        await program.WaitForExitAsync();
        Assert.Equal(0, program.ExitCode);
    }

    /// <returns>Its exit code.</returns>
    public static async Task<int> PrintAsync(params string[] arguments)
    {
        var (code, output) = await RunAsync(arguments);
        Console.Write(output);
        return code;
    }

    /// <returns>How it ended and what it printed.</returns>
    public static async Task<(int Code, string Output)> RunAsync(params string[] arguments)
    {
        string[] command =
        [
            .. Environment.IsPrivilegedProcess ? Array.Empty<string>() : ["sudo", "-n"],
            "unshare",
            "--net",
            "--pid",
            "--mount",
            "--fork",
            "--kill-child",
            "--mount-proc",
            "sh",
            "-ec",
            Furnish,
            "sh",
            "dotnet",
            typeof(OwnNetwork).Assembly.Location,
            .. arguments,
        ];
        using var process = Process.Start(
            new ProcessStartInfo(command[0], command[1..])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var (output, error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        try
        {
            await process.WaitForExitAsync().WaitAsync(TimeSpan.FromSeconds(400));
        }
        catch (TimeoutException)
        {
            process.Kill();
        }
        return (process.HasExited ? process.ExitCode : -1, await output + await error);
    }
}
