using System.Globalization;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Commands;

/// <summary>Calls the application's code, each time in a scope of its own and within a time limit, even if it blocks. Thread-safe.</summary>
/// <param name="services">The application's services.</param>
/// <param name="timeout">For one call.</param>
/// <param name="runningMax">Bounds the calls that have not ended, including those that ignore their cancellation.</param>
internal sealed class ApplicationCalls(IServiceProvider services, TimeSpan timeout, int runningMax = 10_000)
{
    private const long ReportEveryMs = 10_000;

    private int _running;
    private long _reportAt;

    public static bool IsRegistered<T>(IServiceProvider services) => IsRegistered(services, typeof(T));

    /// <summary>A container that cannot say so is asked for the service, since a rule that is overlooked would allow everything.</summary>
    public static bool IsRegistered(IServiceProvider services, Type service)
    {
        if (services.GetService<IServiceProviderIsService>() is { } registry)
            return registry.IsService(service);
        using var scope = services.CreateScope();
        return scope.ServiceProvider.GetService(service) is not null;
    }

    /// <summary>True at most once in ten seconds, so that code which fails for every message does not flood the log.</summary>
    public bool IsTimeToReport()
    {
        var (now, due) = (Environment.TickCount64, Volatile.Read(ref _reportAt));
        return now >= due && Interlocked.CompareExchange(ref _reportAt, now + ReportEveryMs, due) == due;
    }

    /// <summary>Returns the call's result, or throws what it throws.</summary>
    /// <exception cref="TimeoutException">It did not end in time, and may still run.</exception>
    /// <exception cref="ApplicationBusyException">It was not started.</exception>
    public async Task<T> RunAsync<T>(
        Func<IServiceProvider, CancellationToken, Task<T>> call,
        CancellationToken stop = default
    )
    {
        if (Interlocked.Increment(ref _running) > runningMax)
        {
            Interlocked.Decrement(ref _running);
            throw new ApplicationBusyException(
                $"{runningMax} earlier calls have not ended. The code must return when its token is cancelled."
            );
        }
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(timeout);
        var cancel = limit.Token;
        try
        {
            return await Task.Run(() => InScopeAsync(call, cancel), CancellationToken.None)
                .WaitAsync(cancel)
                .ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested && !stop.IsCancellationRequested)
        {
            throw new TimeoutException(
                string.Create(CultureInfo.InvariantCulture, $"It did not return within {timeout.TotalSeconds:0.###} s.")
            );
        }
    }

    private async Task<T> InScopeAsync<T>(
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

/// <summary>Too many calls of the application's code are under way.</summary>
internal sealed class ApplicationBusyException(string message) : Exception(message);
