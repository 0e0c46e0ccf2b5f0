using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorCluster.Common;
using ActorCluster.Lifecycle;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Hosting;

/// <summary>
/// Runs an application so that its node rejoins after it was downed, for example after a long pause or a network
/// partition.
/// </summary>
public static class ClusterHost
{
    /// <summary>
    /// If a host has run for at least this long, the next restart is immediate. Otherwise the restart delay doubles,
    /// starting at half a second.
    /// </summary>
    private static readonly TimeSpan s_stableAfter = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_restartDelayMax = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Builds and runs the application's host, and builds it again for each new incarnation (restart) of its node.
    /// </summary>
    /// <param name="args">The command-line arguments, which are passed to <paramref name="build"/>.</param>
    /// <param name="build">Builds the whole host, because the application's own actors must restart too.</param>
    /// <returns>
    /// The exit code. 0: stopped gracefully. 64: the start was rejected, with one line on standard error for each
    /// error. 70: an invariant was violated. 75: the node was downed, and <c>Cluster:OnDown</c> is <c>Exit</c>. 76: the
    /// database was unavailable for too long. 78: the database is not the one that the node used before.
    /// </returns>
    /// <remarks>
    /// Configuration errors reject the start: invalid settings of the node or the log, a settings file or command line
    /// that cannot be read, and addresses or certificates that Kestrel cannot use.
    /// An exception of the application passes through unchanged, including that of a <see cref="BackgroundService"/>
    /// which stops the host. Under <c>WebApplicationFactory</c>, the host is built only once, and a rejected start
    /// throws instead of returning 64. A host without a node, such as one with only the SignalR backplane, is rebuilt
    /// when Akka.Cluster downs it.
    /// </remarks>
    public static Task<int> RunAsync(string[] args, Func<string[], IHost> build) =>
        RunAsync(args, build, CancellationToken.None);

    /// <summary>
    /// Runs the application like the other overload, for a process that is stopped by a token instead of a signal, such
    /// as a Windows service.
    /// </summary>
    public static async Task<int> RunAsync(string[] args, Func<string[], IHost> build, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(build);
        if (TestHost.IsCallingEntryPoint())
        {
            await new HostRun().RunForFactoryAsync(() => build(args), stop).ConfigureAwait(false);
            return ExitCodes.Left;
        }

        // Check that all ActorCluster packages have the same version before any application code runs, because its
        // first call into a mismatched package may already fail.
        if (PackageVersions.Mismatch is { } mismatch)
        {
            await Console.Error.WriteLineAsync(mismatch).ConfigureAwait(false);
            return ExitCodes.Rejected;
        }

        using var stopped = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using var onTerm = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        using var onInt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        var restartDelay = TimeSpan.Zero;
        while (true)
        {
            var startedAt = Stopwatch.GetTimestamp();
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
            restartDelay =
                Stopwatch.GetElapsedTime(startedAt) >= s_stableAfter
                    ? TimeSpan.Zero
                    : TimeSpan.FromSeconds(
                        Math.Clamp(2 * restartDelay.TotalSeconds, 0.5, s_restartDelayMax.TotalSeconds)
                    );
            await Task.Delay(restartDelay, stopped.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (stopped.IsCancellationRequested)
                return ExitCodes.Left;
        }

        // A running host handles these signals itself. This handler covers the time between two hosts.
        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = true;
            stopped.Cancel();
        }
    }
}
