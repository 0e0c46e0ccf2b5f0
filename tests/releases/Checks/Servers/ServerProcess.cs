using System.Diagnostics;
using System.Globalization;

namespace ActorCluster.Releases;

/// <summary>A released server as an operator runs it: a process of its own, its output in a file.</summary>
internal sealed class ServerProcess : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(120);

    private readonly Process _process;
    private readonly string _log;

    private ServerProcess(Process process, string log, Uri address) =>
        (_process, _log, Address) = (process, log, address);

    /// <summary>Where clients reach it.</summary>
    public Uri Address { get; }

    /// <summary>What it has printed so far.</summary>
    public string Log => File.ReadAllText(_log);

    /// <summary>Starts a server and waits until it says that it is ready.</summary>
    /// <param name="assembly">The program.</param>
    /// <param name="log">Takes what it prints.</param>
    /// <param name="url">From <see cref="ReservedPorts"/>, for its clients.</param>
    /// <param name="settings">Further arguments.</param>
    /// <param name="proxy">Gets all its HTTP requests; empty for none.</param>
    public static async Task<ServerProcess> StartAsync(
        string assembly,
        string log,
        string url,
        IEnumerable<string> settings,
        string proxy
    )
    {
        // The shell gives its place to the server, which then writes by itself: no pipe holds it up.
        var start = new ProcessStartInfo(
            "sh",
            ["-c", "log=$1; shift; exec dotnet \"$@\" >>\"$log\" 2>&1", "sh", log, assembly, "--urls", url, .. settings]
        );
        start.Environment["http_proxy"] = proxy;
        start.Environment["no_proxy"] = "";
        start.Environment["NO_PROXY"] = "";
        var server = new ServerProcess(Process.Start(start)!, log, new Uri(url));
        try
        {
            await server.UntilReadyAsync();
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>SIGTERM, after which it has to end with 0.</summary>
    public async Task StopAsync()
    {
        using (var kill = Process.Start("kill", ["-TERM", _process.Id.ToString(CultureInfo.InvariantCulture)]))
            await kill.WaitForExitAsync();
        using var patience = new CancellationTokenSource(Patience);
        await _process.WaitForExitAsync(patience.Token);
        if (_process.ExitCode != 0)
            throw new InvalidOperationException(
                $"The server at {Address} ended with {_process.ExitCode} instead of 0. {LastLines()}"
            );
    }

    /// <summary>SIGKILL.</summary>
    public async Task KillAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
            await KillAsync();
        _process.Dispose();
    }

    private async Task UntilReadyAsync()
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(2) };
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                using var answer = await http.GetAsync(new Uri(Address, "/health/ready"));
                if (answer.IsSuccessStatusCode)
                    return;
            }
            catch (Exception e) when (e is HttpRequestException or TaskCanceledException)
            {
                // Not listening yet.
            }
            if (_process.HasExited)
                throw new InvalidOperationException(
                    $"The server at {Address} ended with {_process.ExitCode} before it was ready. {LastLines()}"
                );
            if (Stopwatch.GetElapsedTime(started) > Patience)
                throw new TimeoutException($"The server at {Address} was not ready within {Patience}. {LastLines()}");
            await Task.Delay(50);
        }
    }

    private string LastLines() => $"Its log ends:\n{string.Join('\n', File.ReadLines(_log).TakeLast(10))}";
}
