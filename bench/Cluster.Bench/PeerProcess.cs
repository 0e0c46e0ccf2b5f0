using System.Diagnostics;
using System.Globalization;

namespace ActorCluster.Bench;

/// <summary>Another node: a process of its own, of this very program.</summary>
internal sealed class PeerProcess : IAsyncDisposable
{
    public const string Command = "--serve";

    private readonly Process _process;

    private PeerProcess(Process process) => _process = process;

    public int Id => _process.Id;

    /// <summary>Starts it; it is a member when this returns.</summary>
    /// <param name="name">Of the node.</param>
    /// <param name="folder">Of all nodes.</param>
    /// <param name="users">How many are connected to it, as <see cref="UserOf"/> calls them.</param>
    /// <param name="postgres">Connection string; null: the SQLite file in the folder.</param>
    /// <param name="settings">Further ones.</param>
    public static async Task<PeerProcess> StartAsync(
        string name,
        string folder,
        int users = 0,
        string? postgres = null,
        params string[] settings
    )
    {
        var start = new ProcessStartInfo(
            "dotnet",
            [typeof(PeerProcess).Assembly.Location, Command, name, folder, $"{users}", postgres ?? "", .. settings]
        )
        {
            RedirectStandardOutput = true,
            RedirectStandardInput = true,
        };
        var process = Process.Start(start) ?? throw new InvalidOperationException("dotnet did not start.");
        var line = await process
            .StandardOutput.ReadLineAsync()
            .WaitAsync(TimeSpan.FromSeconds(60))
            .ConfigureAwait(false);
        return line == "ready"
            ? new PeerProcess(process)
            : throw new InvalidOperationException($"The other node said '{line}' instead of being ready.");
    }

    /// <summary>What the other process does: serves until its standard input ends.</summary>
    public static async Task ServeAsync(string name, string folder, int users, string postgres, string[] settings)
    {
        await using var node = await BenchNode
            .StartAsync(name, folder, postgres.Length > 0 ? postgres : null, settings)
            .ConfigureAwait(false);
        for (var i = 0; i < users; i++)
            node.Presence.Hold(UserOf(name, i));
        Console.WriteLine("ready");
        await Console.In.ReadToEndAsync().ConfigureAwait(false);
    }

    public static string UserOf(string node, int number) =>
        string.Create(CultureInfo.InvariantCulture, $"{node}-{number}");

    /// <summary>Ends it as a power cut would.</summary>
    public void Kill() => _process.Kill();

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
            _process.StandardInput.Close();
        try
        {
            await _process.WaitForExitAsync().WaitAsync(TimeSpan.FromSeconds(40)).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            _process.Kill();
        }
        _process.Dispose();
    }
}
