using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorCluster.Common;
using ActorCluster.Lifecycle;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Runs an application whose node rejoins after it was downed, as after a long pause or a network partition.</summary>
public static class ClusterHost
{
    private static readonly TimeSpan SteadyAfter = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(30);

    /// <summary>Runs what the program builds, and builds it again for each new incarnation of its node.</summary>
    /// <param name="args">The command line, handed on.</param>
    /// <param name="build">Builds the whole host: actors of the program's own must restart too.</param>
    /// <returns>
    /// The exit code: 0 stopped gracefully; 64 rejected at start, one line on the error stream for each fault; 70 a broken
    /// invariant; 75 downed, with <c>Cluster:OnDown</c> on <c>Exit</c>; 76 without the database for too long; 78 another
    /// database.
    /// </returns>
    /// <remarks>
    /// An exception of the application passes through unchanged. So does a rejected start under <c>WebApplicationFactory</c>, where the
    /// host is built only once. A host without a node, such as one with only the SignalR backplane, is rebuilt when Akka.Cluster downs it.
    /// </remarks>
    public static Task<int> RunAsync(string[] args, Func<string[], IHost> build) =>
        RunAsync(args, build, CancellationToken.None);

    /// <summary>The same for a process that is stopped by other means than a signal, as a service of Windows is.</summary>
    public static async Task<int> RunAsync(string[] args, Func<string[], IHost> build, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(build);
        if (TestHost.CallsTheEntryPoint())
        {
            await new HostRun().RunForFactoryAsync(() => build(args), stop).ConfigureAwait(false);
            return ExitCodes.Left;
        }

        using var stopped = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using var onTerm = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        using var onInt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        var pause = TimeSpan.Zero;
        while (true)
        {
            var since = Stopwatch.GetTimestamp();
            var run = new HostRun();
            if (await run.RunAsync(() => build(args), stopped.Token).ConfigureAwait(false) is { } rejected)
            {
                await Console.Error.WriteLineAsync(rejected.Message).ConfigureAwait(false);
                return rejected.ExitCode;
            }
            if (run.End is not { } end || stopped.IsCancellationRequested)
                return ExitCodes.Left;
            if (!end.Restarts || !run.MayRejoin)
                return end.ExitCode;
            pause =
                Stopwatch.GetElapsedTime(since) >= SteadyAfter
                    ? TimeSpan.Zero
                    : TimeSpan.FromSeconds(Math.Clamp(2 * pause.TotalSeconds, 0.5, PauseMax.TotalSeconds));
            await Task.Delay(pause, stopped.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (stopped.IsCancellationRequested)
                return ExitCodes.Left;
        }

        // The host listens to these itself while there is one; between two of them nobody else would.
        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = true;
            stopped.Cancel();
        }
    }
}
