using System.Globalization;
using ActorCluster.Common;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Commands;

/// <summary>
/// Runs the application's code, such as a policy or a filter. Each call gets its own service scope and a time limit,
/// which holds even if the code blocks. Thread-safe.
/// </summary>
/// <param name="services">The application's services.</param>
/// <param name="timeout">The time limit of one call.</param>
/// <param name="runningMax">
/// The maximum number of unfinished calls, including those that ignore their cancellation.
/// </param>
internal sealed class ApplicationCalls(IServiceProvider services, TimeSpan timeout, int runningMax = 10_000)
{
    private readonly LogPace _reports = new();
    private int _running;

    public static bool IsRegistered<T>(IServiceProvider services) => IsRegistered(services, typeof(T));

    /// <summary>Returns whether the application has registered a service.</summary>
    /// <remarks>
    /// Some containers cannot report their registrations. The service is then resolved to find out, because wrongly
    /// assuming that there is no policy or filter would allow everything.
    /// </remarks>
    public static bool IsRegistered(IServiceProvider services, Type service)
    {
        if (services.GetService<IServiceProviderIsService>() is { } registry)
            return registry.IsService(service);
        using var scope = services.CreateScope();
        return scope.ServiceProvider.GetService(service) is not null;
    }

    /// <inheritdoc cref="LogPace.IsDue" />
    public bool IsTimeToReport() => _reports.IsDue();

    /// <summary>Runs a call and returns its result. Exceptions of the call propagate.</summary>
    /// <exception cref="TimeoutException">The call did not end in time, and may still be running.</exception>
    /// <exception cref="ApplicationBusyException">The call was not started, because too many are running.</exception>
    public async Task<T> RunAsync<T>(
        Func<IServiceProvider, CancellationToken, Task<T>> call,
        CancellationToken stop = default
    )
    {
        if (Interlocked.Increment(ref _running) > runningMax)
        {
            Interlocked.Decrement(ref _running);
            throw new ApplicationBusyException(
                $"{runningMax} earlier calls are still running. The code must return when its token is cancelled."
            );
        }
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(timeout);
        var cancel = limit.Token;
        try
        {
            return await Task.Run(() => RunInScopeAsync(call, cancel), CancellationToken.None)
                .WaitAsync(cancel)
                .ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested && !stop.IsCancellationRequested)
        {
            throw new TimeoutException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The application's code did not return within {timeout.TotalSeconds:0.###} s."
                )
            );
        }
    }

    private async Task<T> RunInScopeAsync<T>(
        Func<IServiceProvider, CancellationToken, Task<T>> call,
        CancellationToken cancel
    )
    {
        try
        {
            cancel.ThrowIfCancellationRequested();
            var scope = services.CreateAsyncScope();
            await using (scope.ConfigureAwait(false))
                return await call(scope.ServiceProvider, cancel).ConfigureAwait(false);
        }
        finally
        {
            Interlocked.Decrement(ref _running);
        }
    }
}

/// <summary>Thrown when too many calls of the application's code are still running.</summary>
internal sealed class ApplicationBusyException(string message) : Exception(message);
