using System.Runtime.Versioning;
using System.ServiceProcess;

namespace ActorCluster.Sample;

/// <summary>
/// Runs the node as a Windows service that stays running across the node's restarts. The generic host's own service
/// support would report the service as stopped each time the node rejoins the cluster.
/// </summary>
[SupportedOSPlatform("windows")]
internal sealed class WindowsService(Func<CancellationToken, Task<int>> run) : ServiceBase
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(60);

    private readonly CancellationTokenSource _stop = new();
    private Task _running = Task.CompletedTask;

    /// <summary>Runs the service until it stops, and returns the exit code.</summary>
    /// <param name="folder">
    /// The working directory. It contains <c>appsettings.json</c>, and receives <c>data</c> and <c>errors.log</c>,
    /// which explains a failed start.
    /// </param>
    /// <param name="run">Runs the node until its token is cancelled.</param>
    public static int Run(string folder, Func<CancellationToken, Task<int>> run)
    {
        Environment.CurrentDirectory = folder;
        using var errors = new StreamWriter("errors.log") { AutoFlush = true };
        Console.SetError(errors);
        using var service = new WindowsService(run)
        {
            ServiceName = "ActorCluster",
            CanShutdown = true,
            AutoLog = false,
        };
        Run(service);
        return service.ExitCode;
    }

    protected override void OnStart(string[] args) =>
        _running = Task.Run(async () =>
        {
            try
            {
                ExitCode = await run(_stop.Token);
            }
            catch (Exception cause)
            {
                Environment.FailFast("The node has failed.", cause);
            }
            if (_stop.IsCancellationRequested)
                return;
            // Windows restarts a service whose process simply exits, but not a service that reports that it has
            // stopped. Report the stop after a graceful exit (0), and after a rejected start (64) or a database
            // mismatch (78), which need an operator.
            if (ExitCode is 0 or 64 or 78)
                _ = Task.Run(Stop);
            else
                Environment.Exit(ExitCode);
        });

    protected override void OnStop()
    {
        RequestAdditionalTime(StopTimeout);
        OnShutdown();
    }

    protected override void OnShutdown()
    {
        _stop.Cancel();
        _running.Wait(StopTimeout);
    }
}
