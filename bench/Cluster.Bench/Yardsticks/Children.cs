using System.ComponentModel;
using System.Diagnostics;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.Bench.Yardsticks;

/// <summary>Processes of a peer, which end with this.</summary>
internal sealed class Children : IDisposable
{
    private readonly List<Process> _all = [];

    public int[] Ids => [.. _all.Select(p => p.Id)];

    /// <summary>
    /// This program once more, with the runtime's settings of the sample server: a peer gets all of our tuning. Returns
    /// its first line.
    /// </summary>
    public Task<string> StartAsync(params string[] arguments) =>
        StartAsync(
            "dotnet",
            [
                "exec",
                "--runtimeconfig",
                Path.Combine(AppContext.BaseDirectory, "Cluster.Sample.runtimeconfig.json"),
                typeof(Children).Assembly.Location,
                .. arguments,
            ],
            ready: ""
        );

    /// <summary>Returns where it listens.</summary>
    public async Task<string> StartRedisAsync(string folder)
    {
        var port = FreePorts.From(9380, 1)[0];
        try
        {
            await StartAsync(
                    "redis-server",
                    ["--bind", "127.0.0.1", "--port", $"{port}", "--save", "", "--dir", folder],
                    ready: "Ready to accept"
                )
                .ConfigureAwait(false);
        }
        catch (Win32Exception missing)
        {
            throw new InvalidOperationException("The peer needs Redis: apt-get install redis-server", missing);
        }
        return $"127.0.0.1:{port}";
    }

    public void Dispose()
    {
        foreach (var process in _all)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }
    }

    private async Task<string> StartAsync(string program, string[] arguments, string ready)
    {
        var process = Process.Start(
            new ProcessStartInfo(program, arguments) { RedirectStandardInput = true, RedirectStandardOutput = true }
        )!;
        _all.Add(process);
        while (
            await process.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(60)).ConfigureAwait(false)
                is { } line
        )
            if (line.Contains(ready, StringComparison.Ordinal))
                return line;
        throw new InvalidOperationException($"{program} has ended before it was ready.");
    }
}
