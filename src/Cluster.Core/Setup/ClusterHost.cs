using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.Json;
using ActorCluster.Common;
using ActorCluster.Lifecycle;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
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
    public static Task<int> RunAsync(string[] args, Func<string[], IHost> build) => RunAsync(args, build, CancellationToken.None);

    /// <summary>The same for a process that is stopped by other means than a signal, as a service of Windows is.</summary>
    public static async Task<int> RunAsync(string[] args, Func<string[], IHost> build, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(build);
        using var stopped = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using var onTerm = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        using var onInt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        var pause = TimeSpan.Zero;
        while (true)
        {
            var since = Stopwatch.GetTimestamp();
            ClusterNode? node = null;
            var toldToStop = CancellationToken.None;
            try
            {
                var host = build(args);
                toldToStop = host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
                node = CoreFeatures.Of(host.Services.GetRequiredService<AkkaConfigurationBuilder>());
                if (node.State.OwnsCluster && NodeLink.FaultOf(node.State.Options.Node.Link) is { } taken) throw new ClusterStartException(taken);
                await host.RunAsync(stopped.Token).ConfigureAwait(false);
            }
            catch (ClusterStartException refused)
            {
                await Console.Error.WriteLineAsync(refused.Message).ConfigureAwait(false);
                return refused.ExitCode;
            }
            catch (Exception cause) when (node?.State.End is not null || stopped.IsCancellationRequested || (cause is OperationCanceledException && toldToStop.IsCancellationRequested))
            {
                // The end says more than what broke on the way to it.
            }
            catch (Exception broken) when (node is null && broken is InvalidDataException or FormatException)
            {
                var where = broken.GetBaseException() is JsonException { LineNumber: { } line } json
                    ? $" Line {line + 1}: {json.Message.Split(" LineNumber:")[0]}"
                    : broken.InnerException is { } inner ? $" {inner.Message}" : "";
                await Console.Error.WriteLineAsync($"{broken.Message}{where} Correct the settings.".ReplaceLineEndings(" ")).ConfigureAwait(false);
                return ExitCodes.Refused;
            }
            catch (Exception unusable) when (unusable is FileNotFoundException or DirectoryNotFoundException or CryptographicException)
            {
                await Console.Error.WriteLineAsync($"The node cannot start: {unusable.Message.TrimEnd('.')}. Check the files that its settings name, such as those in Kestrel:Certificates.").ConfigureAwait(false);
                return ExitCodes.Refused;
            }
            catch (IOException taken)
            {
                await Console.Error.WriteLineAsync($"The node cannot listen for clients: {taken.Message.TrimEnd('.')}. Give --urls another address, or stop what listens there.").ConfigureAwait(false);
                return ExitCodes.Refused;
            }
            finally
            {
                if (node is not null) await node.Stages.StopAsync().ConfigureAwait(false);
            }
            if (node?.State.End is not { } end || stopped.IsCancellationRequested) return ExitCodes.Left;
            if (!end.BeginsAnew || node.Get<OptionsFeature>().Options.OnDown == OnDown.Exit) return end.ExitCode;
            pause = Stopwatch.GetElapsedTime(since) >= SteadyAfter ? TimeSpan.Zero : TimeSpan.FromSeconds(Math.Clamp(2 * pause.TotalSeconds, 0.5, PauseMax.TotalSeconds));
            await Task.Delay(pause, stopped.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (stopped.IsCancellationRequested) return ExitCodes.Left;
        }

        // The host listens to these itself while there is one; between two of them nobody else would.
        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = true;
            stopped.Cancel();
        }
    }
}
