using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Lifecycle;

/// <summary>
/// Starts the web server before the actor system, so that health checks are answered while the node waits for its
/// database or for other nodes.
/// </summary>
/// <remarks>
/// ASP.NET Core registers its server last, when the host is built, and offers no way to move it. Starting all services
/// concurrently would break those that rely on their order. So this class reorders the host's array of hosted services
/// in place, which works because the container caches that array. It restores the order after the start, so that the
/// services stop in the usual order.
/// </remarks>
internal sealed class WebServerFirst(IServiceProvider services) : HostLifecycle
{
    private Action? _restoreOrder;

    public override Task StartingAsync(CancellationToken cancellationToken)
    {
        if (services.GetServices<IHostedService>() is not IHostedService[] order)
            return Task.CompletedTask;
        var akkaIndex = Array.FindIndex(order, service => service.GetType().Name == "AkkaHostedService");
        var webIndex = Array.FindIndex(order, service => service.GetType().Name == "GenericWebHostService");
        if (akkaIndex < 0 || webIndex < akkaIndex)
            return Task.CompletedTask;

        IHostedService[] originalOrder = [.. order];
        IHostedService[] moved = [order[webIndex], .. order[akkaIndex..webIndex]];
        moved.CopyTo(order, akkaIndex);
        _restoreOrder = () => originalOrder.CopyTo(order, 0);
        return Task.CompletedTask;
    }

    public override Task StartedAsync(CancellationToken cancellationToken)
    {
        _restoreOrder?.Invoke();
        return Task.CompletedTask;
    }
}
