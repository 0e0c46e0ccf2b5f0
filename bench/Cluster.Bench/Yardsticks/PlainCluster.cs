using System.Diagnostics;
using System.Globalization;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.Bench.Yardsticks;

/// <summary>Processes of <see cref="PlainNode"/>, one of which is killed.</summary>
internal static class PlainCluster
{
    private const int FirstPort = 9280;

    /// <summary>The longest that callers on the others wait after SIGKILL of one node, in milliseconds.</summary>
    /// <param name="count">How many nodes.</param>
    /// <param name="victim">Which one, 0 the oldest.</param>
    public static async Task<double> KillAsync(int count, int victim)
    {
        var ports = FreePorts.From(FirstPort, count);
        var nodes = new List<Process>();
        try
        {
            foreach (var port in ports)
            {
                string[] arguments =
                [
                    typeof(PlainNode).Assembly.Location,
                    PlainNode.Command,
                    port.ToString(CultureInfo.InvariantCulture),
                    ports[0].ToString(CultureInfo.InvariantCulture),
                ];
                nodes.Add(
                    Process.Start(
                        new ProcessStartInfo("dotnet", arguments)
                        {
                            RedirectStandardInput = true,
                            RedirectStandardOutput = true,
                        }
                    ) ?? throw new InvalidOperationException("dotnet did not start.")
                );
                await SaidAsync(nodes[^1]).ConfigureAwait(false);
            }
            var others = nodes.Where((_, i) => i != victim).ToList();
            foreach (var other in others)
                await other.StandardInput.WriteLineAsync("measure").ConfigureAwait(false);
            nodes[victim].Kill();
            var waits = new List<double>();
            foreach (var other in others)
                waits.Add(double.Parse(await SaidAsync(other).ConfigureAwait(false), CultureInfo.InvariantCulture));
            return waits.Max();
        }
        finally
        {
            foreach (var node in nodes)
            {
                node.Kill();
                await node.WaitForExitAsync().ConfigureAwait(false);
                node.Dispose();
            }
        }
    }

    /// <summary>Its next line that is not the actor system's.</summary>
    private static async Task<string> SaidAsync(Process node)
    {
        while (await node.StandardOutput.ReadLineAsync().ConfigureAwait(false) is { } line)
            if (line.StartsWith(PlainNode.Says, StringComparison.Ordinal))
                return line[PlainNode.Says.Length..];
        throw new InvalidOperationException("A plain node has ended.");
    }
}
