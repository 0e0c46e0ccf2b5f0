using System.Diagnostics;
using System.Globalization;
using System.Text;

namespace ActorCluster.Demo.Checking;

/// <summary>
/// The outer system on which the sample's beacon acts: a pipe that all nodes write to, so that their acts are seen in
/// the order in which they happened.
/// </summary>
internal sealed class EffectSink : IAsyncDisposable
{
    private static readonly byte[] s_end = "end\n"u8.ToArray();
    private readonly FileStream _pipe;
    private readonly Task _reading;
    private readonly Lock _lock = new();
    private TaskCompletionSource<long> _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _awaited;

    private EffectSink(string path)
    {
        Path = path;
        _pipe = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite, bufferSize: 0); // For both: it never ends, however often nodes do.
        _reading = Task.Factory.StartNew(
            Read,
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
    }

    /// <summary>What nodes are to write to.</summary>
    public string Path { get; }

    /// <summary>What was seen; to be read after <see cref="DisposeAsync"/>.</summary>
    public EffectOrder Order { get; } = new();

    /// <summary>Makes the pipe.</summary>
    /// <exception cref="CouldNotRunException">This system has none.</exception>
    public static async Task<EffectSink> MakeAsync(string folder)
    {
        var path = System.IO.Path.Combine(folder, "effects");
        using var make = Process.Start("mkfifo", [path]);
        await make.WaitForExitAsync().ConfigureAwait(false);
        return make.ExitCode == 0
            ? new EffectSink(path)
            : throw new CouldNotRunException($"mkfifo could not make {path}.");
    }

    /// <summary>Waits for the first effect of a term behind the given one; returns that term.</summary>
    public Task<long> NextAsync(long after)
    {
        lock (_lock)
        {
            if (Order.Term > after)
                return Task.FromResult(Order.Term);
            (_awaited, _next) = (
                after,
                new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously)
            );
            return _next.Task;
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_reading.IsCompleted)
            return;
        await _pipe.WriteAsync(s_end).ConfigureAwait(false);
        await _reading.ConfigureAwait(false);
        await _pipe.DisposeAsync().ConfigureAwait(false);
    }

    private void Read()
    {
        using var lines = new StreamReader(
            _pipe,
            Encoding.ASCII,
            detectEncodingFromByteOrderMarks: false,
            bufferSize: 4_096,
            leaveOpen: true
        );
        while (lines.ReadLine() is { } line && line != "end")
        {
            var space = line.IndexOf(' ', StringComparison.Ordinal);
            lock (_lock)
            {
                Order.Take(
                    long.Parse(line.AsSpan(0, space), CultureInfo.InvariantCulture),
                    long.Parse(line.AsSpan(space + 1), CultureInfo.InvariantCulture)
                );
                if (Order.Term > _awaited)
                    _next.TrySetResult(Order.Term);
            }
        }
    }
}
