using ActorCluster.Controller;

namespace ActorCluster.Controllers;

/// <summary>A controller as the program gave it.</summary>
/// <param name="Plan">Where it runs.</param>
/// <param name="Make">Makes its work, out of the services of one term.</param>
/// <param name="IsUnfit">While true, this node leaves it to others; null: never.</param>
internal sealed record ControllerSetup(
    ControllerPlan Plan,
    Func<IServiceProvider, IController> Make,
    Func<bool>? IsUnfit = null
);
