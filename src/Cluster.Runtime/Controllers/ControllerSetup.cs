using ActorCluster.Controller;

namespace ActorCluster.Controllers;

/// <summary>A controller as the application has registered it.</summary>
/// <param name="Plan">Where the controller runs.</param>
/// <param name="Create">Creates the controller from the service scope of one term.</param>
/// <param name="IsUnfit">
/// Returns true while this node cannot run the controller, and so leaves it to other nodes. If the function is null,
/// this node can always run it.
/// </param>
internal sealed record ControllerSetup(
    ControllerPlan Plan,
    Func<IServiceProvider, IController> Create,
    Func<bool>? IsUnfit = null
);
