using System.Diagnostics;
using System.Runtime.ExceptionServices;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Hosting;

/// <summary>
/// Finds the exception of a <see cref="BackgroundService"/> that has stopped its host. .NET throws it only after
/// the node has left, and not at all during the start. The process would then exit with 0, and not be restarted.
/// </summary>
internal sealed class BackgroundFailure
{
    /// <summary>The method in which the .NET host awaits a background service, and stops if that fails.</summary>
    private const string HostWatcher = "TryExecuteBackgroundServiceAsync";

    private readonly TaskCompletionSource<ExceptionDispatchInfo?> _found = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );
    private readonly CancellationToken _stopping;

    /// <summary>
    /// Begins to watch a host that has not started yet, and passes a failure on as soon as it stops the host.
    /// </summary>
    public BackgroundFailure(IServiceProvider services, CancellationToken stopping, Action<Exception> report)
    {
        _stopping = stopping;
        stopping.Register(() =>
        {
            try
            {
                var failure = Find(services, stopping);
                if (failure is not null)
                    report(failure.SourceException);
                _found.SetResult(failure);
            }
            catch (Exception cause)
            {
                _found.SetResult(ExceptionDispatchInfo.Capture(cause)); // A transient service's constructor has thrown.
            }
        });
    }

    /// <summary>Returns null unless a background service has stopped the host. Await it before the disposal.</summary>
    public async Task<ExceptionDispatchInfo?> GetAsync() =>
        _stopping.IsCancellationRequested ? await _found.Task.ConfigureAwait(false) : null;

    /// <remarks>
    /// Only the call stack says who stops the host. The services' tasks do not: a timeout that caused the stop and a
    /// wait that the stop has ended are both cancelled.
    /// </remarks>
    private static ExceptionDispatchInfo? Find(IServiceProvider services, CancellationToken stopping)
    {
        if (!new StackTrace().ToString().Contains(HostWatcher, StringComparison.Ordinal))
            return null;
        var cause = services
            .GetServices<IHostedService>()
            .OfType<BackgroundService>()
            .Select(service => FailureOf(service.ExecuteTask, stopping))
            .OfType<Exception>()
            .MinBy(failure => failure is OperationCanceledException);

        // The running instance of a transient service cannot be resolved again.
        return ExceptionDispatchInfo.Capture(
            cause ?? new InvalidOperationException("A background service has failed. The log has its exception.")
        );
    }

    private static Exception? FailureOf(Task? work, CancellationToken stopping)
    {
        try
        {
            if (work is { IsCompleted: true })
                work.GetAwaiter().GetResult();
            return null;
        }
        catch (Exception cause)
        {
            return (cause as OperationCanceledException)?.CancellationToken == stopping ? null : cause;
        }
    }
}
