using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Common;

/// <summary>
/// An application's controller, job or handler for one call. A registered type keeps its registered lifetime. Any other
/// is created and disposed here, because a scope disposes only what it has created itself.
/// </summary>
internal sealed class ScopedInstance : IAsyncDisposable
{
    private readonly object? _created;

    public ScopedInstance(IServiceProvider scope, Type type) =>
        Value = scope.GetService(type) ?? (_created = ActivatorUtilities.CreateInstance(scope, type));

    public object Value { get; }

    public static async Task CallAsync<T>(IServiceProvider scope, Func<T, Task> call)
    {
        await using var instance = new ScopedInstance(scope, typeof(T));
        await call((T)instance.Value).ConfigureAwait(false);
    }

    public ValueTask DisposeAsync()
    {
        if (_created is IAsyncDisposable disposable)
            return disposable.DisposeAsync();
        (_created as IDisposable)?.Dispose();
        return ValueTask.CompletedTask;
    }
}
