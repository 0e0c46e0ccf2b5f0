using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorCluster.Common;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>A Janus of our own. It ends with this process, however that ends.</summary>
internal sealed class JanusProcess : IAsyncDisposable
{
    // The guard reads from our end of a pipe. A word means that Janus has ended; an end without a word, that we have. It shares no output with Janus, whose own would not end otherwise.
    private const string Leash =
        """exec 3<&0; (read -r _ <&3 || kill -KILL $$) >/dev/null 2>&1 & exec "$@" </dev/null 3<&-""";

    private readonly Process _process;
    private volatile string _lastLine = "";

    private JanusProcess(Process process, ILogger log)
    {
        _process = process;
        process.OutputDataReceived += (_, said) => Hear(said.Data);
        process.ErrorDataReceived += (_, said) => Hear(said.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        Ended = EndAsync();

        void Hear(string? line)
        {
            if (string.IsNullOrWhiteSpace(line))
                return;
            log.Says(line);
            _lastLine = line.Length <= 300 ? line : line[..300];
        }
    }

    public int Id => _process.Id;

    /// <summary>Completes with the reason when Janus has ended.</summary>
    public Task<string> Ended { get; }

    /// <summary>In a session of its own Janus gets no Ctrl-C that is meant for the node. Only Linux has a program for that.</summary>
    public static string[] Shell(OSPlatform system) => system == OSPlatform.Linux ? ["setsid", "sh"] : ["sh"];

    /// <exception cref="MediaException">It cannot be started here.</exception>
    public static JanusProcess Start(JanusPlace place, ILogger log)
    {
        var shell = Shell(CurrentSystem.Platform);
        string[] janus = [place.Program, "-F", place.Folder, "-C", Path.Combine(place.Folder, "janus.jcfg"), "-o"];
        var start = new ProcessStartInfo(shell[0], [.. shell.Skip(1), "-c", Leash, "sh", .. janus])
        {
            WorkingDirectory = place.Folder, // For its core dumps, which hold secrets too.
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
        { /* It has ended. */
        }
        await Ended.ConfigureAwait(false);
        _process.Dispose();
    }

    private async Task<string> EndAsync()
    {
        await _process.WaitForExitAsync().ConfigureAwait(false);
        try
        {
            await _process.StandardInput.WriteLineAsync().ConfigureAwait(false);
            _process.StandardInput.Close();
        }
        catch (IOException)
        {
            // Somebody ended the guard too.
        }
        return _process.ExitCode == 127
            ? $"Janus could not be started ({_lastLine}). Install it, for example by apt-get install janus, or correct Cluster:Media:Janus."
            : $"Janus ended with code {_process.ExitCode}, last saying '{_lastLine}'.";
    }
}
