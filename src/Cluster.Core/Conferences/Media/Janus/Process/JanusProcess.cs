using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorCluster.Common;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>
/// A Janus child process that this node has started. It ends with the node's process, even if that is killed.
/// </summary>
internal sealed class JanusProcess : IAsyncDisposable
{
    // This script starts a watchdog in the background, and then replaces itself with Janus. The watchdog reads a pipe
    // from the node. When Janus exits, the node writes a line, and the watchdog just ends. If the pipe closes without a
    // line, the node's process has exited, so the watchdog kills Janus. The watchdog's output is discarded. If it
    // shared Janus's output pipes, they would stay open after Janus has exited.
    private const string WatchdogScript =
        """exec 3<&0; (read -r _ <&3 || kill -KILL $$) >/dev/null 2>&1 & exec "$@" </dev/null 3<&-""";

    private readonly Process _process;
    private volatile string _lastLine = "";

    private JanusProcess(Process process, ILogger log)
    {
        _process = process;
        process.OutputDataReceived += (_, output) => OnOutput(output.Data);
        process.ErrorDataReceived += (_, output) => OnOutput(output.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        Ended = WaitForExitAsync();

        void OnOutput(string? line)
        {
            if (string.IsNullOrWhiteSpace(line))
                return;
            log.ProcessOutput(line);
            _lastLine = line.Length <= 300 ? line : line[..300];
        }
    }

    public int Id => _process.Id;

    /// <summary>Completes with the reason when Janus has ended.</summary>
    public Task<string> Ended { get; }

    /// <summary>
    /// Returns the command that runs the script. On Linux, <c>setsid</c> gives Janus its own session, so that it does
    /// not receive a Ctrl-C that is meant for the node. Other systems lack that command.
    /// </summary>
    public static string[] Shell(OSPlatform system) => system == OSPlatform.Linux ? ["setsid", "sh"] : ["sh"];

    /// <exception cref="MediaException">Janus cannot be started on this machine.</exception>
    public static JanusProcess Start(JanusLocation location, ILogger log)
    {
        var shell = Shell(CurrentSystem.Platform);

        // The options name the configuration folder (-F) and the main configuration file (-C), and turn off colours in
        // the output (-o).
        string[] janus =
        [
            location.Program,
            "-F",
            location.Folder,
            "-C",
            Path.Combine(location.Folder, "janus.jcfg"),
            "-o",
        ];
        var start = new ProcessStartInfo(shell[0], [.. shell.Skip(1), "-c", WatchdogScript, "sh", .. janus])
        {
            WorkingDirectory = location.Folder, // Core dumps contain secrets, so they go to the private folder.
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        try
        {
            return new JanusProcess(Process.Start(start)!, log);
        }
        catch (Win32Exception cause)
        {
            throw new MediaException(
                MediaFailure.Unavailable,
                $"Janus cannot be started: {cause.Message}. It needs {string.Join(" and ", shell)}.",
                cause
            );
        }
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            _process.Kill();
        }
        catch (InvalidOperationException)
        {
            // The process has already exited.
        }
        await Ended.ConfigureAwait(false);
        _process.Dispose();
    }

    private async Task<string> WaitForExitAsync()
    {
        await _process.WaitForExitAsync().ConfigureAwait(false);
        try
        {
            await _process.StandardInput.WriteLineAsync().ConfigureAwait(false);
            _process.StandardInput.Close();
        }
        catch (IOException)
        {
            // The watchdog was killed too.
        }
        const int CommandNotFound = 127;
        return _process.ExitCode == CommandNotFound
            ? $"Janus could not be started ({_lastLine}). "
                + "Install it, for example with apt-get install janus, or correct Cluster:Media:Janus."
            : $"Janus exited with code {_process.ExitCode}. Its last output was '{_lastLine}'.";
    }
}
