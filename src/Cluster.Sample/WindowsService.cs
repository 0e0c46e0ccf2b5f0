using System.Runtime.Versioning;
using System.ServiceProcess;

namespace ActorCluster.Sample;

/// <summary>
/// One service for all incarnations of the node. The host's own support would report the service as stopped each time
/// the node rejoins.
/// </summary>
[SupportedOSPlatform("windows")]
internal sealed class WindowsService(Func<CancellationToken, Task<int>> run) : ServiceBase
{
    private static readonly TimeSpan StopsWithin = TimeSpan.FromSeconds(60);

    private readonly CancellationTokenSource _stop = new();
    private Task _running = Task.CompletedTask;

    /// <param name="folder">Has <c>appsettings.json</c>, and gets <c>data</c> and <c>errors.log</c>, which says why a start was refused.</param>
    /// <param name="run">The node, until it is told to stop.</param>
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
            // Windows starts a service again whose process has just ended, and leaves one that has said so: as those that need an operator.
            if (ExitCode is 0 or 64 or 78)
                _ = Task.Run(Stop);
            else
                Environment.Exit(ExitCode);
        });

    protected override void OnStop()
    {
        RequestAdditionalTime(StopsWithin);
        OnShutdown();
    }

    protected override void OnShutdown()
    {
        _stop.Cancel();
        _running.Wait(StopsWithin);
    }
}
