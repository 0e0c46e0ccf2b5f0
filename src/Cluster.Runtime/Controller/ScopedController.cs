using ActorCluster.Common;

namespace ActorCluster.Controller;

/// <summary>Runs an application's controller as a <see cref="ScopedInstance"/>.</summary>
internal sealed class ScopedController<T>(IServiceProvider scope) : IController
    where T : IController
{
    public Task RunAsync(ControllerTerm term, CancellationToken stop) =>
        ScopedInstance.CallAsync<T>(scope, controller => controller.RunAsync(term, stop));
}
